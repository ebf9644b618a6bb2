package io.trefoil.service;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.CountedKeys;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.Level;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.core.model.table.ListedPage;
import io.trefoil.core.model.table.Unavailable;
import io.trefoil.core.model.table.ValueSummary;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.CountRequest;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.view.KeysView;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/// Reads a listing part by part, so that a long listing is never in memory as a whole.
///
/// If values are wanted, the small ones come with their keys. The cursor reads the others
/// afterwards, as many at a time as [ReadMemory] allows. Each part counts as one operation against
/// the caller's rate, and so does each value after the first. Results fail with a
/// [ProblemException].
public final class KeyCursor implements AutoCloseable {

  /// How many keys are listed at a time, if their values are not wanted.
  private static final int KEYS = 2_000;

  /// How many keys are listed at a time with their values, or without a reservation of memory.
  private static final int SHORT_PAGE = KeyScope.WithPrefix.MAX_KEYS_WITH_VALUES;

  /// If a listing returns no keys, as when they have expired, the next one multiplies the number of
  /// keys that it asks for by this factor.
  private static final int GROWTH = 4;

  /// When the node does not skip folders, this many keys are requested for each entry that is
  /// wanted.
  private static final int SMALL_FOLDER = 16;

  private final KeyService service;
  private final Caller caller;
  private final Query query;
  private final Level level;
  private final Budget.Hold place;

  /// Keys that are listed, but not in the answer yet.
  private final List<ListedKey> listed = new ArrayList<>();

  private Optional<Key> behindListed;
  private Optional<Key> after;
  private int left;
  private boolean isClosed;
  private Unavailable unavailable = Unavailable.NONE;

  /// The least number of keys to ask for.
  private int least;

  /// Whether the last page ended early while the node was skipping the contents of folders. That
  /// happens at a folder whose first key may have been deleted. The next page then skips nothing,
  /// so that many such small folders do not take one request each.
  private boolean wasCutShort;

  private final long endNanos;

  /// How many values were read since the last wait for the rate.
  private int valuesRead;

  /// Whether a part was asked for. The rate limit refuses only the first one.
  private boolean hasBegun;

  /// Whether the listing may still turn out to be small, so that it need not wait for memory.
  private boolean mayBeSmall = true;

  /// What is listed.
  ///
  /// @param level which keys, in which order, and how they form folders
  /// @param after the list begins behind this key or folder; empty to begin with the first
  /// @param limit how many keys and folders
  /// @param values whether each key comes with its value
  /// @param timeoutMillis the time for each part of the list
  /// @param isPartial whether partitions without a quorum are left out
  public record Query(
      Level level,
      Optional<Key> after,
      int limit,
      boolean values,
      long timeoutMillis,
      boolean isPartial) {}

  /// What a listing is made of.
  public sealed interface Entry {}

  /// A key, with its value if that was asked for.
  public record KeyEntry(
      Key key, Version version, long expiresAtMillis, ValueSummary summary, Optional<Value> value)
      implements Entry {}

  /// A folder in which some key has a value.
  ///
  /// @param prefix its name, which ends with the delimiter
  public record Folder(String prefix) implements Entry {}

  KeyCursor(KeyService service, Caller caller, Query query, Budget.Hold place) {
    this.service = service;
    this.caller = caller;
    this.place = place;
    this.query = query;
    this.level = query.level();
    this.after = query.after().map(key -> level.isFolder(key) ? level.endOf(key) : key);
    this.behindListed = after;
    this.left = query.limit();
    this.endNanos = System.nanoTime() + query.timeoutMillis() * 1_000_000;
  }

  /// Whether there are more keys, and the client wants them.
  public boolean isWanted() {
    return left > 0 && after.isPresent();
  }

  /// Whether the query's timeout has passed since the cursor was created.
  private boolean isLate() {
    return System.nanoTime() - endNanos > 0;
  }

  /// The key or folder after which the listing continues; empty before the first part of a listing
  /// from the beginning, and at its end.
  public Optional<Key> position() {
    return after.map(key -> key.equals(level.endOf(key)) ? level.folderOf(key).orElse(key) : key);
  }

  /// The partitions that a partial listing has left out so far.
  public Unavailable unavailable() {
    return unavailable;
  }

