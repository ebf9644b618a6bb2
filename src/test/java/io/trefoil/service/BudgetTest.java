package io.trefoil.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.memory.Allowance;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.memory.MemoryUse;
import io.trefoil.core.memory.TestPools;
import io.trefoil.service.problem.ProblemException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A budget of 8 MiB, so that each eighth is one MiB.
class BudgetTest {

  private static final int MIB = 1 << 20;
  private static final int SMALL = ClientMemory.SMALL_BYTES;

  private final Budget budget = Budget.ofBytes("test", new Allowance(8 * MIB));

  /// Opens holds until one is refused, and returns how much all clients have then.
  private static long fill(Budget budget, String client, int each) {
    assertThrows(
        ProblemException.class,
        () -> Stream.generate(() -> client).forEach(name -> budget.take(name, each)));
    return budget.used();
  }

  @Test
  void oneClientLeavesHalfOfACountForOthers() {
    Budget watches = Budget.ofCount("watches", 4);
    Budget.Hold first = watches.take("a", 1);
    watches.take("a", 1);
    var refusal = assertThrows(ProblemException.class, () -> watches.take("a", 1));
    assertTrue(refusal.getMessage().startsWith("This client has 2 watches"));

    watches.take("b", 2);
    assertThrows(ProblemException.class, () -> watches.take("c", 1));
    first.close();
    first.close();
    assertEquals(3, watches.used());
  }

  @Test
  void severalGreedyClientsLeaveRoomAndTheLargestIsRefusedFirst() {
    Budget watches = Budget.ofCount("watches", 100);
    for (String client : List.of("a", "b", "c")) {
      fill(watches, client, 1);
    }

    assertEquals(50 + 25 + 12, watches.used());
    assertThrows(ProblemException.class, () -> watches.take("a", 1));
    watches.take("modest", 1);
    watches.take("modest", 1);
  }

  @Test
  void aClientWithManyLargeRequestsCanStillMakeSmallOnes() {
    assertEquals(4 * MIB, fill(budget, "greedy", 2 * SMALL));
    assertEquals(6 * MIB, fill(budget, "greedy", SMALL));
  }

  @Test
  void whateverOneClientHoldsAnotherCanMakeALargeRequest() {
    fill(budget, "greedy", SMALL);
    assertEquals(7 * MIB, fill(budget, "other", MIB));
  }

  @Test
  void largeRequestsOfManyClientsLeaveRoomForSmallOnes() {
    fill(budget, "a", MIB);
    assertEquals(7 * MIB, fill(budget, "b", MIB));
    assertEquals(8 * MIB, fill(budget, "c", SMALL));
  }

  @Test
  void reservationsLeaveRoomForLargeAnswers() {
    assertTrue(budget.open("a").reserve(3 * MIB));
    assertFalse(budget.open("a").reserve(1));
    assertEquals(4 * MIB, fill(budget, "a", MIB));
  }

  @Test
  void theOnlyRequestOfAClientMayExceedItsShare() {
    Budget.Hold only = budget.take("a", 5 * MIB);
    assertThrows(ProblemException.class, () -> only.grow(1));
    budget.take("a", SMALL);
  }

  @Test
  void memoryThatIsAlreadyInUseHasAHigherLimit() {
    fill(budget, "a", MIB);
    Budget.Hold last = budget.open("a");
    assertTrue(last.count(MIB + SMALL));
    assertFalse(budget.open("a").count(MIB));
    assertTrue(budget.open("a").count(SMALL));

    assertTrue(last.count(MIB), "a hold can always shrink");
    assertEquals(5 * MIB + SMALL, budget.used());
  }

  /// Reads take whatever is free, and give it back at once.
  @Test
  void oneAddressGets10000ConnectionsWhileReadsFillThePool() {
    MemoryPool pool = MemoryPool.within(185 * MIB);
    Allowance reads = pool.open(MemoryUse.READS);
    Budget connections = ClientMemory.of(pool).connections();
    for (int i = 0; i < 10_000; i++) {
      reads.resize(0);
      reads.resize(reads.room());
      connections.take("a", 4_300);
    }

    assertTrue(fill(connections, "a", 4_300) < 11_000 * 4_300);
    connections.take("b", 4_300);
  }

  @Test
  void aClosedHoldTakesNothing() {
    Budget.Hold hold = budget.take("a", 1);
    hold.close();
    assertThrows(ProblemException.class, () -> hold.grow(1));
    assertEquals(0, budget.used());
  }

  @Test
  void aSmallAnswerPassesWhenTheMemoryIsFull() {
    ClientMemory memory = ClientMemory.of(TestPools.ofHeap(8 * MIB));
    fill(memory.answers(), "a", SMALL);

    memory.admitAnswer("a", ClientMemory.SMALL_BYTES);
    assertThrows(
        ProblemException.class, () -> memory.admitAnswer("a", ClientMemory.SMALL_BYTES + 1));
  }

  /// The greedy client takes what it can of the budgets in a random order, under the names of its
  /// token and its address, in large parts and then in small ones.
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  void whateverOneClientHoldsAnotherGetsConnectionsAndSmallRequests(int seed) {
    MemoryPool pool = MemoryPool.within(192 * MIB);
    ClientMemory memory = ClientMemory.of(pool);
    List<Budget> small =
        List.of(
            memory.connections(), memory.requests(), memory.answers(), memory.unauthenticated());
    List<Budget> all = new ArrayList<>(small);
    all.add(memory.subscriptions());
    Collections.shuffle(all, new Random(seed));
    for (Budget each : all) {
      for (int bytes : List.of(MIB, 11 << 10, 100)) {
        exhaust(
            each,
            each == memory.connections() || each == memory.unauthenticated() ? "address" : "token",
            bytes);
      }
    }
    exhaust(memory.connections(), "token", 5 << 10);

    List<Budget.Hold> holds = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      small.forEach(
          each -> holds.add(each.take("other", each == memory.connections() ? 11 << 10 : 4 << 10)));
    }
    holds.forEach(Budget.Hold::close);
    assertTrue(pool.used(MemoryUse.RESERVE) <= MIB, "the reserve is given back");
  }

  private static void exhaust(Budget budget, String client, int bytes) {
    assertThrows(
        ProblemException.class,
        () -> {
          while (true) {
            var _ = budget.take(client, bytes);
          }
        });
  }
}
