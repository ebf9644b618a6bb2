package io.trefoil.api.kv;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.memory.ReadMemory;
import io.trefoil.api.problem.OutcomeProblems;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.NodeFacade;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/// Reads the keys of a [ListQuery] part by part, each part when the one before has been used.
final class KeyPages {

  /// How many keys are listed at a time, if their values are not wanted.
  private static final int KEYS = 2_000;

  /// The same, if they are. A page of large values uses only a few.
  private static final int KEYS_WITH_VALUES = 250;

  /// If a listing returns no keys, as when they have expired, the next one multiplies the number of
  /// keys that it asks for by this factor.
  private static final int GROWTH = 4;

  private final NodeFacade node;
  private final ListQuery query;

  /// Keys whose values are not read yet.
  private final Queue<ListedKey> listed = new ArrayDeque<>();

  private Optional<Key> behindListed;
  private Optional<Key> after;
  private int left;

  /// The least number of keys to ask for.
  private int least;

  private final long endNanos;

  KeyPages(NodeFacade node, ListQuery query) {
    this.node = node;
    this.query = query;
    this.after = query.after();
    this.behindListed = after;
    this.left = query.limit();
    this.endNanos = System.nanoTime() + query.timeoutMillis() * 1_000_000;
  }

  /// Whether there are more keys, and the client wants them.
  boolean isWanted() {
    return left > 0 && after.isPresent();
  }

  /// Whether the client has waited for long enough.
  boolean isLate() {
    return System.nanoTime() - endNanos > 0;
  }

  /// The last line or field of an answer: the list goes on behind this key; null if it has ended.
  JsonObject end() {
    return new JsonObject().put("next", after.map(Key::text).orElse(null));
  }

  /// Reads the next part. Fails with a [ProblemException].
  ///
  /// @param share the memory for it
  /// @return each key as JSON; may be none although more follow
  Uni<List<JsonObject>> next(ReadMemory.Share share) {
    if (!query.values()) {
      return part()
          .invoke(keys -> keys.forEach(each -> share.add(ValueJson.mostBytes(each.key()))))
          .map(keys -> keys.stream().map(KeyPages::json).toList());
    }
    return listed.isEmpty()
        ? page(KEYS_WITH_VALUES)
            .flatMap(
                keys -> {
                  listed.addAll(keys);
                  return read(share);
                })
        : read(share);
  }

  /// Counts the keys of the next part.
  Uni<Integer> count() {
    return part().map(List::size);
  }

  private Uni<List<ListedKey>> part() {
    return page(KEYS).invoke(keys -> advance(keys.size(), behindListed));
  }

  /// Lists keys behind the last listed one.
  private Uni<List<ListedKey>> page(int most) {
    int wanted = Math.min(left, most);
    int asked = Math.min(most, Math.max(wanted, least));
    return node.keys(
            new KeyScope.WithPrefix(query.prefix()), behindListed, asked, query.timeoutMillis())
        .map(
            view -> {
              if (view.failure().isPresent()) {
                throw OutcomeProblems.readFailed(view.failure().get());
              }
              List<ListedKey> keys = view.keys();
              least = keys.isEmpty() ? GROWTH * asked : 0;
              if (keys.size() <= wanted) {
                behindListed = view.next();
                return keys;
              }
              behindListed = Optional.of(keys.get(wanted - 1).key());
              return keys.subList(0, wanted);
            });
  }

  private void advance(int keys, Optional<Key> last) {
    left -= keys;
    after = last;
  }

  private static JsonObject json(ListedKey listed) {
    return ValueJson.of(listed.key(), listed.version().orElseThrow(), listed.expiresAtMillis());
  }

  /// Reads the values of as many listed keys as there is memory for. A key that was deleted
  /// meanwhile is left out.
  private Uni<List<JsonObject>> read(ReadMemory.Share share) {
    int most = listed.isEmpty() ? 0 : share.reserve(listed.size());
    List<Key> keys = new ArrayList<>(most);
    while (keys.size() < most) {
      keys.add(listed.remove().key());
    }
    List<Request> reads =
        keys.stream()
            .map(key -> new Operation.Get(key, Consistency.LINEARIZABLE))
            .map(read -> Request.of(read).within(query.timeoutMillis()))
            .toList();
    return node.executeAll(reads)
        .map(
            outcomes -> {
              share.add(outcomes);
              advance(keys.size(), listed.isEmpty() ? behindListed : Optional.of(keys.getLast()));
              List<JsonObject> found = new ArrayList<>(outcomes.size());
              for (int i = 0; i < outcomes.size(); i++) {
                Key key = keys.get(i);
                found(outcomes.get(i)).ifPresent(record -> found.add(json(key, record)));
              }
              return found;
            });
  }

  private static JsonObject json(Key key, Record record) {
    JsonObject json = ValueJson.of(key, record.version(), record.expiresAtMillis());
    return ValueJson.put(json, record.value().orElseThrow());
  }

  private static Optional<Record> found(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Found(var record) -> record;
      case Outcome.NotDone(var reason) -> throw OutcomeProblems.readFailed(reason);
      case Outcome.Unknown(var reason) -> throw OutcomeProblems.readFailed(reason);
      case Outcome.Done _, Outcome.Refused _, Outcome.Inspected _ ->
          throw new IllegalStateException("A read ended as another operation does: " + outcome);
    };
  }
}
