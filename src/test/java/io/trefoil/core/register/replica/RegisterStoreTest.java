package io.trefoil.core.register.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.OnePartition;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.memory.TestPools;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMemory;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RegisterStoreTest {

  private static final Key KEY = new Key("k");
  private static final NodeId SELF = new NodeId(1);
  private static final OnePartition DIRECTORY = () -> ReplicaSet.of(1, List.of(SELF));
  private static final Register OLD =
      Register.EMPTY.promising(new Ballot(1, HybridTimestamp.ofMillis(5), SELF, 1));

  private final List<Effect<RegisterMessage, RegisterAlarm, RegisterWrite>> effects =
      new ArrayList<>();
  private final RegisterTurn turn = new RegisterTurn(new Now(0, 0), effects::add);
  private final RegisterStore store =
      new RegisterStore(
          new ReplicaTable(SELF, DIRECTORY, Rule.ALL, List.of()),
          new KeyCounter(),
          Rule.ALL,
          RegisterMemory.of(TestPools.ofHeap(8 << 20)).withCachedRegisters(100));

  /// The node left the partition and came back while the disk was reading.
  @Test
  void whatWasReadBeforeAReplicaWasErasedIsNotKept() {
    store.load(0, KEY, _ -> {}, turn);
    store.erase(0);
    store.fetched(requestId(), OLD, turn);
    assertEquals(Optional.empty(), store.cached(KEY));

    store.load(0, KEY, _ -> {}, turn);
    store.fetched(requestId(), OLD, turn);
    assertEquals(OLD, store.cached(KEY).orElseThrow().latest);
  }

  private long requestId() {
    return ((Effect.Fetch<?, ?, ?>) effects.getLast()).requestId();
  }
}