  /// Reads the next part. It may have no keys although more follow.
  ///
  /// @param sink adds an entry to the answer, and returns the bytes that this took
  public Uni<Void> nextPart(ToIntFunction<Entry> sink) {
    return admitted(share -> next(share, sink));
  }

  /// Reads parts until the answer is full, the time is over, or the rate allows no more values.
  public Uni<Void> nextPage(ToIntFunction<Entry> sink) {
    return admitted(share -> fill(share, sink));
  }

  /// Counts the keys and folders. The query's timeout applies to each page, so a count goes on for
  /// as long as it makes progress and its client waits.
  public Uni<KeyCount> count() {
    boolean isFlat =
        level.delimiter().isEmpty()
            && !level.range().isReverse()
            && query.limit() == Integer.MAX_VALUE;
    return isFlat
        ? count(CountedKeys.in(level.range().remaining(level.prefix(), after)))
        : atRate(this::countInOrder);
  }

  /// Counts the keys outside `trefoil/`. The query must be for all keys.
  public Uni<KeyCount> countPlain() {
    return count(CountedKeys.PLAIN);
  }

  /// A few keys are listed faster than all partitions are summarized.
  private Uni<KeyCount> count(CountedKeys keys) {
    return atRate(
        () ->
            page(SHORT_PAGE)
                .flatMap(
                    first -> {
                      after = Optional.empty();
                      if (behindListed.isEmpty()) {
                        return Uni.createFrom().item(KeyCount.covered(first, keys));
                      }
                      if (keys.hasPlain()) {
                        return new PartitionCount(this, keys, Optional.empty()).count();
                      }
                      var rest =
                          CountedKeys.in(level.range().remaining(level.prefix(), behindListed));
                      return new PartitionCount(this, rest, behindListed)
                          .count()
                          .map(KeyCount.covered(first, keys)::plus);
                    }));
  }

  /// A part that is under way asks for no further page, but keeps the listing's place until it
  /// ends.
  @Override
  public void close() {
    isClosed = true;
    caller.pending.whenIdle(place::close);
  }

  private <T> Uni<T> atRate(Supplier<Uni<T>> part) {
    Caller asking = hasBegun ? caller.inParts() : caller;
    hasBegun = true;
    return caller.pending.track(service.atRate(asking, part));
  }

  private Uni<KeyCount> countInOrder() {
    return Multi.createBy()
        .repeating()
        .uni(this::countPage)
        .whilst(_ -> isWanted())
        .collect()
        .with(Collectors.reducing(KeyCount.NONE, KeyCount::plus));
  }

  private Uni<KeyCount> countPage() {
    return page(KEYS)
        .invoke(keys -> advance(keys.size(), behindListed))
        .map(keys -> KeyCount.of(keys, key -> level.folderOf(key).isPresent()));
  }

  /// Waits for the rate first, so that a client that is too fast holds no memory meanwhile. No
  /// values are kept between two parts, because no memory is reserved for them then.
  private Uni<Void> admitted(Function<ReadMemory.Share, Uni<Void>> work) {
    valuesRead = 0;
    return atRate(() -> service.withMemory(caller, work))
        .invoke(() -> listed.replaceAll(ListedKey::withoutContent));
  }

  private Uni<Void> fill(ReadMemory.Share share, ToIntFunction<Entry> sink) {
    return next(share, sink)
        .chain(
            () -> {
              boolean goesOn = isWanted() && !isLate() && valuesRead < service.rates.burst();
              return goesOn && share.bytes() < service.answerBytes && share.reserve(1) > 0
                  ? fill(share, sink)
                  : Uni.createFrom().voidItem();
            });
  }

  /// Without a reservation, one short page of keys is listed first. If that shows that the listing
  /// is not small, it waits for memory, and then continues with those keys.
  private Uni<Void> next(ReadMemory.Share share, ToIntFunction<Entry> sink) {
    mayBeSmall &= !share.hasReservation();
    if (!mayBeSmall && !share.hasReservation()) {
      return share.await().chain(() -> next(share, sink));
    }
    Uni<?> keys =
        listed.isEmpty() ? page(pageSize()).invoke(listed::addAll) : Uni.createFrom().voidItem();
    return keys.call(
            () -> listed.size() > ReadMemory.FEW ? share.await() : Uni.createFrom().voidItem())
        .chain(() -> query.values() ? addValues(share, sink) : addListed(share, sink))
        .invoke(() -> mayBeSmall &= !listed.isEmpty());
  }

