package io.trefoil.resp.scripting;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.Reply;
import io.trefoil.redis.program.Program;
import io.trefoil.redis.program.ProgramCodec;
import io.trefoil.redis.script.LuaScript;
import io.trefoil.resp.Session;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.ProblemException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Stores scripts for the whole cluster, so that EVALSHA works at every node.
///
/// The scripts are in a fixed number of Redis lists under hidden keys. A script's hash selects its
/// list, and a full list drops its oldest script. Only the bodies are stored, and a reader computes
/// their hashes, so a hash can never lead to the wrong script.
///
/// Each node caches the lists that it has read. A cached script is used for one second without
/// reading its list again, and for longer if the list cannot be read. At worst the node runs a
/// script that has been flushed. Thread-safe.
final class ScriptStore {

  private static final int LISTS = 64;

  /// This many scripts of the maximum length fit into one value, even if every byte is escaped.
  private static final int PER_LIST = 7;

  private static final long TRUSTED_NANOS = 1_000_000_000;
  private static final Bytes LIST = Bytes.of("scripts");

  /// A cached list, and the `System.nanoTime` from which it is trusted for a second.
  private record Seen(Map<String, LuaScript> bySha, long atNanos) {
    long bytes() {
      return bySha.values().stream().mapToLong(script -> script.body().length()).sum();
    }
  }

  private static final Comparator<Map.Entry<Key, Seen>> OLDEST_FIRST =
      Map.Entry.comparingByValue(Comparator.comparingLong(Seen::atNanos));

  private final Map<Key, Seen> seen = new ConcurrentHashMap<>();

  /// Finds a script by its hash, in the cache if possible. When a cached list has become too old,
  /// only the first caller reads it again, and the others go on using it meanwhile.
  Uni<Optional<LuaScript>> find(Session session, String sha) {
    Key key = listOf(sha);
    Seen last = seen.get(key);
    if (last == null || !last.bySha.containsKey(sha)) {
      return read(session, sha);
    }
    Optional<LuaScript> known = Optional.of(last.bySha.get(sha));
    long now = System.nanoTime();
    return now - last.atNanos > TRUSTED_NANOS && seen.replace(key, last, new Seen(last.bySha, now))
        ? read(session, sha).onFailure(ProblemException.class).recoverWithItem(known)
        : Uni.createFrom().item(known);
  }

  /// Finds a script by its hash with a linearizable read of its list, and caches the list.
  Uni<Optional<LuaScript>> read(Session session, String sha) {
    Key key = listOf(sha);
    long began = System.nanoTime();
    return execute(session, new Operation.Get(key, Consistency.LINEARIZABLE))
        .map(
            outcome -> {
              var found = new Seen(scripts((Outcome.Found) outcome), began);
              remember(session, key, found);
              return Optional.ofNullable(found.bySha.get(sha));
            });
  }

  /// Caches a list, unless a later read has done that. Other lists make room for it.
  private synchronized void remember(Session session, Key key, Seen found) {
    seen.merge(key, found, (old, _) -> old.atNanos - found.atNanos > 0 ? old : found);
    while (!session
        .memory()
        .scripts()
        .resize(seen.values().stream().mapToLong(Seen::bytes).sum())) {
      seen.remove(Collections.min(seen.entrySet(), OLDEST_FIRST).getKey());
    }
  }

  private static Map<String, LuaScript> scripts(Outcome.Found found) {
    List<Bytes> range = List.of(Bytes.of("LRANGE"), LIST, Bytes.of(0), Bytes.of(-1));
    var bodies = (Reply.Array) Program.runAlone(range, found.record());
    return bodies.items().stream()
        .map(body -> LuaScript.of(((Reply.Bulk) body).bytes()))
        .collect(Collectors.toMap(LuaScript::sha, script -> script));
  }

  /// Stores a script. Fails with a [CommandException] if it cannot be compiled.
  Uni<?> add(Session session, LuaScript script) {
    List<List<Bytes>> commands =
        List.of(
            List.of(Bytes.of("LREM"), LIST, Bytes.of(0), script.body()),
            List.of(Bytes.of("LTRIM"), LIST, Bytes.of(0), Bytes.of(PER_LIST - 2)),
            List.of(Bytes.of("LPUSH"), LIST, script.body()));
    byte[] program = ProgramCodec.encode(Program.of(commands), Optional.of(LIST));
    return session
        .compute(
            script.body().length(),
            () -> {
              script.requireWellFormed();
              return listOf(script.sha());
            })
        .map(list -> new Operation.Call(list, program, new Condition.Always()))
        .chain(call -> execute(session, call));
  }

  /// Removes all scripts.
  Uni<Void> flush(Session session) {
    return Multi.createFrom()
        .range(0, LISTS)
        .map(ScriptStore::list)
        .onItem()
        .transformToUni(
            key ->
                execute(session, new Operation.Delete(key, new Condition.Present()))
                    .invoke(() -> remember(session, key, new Seen(Map.of(), System.nanoTime()))))
        .merge(Session.KEYS_AT_ONCE)
        .onItem()
        .ignoreAsUni();
  }

  private static Key listOf(String sha) {
    return list(Math.floorMod(sha.hashCode(), LISTS));
  }

  private static Key list(int number) {
    return HiddenKeys.of("scripts/" + number);
  }

  /// Executes an operation on a hidden key. Repeating any of these operations is harmless, so an
  /// unknown outcome is reported as `NOTDONE` instead of `UNKNOWN`.
  private static Uni<Outcome> execute(Session session, Operation operation) {
    return Uni.createFrom()
        .deferred(() -> session.keys().executeHidden(session.caller(), session.request(operation)))
        .map(outcome -> OutcomeProblems.definite(outcome, false));
  }
}
