package io.trefoil.redis.program;

import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Workspace;
import io.trefoil.redis.Bytes;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// What WATCH has seen of a key.
///
/// A key without a value has the version of its tombstone. That changes if the key is created and
/// deleted again, but only as long as no tombstone is removed in between. [Pin] sees to that.
public record WatchedState(Version version, boolean hasValue) {
  static WatchedState of(Key key, Workspace workspace) {
    return new WatchedState(workspace.lastVersion(key), workspace.get(key).isPresent());
  }

  /// A transaction that only tells the state of a key. It must be sent with a new Idempotency-Key:
  /// the key then keeps its register, even without a value, for as long as it keeps that outcome.
  public record Pin(Key key) implements Operation.Transaction {
    /// The state in the reply of this transaction.
    public static WatchedState stateIn(Value reply) {
      String[] fields = Bytes.of(reply.bytes()).text().split(" ");
      return new WatchedState(Version.parse(fields[0]), Boolean.parseBoolean(fields[1]));
    }

    @Override
    public ChangeResult run(Workspace workspace) {
      WatchedState state = of(key, workspace);
      return new ChangeResult.Kept(
          Value.of(Bytes.of(state.version.tag() + " " + state.hasValue).array()));
    }

    @Override
    public SortedSet<Key> keys() {
      return new TreeSet<>(List.of(key));
    }

    @Override
    public boolean needsValue(Key any) {
      return false;
    }

    @Override
    public boolean mayWrite() {
      return true;
    }

    @Override
    public boolean onlyLocks() {
      return true;
    }

    @Override
    public int size() {
      return 1;
    }

    @Override
    public int bytes() {
      return 0;
    }
  }
}
