package io.trefoil.resp.keyspace;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.Level;
import io.trefoil.core.operation.Operation;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.KeyType;
import io.trefoil.resp.Session;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.trefoil.service.KeyCursor;
import io.trefoil.service.StoredKeys;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Lists the names of one database page by page: first the plain ones, then the escaped ones. It
/// fails if a partition has no quorum, and holds nothing between two pages.
final class DatabaseWalk {

  /// The most keys on a page. A client can delete a page of SCAN with one DEL.
  static final int PAGE = Operation.Transaction.MAX_SIZE;

  private static final Key LAST_RESERVED = new Key(StoredKeys.RESERVED).lastWithPrefix();

  private final Session session;
  private final int database;
  private final Deque<String> prefixes;
  private Optional<Key> after;

  /// A key that has a value.
  record Named(Bytes name, Key key, KeyType type) {}

  /// How far a walk has come.
  record Position(boolean isEscaped, Optional<Key> after) {
    static final Position START = new Position(false, Optional.empty());
    static final Position ESCAPED = new Position(true, Optional.empty());
  }

  /// A walk over all names.
  DatabaseWalk(Session session, int database) {
    this(session, database, Bytes.EMPTY, Position.START);
  }

  /// A walk that includes all names with a beginning.
  DatabaseWalk(Session session, int database, Bytes beginning, Position from) {
    this.session = session;
    this.database = database;
    this.prefixes = new ArrayDeque<>(StoredKeys.prefixes(database, beginning.array()));
    prefixes.removeIf(prefix -> from.isEscaped() && !isReserved(prefix));
    this.after = from.after().filter(_ -> !prefixes.isEmpty() && isEscaped() == from.isEscaped());
  }

  /// Refuses a caller that lacks a role for any of its keys.
  void require(Role role) {
    prefixes.forEach(prefix -> session.caller().require(Need.of(role, prefix)));
  }

  /// Where the next page begins; empty after the last one.
  Optional<Position> position() {
    return prefixes.isEmpty() ? Optional.empty() : Optional.of(new Position(isEscaped(), after));
  }

  /// Reads all pages, each after the work on the one before.
  Uni<Void> forEachPage(int size, Function<List<Named>, Uni<?>> work) {
    return session.inParts(
        Multi.createBy()
            .repeating()
            .uni(() -> next(size).call(work))
            .whilst(_ -> !prefixes.isEmpty())
            .onItem()
            .ignoreAsUni());
  }

  /// Reads the next page. It may be empty although more follow.
  Uni<List<Named>> next(int size) {
    List<Named> page = new ArrayList<>();
    return fill(page, size).replaceWith(page);
  }

  private Uni<Void> fill(List<Named> page, int size) {
    if (prefixes.isEmpty() || page.size() >= size) {
      return Uni.createFrom().voidItem();
    }
    var level = new Level(prefixes.element(), "");
    long millis = session.clock().timeoutMillis();
    var query = new KeyCursor.Query(level, after, size - page.size(), false, millis, false);
    KeyCursor keys = session.keys().list(session.caller(), query);
    return Uni.createFrom()
        .deferred(() -> keys.nextPart(entry -> add((KeyCursor.KeyEntry) entry, page)))
        .onTermination()
        .invoke(keys::close)
        .chain(
            () -> {
              after = keys.position().map(key -> isForeign(key) ? LAST_RESERVED : key);
              if (after.isPresent()) {
                return Uni.createFrom().voidItem();
              }
              prefixes.remove();
              return fill(page, size);
            });
  }

  private int add(KeyCursor.KeyEntry entry, List<Named> page) {
    KeyType type = KeyType.of(entry.summary().contentType());
    StoredKeys.nameOf(database, entry.key())
        .filter(_ -> !isForeign(entry.key()))
        .ifPresent(name -> page.add(new Named(Bytes.of(name), entry.key(), type)));
    return entry.key().bytes();
  }

  /// The reserved keys lie in the middle of the plain names.
  private boolean isForeign(Key key) {
    return !isEscaped() && isReserved(key.text());
  }

  private boolean isEscaped() {
    return isReserved(prefixes.element());
  }

  private static boolean isReserved(String text) {
    return text.startsWith(StoredKeys.RESERVED);
  }
}