  /// Without a reservation, values are listed for just enough keys to see whether there are few.
  private int pageSize() {
    if (query.values() && mayBeSmall) {
      return ReadMemory.FEW + 1;
    }
    return query.values() || mayBeSmall ? SHORT_PAGE : KEYS;
  }

  private Uni<Void> addListed(ReadMemory.Share share, ToIntFunction<Entry> sink) {
    listed.forEach(key -> share.add(sink.applyAsInt(entry(key, Optional.empty()))));
    advance(listed.size(), behindListed);
    listed.clear();
    return Uni.createFrom().voidItem();
  }

  /// Lists keys behind the last listed one.
  private Uni<List<ListedKey>> page(int most) {
    int wanted = Math.min(left, most);
    int asked = Math.min(most, Math.max(wasCutShort ? SMALL_FOLDER * wanted : wanted, least));
    boolean skips = !level.delimiter().isEmpty() && !wasCutShort;
    return list(new KeyScope.WithPrefix(level, skips, query.values()), behindListed, asked)
        .flatMap(
            view -> {
              ListedPage page = level.fold(new ListedPage(view.keys(), view.next()), wanted);
              List<ListedKey> keys = page.keys();
              least = keys.isEmpty() ? GROWTH * asked : 0;
              wasCutShort = skips && keys.size() < wanted;
              behindListed = page.next();
              if (behindListed.filter(this::isBeginningOfFolder).isPresent()) {
                if (keys.isEmpty()) {
                  return page(most);
                }
                behindListed = Optional.of(level.endOf(keys.getLast().key()));
              }
              return Uni.createFrom().item(keys);
            });
  }

  /// Whether a key's text is exactly the name of a folder. A part must not end at such a key: when
  /// the client passed it as `after`, it would mean the end of the whole folder.
  private boolean isBeginningOfFolder(Key key) {
    return level.isFolder(key) && !key.equals(level.endOf(key));
  }

  /// One page of all partitions, without folders and values.
  Uni<KeysView> listInOrder(Optional<Key> behind, int most) {
    return list(new KeyScope.WithPrefix(level, false, false), behind, most);
  }

  /// Asks the node for one page, and records the partitions that the page leaves out.
  Uni<KeysView> list(KeyScope scope, Optional<Key> behind, int most) {
    if (isClosed) {
      return brokenOff();
    }
    Uni<KeysView> page =
        service.node.keys(scope, behind, most, query.timeoutMillis(), query.isPartial());
    return service
        .traffic()
        .timed(
            caller,
            "list",
            level.prefix(),
            TrafficRecorder.underPrefix(level.prefix()),
            KeyCursor::bytesOf,
            page)
        .invoke(this::take);
  }

  /// Has the voters count some keys.
  Uni<Outcome.Counted> summarize(CountedKeys keys) {
    if (isClosed) {
      return brokenOff();
    }
    return service
        .node
        .count(new CountRequest(keys, query.timeoutMillis()))
        .map(
            outcome ->
                switch (outcome) {
                  case Outcome.Counted counted -> counted;
                  case Outcome.NotDone(var reason) -> throw OutcomeProblems.readFailed(reason);
                  // The host ends all open requests as unknown when it stops.
                  case Outcome _ ->
                      throw OutcomeProblems.readFailed(Outcome.Reason.NotReady.STOPPING);
                });
  }

  /// Reads keys, and returns those that have a value.
  Uni<KeysView> read(List<Key> keys) {
    return isClosed
        ? brokenOff()
        : service.node.keys(keys, query.timeoutMillis()).invoke(this::take);
  }

  private void take(KeysView page) {
    if (page.failure().isPresent()) {
      throw OutcomeProblems.readFailed(page.failure().get());
    }
    unavailable = unavailable.plus(page.unavailable());
  }

