package io.trefoil.simulation.history;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.redis.KeyName;
import io.trefoil.redis.Slot;
import io.trefoil.redis.WorkBudget;
import io.trefoil.redis.program.Program;
import io.trefoil.redis.program.ProgramCodec;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Runs a real program on the states of some keys.
///
/// It runs at the time 0, so a new expiry is its time to live. The last of all times stand for the
/// expiries that the keys have, which a program may move from one key to another.
final class ProgramModel {
  private final long clockErrorMillis;
  private final ClientCall call;
  private final Map<Key, KeyState> states;
  private final Map<Long, ExpiryWindow> expiries = new LinkedHashMap<>();
  private final Map<Key, KeyState> written = new LinkedHashMap<>();

  ProgramModel(long clockErrorMillis, ClientCall call, Map<Key, KeyState> states) {
    this.clockErrorMillis = clockErrorMillis;
    this.call = call;
    this.states = states;
  }

  /// Returns the encoded answer.
  Value run(Program program) {
    Program.Result result = program.run(this::read, 0, WorkBudget.MAX_WORK);
    result.writes().forEach(this::write);
    return ProgramCodec.encode(result.answer());
  }

  /// The new states of the keys that the program has written.
  Map<Key, KeyState> written() {
    return written;
  }

  private Optional<Record> read(KeyName name) {
    KeyState state = states.get(new Key(name.name().text()));
    long expiry = state.expiry().equals(ExpiryWindow.NEVER) ? 0 : Long.MAX_VALUE - expiries.size();
    expiries.put(expiry, state.expiry());
    return state.value().map(_ -> new Record(state.version(), state.value(), expiry));
  }

  private void write(KeyName name, Slot.State after) {
    var key = new Key(name.name().text());
    KeyState before = states.get(key);
    ExpiryWindow expiry =
        expiries.computeIfAbsent(
            after.expiresAtMillis(), ttl -> ExpiryWindow.of(call, ttl, clockErrorMillis));
    written.put(
        key, after.value().map(value -> before.holding(value, expiry)).orElse(before.absent()));
  }
}
