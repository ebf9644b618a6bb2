package io.trefoil.resp;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.operation.Operation;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.program.WatchedState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// Proves that keys which were read one by one all had these values at one instant.
///
/// That instant is a transaction which finds all the absent keys still absent. They need a single
/// transaction, because a key can come and go without a trace. A key with a value only needs to
/// have the same version afterwards.
final class ReadVersions {
  private static final int MAX_KEYS = Operation.Transaction.MAX_SIZE;

  private final Session session;
  private final Map<Key, WatchedState> present = new HashMap<>();
  private final Set<Bytes> absent = new LinkedHashSet<>();

  ReadVersions(Session session) {
    this.session = session;
  }

  /// Notes what a read has found. Throws if the proof can no longer succeed.
  synchronized void add(Bytes name, Optional<Record> found) {
    if (found.isEmpty()) {
      absent.add(name);
      require(absent.size() <= MAX_KEYS, "more than 1,000 of its keys have no value");
    } else {
      var state = new WatchedState(found.get().version(), true);
      WatchedState earlier = present.put(session.stored(name), state);
      requireUnchanged(earlier == null || earlier.equals(state));
    }
  }

  /// Fails unless the reads were atomic.
  synchronized Uni<Void> confirm() {
    return confirmAbsent()
        .onItem()
        .transformToMulti(
            _ ->
                Multi.createFrom()
                    .items(present.keySet().stream().gather(Gatherers.windowFixed(MAX_KEYS))))
        .map(keys -> keys.stream().collect(Collectors.toMap(key -> key, present::get)))
        .onItem()
        .transformToUniAndConcatenate(states -> new ProgramCall(session, List.of(), states).run())
        .invoke(answer -> requireUnchanged(answer.isPresent()))
        .onItem()
        .ignoreAsUni();
  }

  private Uni<?> confirmAbsent() {
    if (absent.isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    List<Bytes> exists = new ArrayList<>(List.of(Bytes.of("EXISTS")));
    exists.addAll(absent);
    return ProgramCall.neighbours(session, List.of(session.allow(exists)))
        .invoke(replies -> requireUnchanged(replies.getFirst().bytes().is(":0\r\n")));
  }

  private static void requireUnchanged(boolean isUnchanged) {
    require(isUnchanged, "a key changed meanwhile");
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new CommandException(
          "ERR This command is too large for a transaction, and was not atomic key by key: "
              + otherwise
              + ". Read up to 1,000 keys and 4 MiB at once. For a cache, set"
              + " trefoil.resp.key-by-key-reads=true");
    }
  }
}