  private static <T> Uni<T> brokenOff() {
    return Uni.createFrom()
        .failure(
            new ProblemException(Problem.of(ProblemKind.REQUEST_TIMEOUT, "The client broke off.")));
  }

  private static long bytesOf(KeysView page) {
    return page.keys().stream()
        .mapToLong(key -> key.key().bytes() + key.value().map(it -> it.bytes().length).orElse(0))
        .sum();
  }

  private void advance(int keys, Optional<Key> last) {
    left -= keys;
    after = last;
  }

  private Optional<Entry> folder(Key key) {
    return level.folderOf(key).map(name -> new Folder(name.text()));
  }

  private Entry entry(ListedKey key, Optional<Value> value) {
    return folder(key.key())
        .orElseGet(
            () ->
                new KeyEntry(
                    key.key(),
                    key.version().orElseThrow(),
                    key.expiresAtMillis(),
                    key.summary().orElseThrow(),
                    value));
  }

  /// Adds as many listed keys with their values as there is memory for. The small values of a page
  /// take no more memory than one read.
  private Uni<Void> addValues(ReadMemory.Share share, ToIntFunction<Entry> sink) {
    int wanted = Math.min(listed.size(), service.rates.burst() - valuesRead);
    List<ListedKey> small =
        listed.stream().limit(wanted).takeWhile(key -> key.value().isPresent()).toList();
    int most = wanted == 0 ? 0 : share.reserve(small.isEmpty() ? wanted : 1);
    if (most == 0 && !listed.isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    if (small.isEmpty()) {
      return read(most, share, sink);
    }
    if (!share.fits(small.stream().mapToLong(key -> key.summary().orElseThrow().size()).sum())) {
      return share.await().chain(() -> addValues(share, sink));
    }
    small.forEach(key -> share.add(sink.applyAsInt(entry(key, key.value()))));
    countAgainstRate(small.size());
    removeListed(small.size());
    return Uni.createFrom().voidItem();
  }

  private void countAgainstRate(int values) {
    service.rates.count(
        caller.client(), valuesRead == 0 && values > 0 ? values - 1 : values, System.nanoTime());
  }

  /// Moves the cursor past the first listed keys, whose values are now in the answer.
  private void removeListed(int keys) {
    valuesRead += keys;
    advance(
        keys,
        keys == listed.size()
            ? behindListed
            : Optional.of(level.endOf(listed.get(keys - 1).key())));
    listed.subList(0, keys).clear();
  }

  /// Reads the values of the first listed keys. A key that was deleted meanwhile is left out.
  private Uni<Void> read(int most, ReadMemory.Share share, ToIntFunction<Entry> sink) {
    countAgainstRate(most);
    List<Key> keys = listed.stream().limit(most).map(ListedKey::key).toList();
    List<Request> reads =
        keys.stream()
            .filter(key -> level.folderOf(key).isEmpty())
            .map(key -> new Operation.Get(key, Consistency.LINEARIZABLE))
            .map(read -> Request.of(read).within(query.timeoutMillis()))
            .toList();
    return service
        .executeAll(caller, reads, 0)
        .chain(
            outcomes -> {
              if (!share.fits(outcomes.stream().mapToLong(Outcome::foundBytes).sum())) {
                return share.await().chain(() -> addValues(share, sink));
              }
              removeListed(most);
              Iterator<Outcome> read = outcomes.iterator();
              for (Key key : keys) {
                folder(key)
                    .or(
                        () ->
                            found(read.next())
                                .map(each -> entry(ListedKey.of(key, each), each.value())))
                    .ifPresent(entry -> share.add(sink.applyAsInt(entry)));
              }
              return Uni.createFrom().voidItem();
            });
  }

  private static Optional<Record> found(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Found(var record, _) -> record;
      case Outcome.NotDone(var reason) -> throw OutcomeProblems.readFailed(reason);
      case Outcome.Unknown(var reason) -> throw OutcomeProblems.readFailed(reason);
      case Outcome.Done _,
          Outcome.Refused _,
          Outcome.Unchanged _,
          Outcome.Invalid _,
          Outcome.Inspected _,
          Outcome.Transacted _,
          Outcome.Listed _,
          Outcome.OfStore _ ->
          throw new IllegalStateException("A read ended as another operation does: " + outcome);
    };
  }
}
