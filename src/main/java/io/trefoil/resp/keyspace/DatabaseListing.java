package io.trefoil.resp.keyspace;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.table.Level;
import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Glob;
import io.trefoil.redis.KeyType;
import io.trefoil.redis.Reply;
import io.trefoil.resp.Session;
import io.trefoil.service.Budget;
import io.trefoil.service.KeyCount;
import io.trefoil.service.KeyCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// SCAN, KEYS and DBSIZE. Each has every key that has a value from its beginning to its end.
final class DatabaseListing {

  /// COUNT is only a hint, and each page but the last costs a write.
  private static final int SMALLEST_PAGE = 250;

  /// About what a name takes in memory beside its bytes.
  private static final int NAME_OVERHEAD = 64;

  private DatabaseListing() {}

  private record Filter(Glob pattern, Optional<KeyType> type, int count) {
    Uni<List<Bytes>> names(Session session, List<DatabaseWalk.Named> page) {
      long bytes = page.stream().mapToLong(each -> 2L * (each.key().bytes() + NAME_OVERHEAD)).sum();
      return session.compute(bytes, () -> matching(page));
    }

    private List<Bytes> matching(List<DatabaseWalk.Named> page) {
      return page.stream()
          .filter(each -> type.orElse(each.type()) == each.type())
          .map(DatabaseWalk.Named::name)
          .filter(pattern::matches)
          .toList();
    }
  }

  static Uni<Reply> scan(Session session, List<Bytes> words) {
    long cursor = cursor(words.get(1));
    Filter filter = filter(new Arguments(words, 2));
    var cursors = new ScanCursors(session);
    return cursors
        .load(cursor)
        .map(from -> new DatabaseWalk(session, session.database(), filter.pattern.prefix(), from))
        .chain(
            walk ->
                walk.next(filter.count)
                    .chain(page -> filter.names(session, page))
                    .chain(names -> reply(cursors, walk, names)));
  }

  private static Uni<Reply> reply(ScanCursors cursors, DatabaseWalk walk, List<Bytes> names) {
    return walk.position()
        .map(cursors::save)
        .orElseGet(() -> Uni.createFrom().item(0L))
        .map(next -> Reply.array(Reply.of(Bytes.of(next)), Reply.bulks(names)));
  }

  private static long cursor(Bytes word) {
    try {
      return Long.parseUnsignedLong(word.text());
    } catch (NumberFormatException _) {
      throw new CommandException("ERR invalid cursor");
    }
  }

  private static Filter filter(Arguments arguments) {
    Bytes pattern = Bytes.of("*");
    Optional<KeyType> type = Optional.empty();
    long count = SMALLEST_PAGE;
    while (arguments.hasNext()) {
      switch (arguments.next().upper()) {
        case "MATCH" -> pattern = arguments.next();
        case "TYPE" -> type = Optional.of(type(arguments.next()));
        case "COUNT" -> count = arguments.nextLong();
        case "NOVALUES" ->
            throw new CommandException("ERR NOVALUES option can only be used in HSCAN");
        case "NOSCORES" ->
            throw new CommandException("ERR NOSCORES option can only be used in ZSCAN");
        default -> throw CommandException.syntax();
      }
      if (count < 1) {
        throw CommandException.syntax();
      }
    }
    return new Filter(new Glob(pattern), type, Math.clamp(count, SMALLEST_PAGE, DatabaseWalk.PAGE));
  }

  /// Streams are a type of Redis that no key has here.
  private static KeyType type(Bytes name) {
    return Arrays.stream(KeyType.values())
        .filter(type -> name.is(type == KeyType.NONE ? "stream" : type.label()))
        .findFirst()
        .orElseThrow(() -> new CommandException("ERR unknown type name '%.128s'".formatted(name)));
  }

  static Uni<Reply> keys(Session session, List<Bytes> words) {
    var filter = new Filter(new Glob(words.get(1)), Optional.empty(), DatabaseWalk.PAGE);
    var walk =
        new DatabaseWalk(
            session, session.database(), filter.pattern.prefix(), DatabaseWalk.Position.START);
    int most = session.settings().limits().batchBytes();
    List<Bytes> all = new ArrayList<>();
    var total = new AtomicLong();
    Budget.Hold memory = session.memory().answers().open(session.caller().client());
    return walk.forEachPage(
            filter.count,
            page ->
                filter
                    .names(session, page)
                    .invoke(
                        names -> {
                          long bytes =
                              names.stream().mapToLong(name -> name.length() + NAME_OVERHEAD).sum();
                          if (total.addAndGet(bytes) > most) {
                            throw new CommandException(
                                "ERR too many keys match for one reply"
                                    + " (trefoil.limits.batch-bytes); use SCAN");
                          }
                          memory.grow(bytes);
                          all.addAll(names);
                        }))
        .onTermination()
        .invoke(memory::close)
        .map(_ -> Reply.bulks(all));
  }

  /// The replicas count the plain names. Escaped ones are listed, because not every key in their
  /// folder stands for a name.
  static Uni<Reply> size(Session session) {
    var total = new AtomicLong();
    var escaped =
        new DatabaseWalk(session, session.database(), Bytes.EMPTY, DatabaseWalk.Position.ESCAPED);
    Uni<Long> plain =
        session.database() == 0
            ? Uni.createFrom()
                .deferred(() -> countPlain(session))
                .map(count -> total.addAndGet(count.keys()))
            : Uni.createFrom().item(0L);
    return session
        .inParts(plain)
        .chain(
            () ->
                escaped.forEachPage(
                    DatabaseWalk.PAGE, page -> Uni.createFrom().item(total.addAndGet(page.size()))))
        .map(_ -> Reply.of(total.get()));
  }

  private static Uni<KeyCount> countPlain(Session session) {
    long millis = session.clock().timeoutMillis();
    var query =
        new KeyCursor.Query(
            new Level("", ""), Optional.empty(), Integer.MAX_VALUE, false, millis, false);
    KeyCursor keys = session.keys().list(session.caller(), query);
    return Uni.createFrom().deferred(keys::countPlain).onTermination().invoke(keys::close);
  }
}
