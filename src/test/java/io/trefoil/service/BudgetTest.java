package io.trefoil.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.runtime.settings.MemoryPlan;
import io.trefoil.service.problem.ProblemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A budget of 100 bytes, of which one client may have 75.
class BudgetTest {

  private long nanos;
  private final Budget budget = Budget.ofBytes("test", 100, () -> nanos);
  private final List<String> evicted = new ArrayList<>();

  private Budget.Hold stall(String client, int bytes) {
    Budget.Hold hold = budget.take(client, bytes);
    hold.evictable(() -> evicted.add(client + bytes));
    return hold;
  }

  @Test
  void theBudgetsOfEveryPlanLeaveAnEighthOfItsHeap() {
    for (long total = 384 << 20; total < 1L << 40; total += total / 3) {
      MemoryPlan plan = MemoryPlan.of(total, false, false);
      ClientMemory all = ClientMemory.of(plan.heap(), () -> 0);
      long clients =
          Stream.of(all.uploads(), all.reads(), all.answers(), all.files(), all.pipelines())
              .mapToLong(Budget::capacity)
              .sum();
      assertTrue(
          clients + plan.registers().bytes() + plan.peers() <= plan.heap() / 8 * 7, plan::toString);
    }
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
      IntStream.range(0, 100).forEach(_ -> watches.open(client).tryGrow(1));
    }

    assertEquals(50 + 25 + 12, watches.used());
    assertThrows(ProblemException.class, () -> watches.take("a", 1));
    watches.take("modest", 1);
    watches.take("modest", 1);
  }

  @Test
  void theLargestHolderLosesItsOldestHoldHoweverYoung() {
    stall("modest", 30);
    Budget.Hold oldest = stall("greedy", 20);
    stall("greedy", 50);

    budget.take("new", 10);

    assertEquals(List.of("greedy20"), evicted);
    assertFalse(oldest.pin());
    assertEquals(90, budget.used());
  }

  @Test
  void aClientBeyondItsShareEvictsOnlyItsOwnOldHolds() {
    stall("modest", 20);
    stall("greedy", 70);
    assertThrows(ProblemException.class, () -> budget.take("greedy", 10));

    nanos += Duration.ofSeconds(2).toNanos();
    budget.take("greedy", 10);
    assertEquals(List.of("greedy70"), evicted);
  }

  @Test
  void manySmallHoldersGiveWayAfterASecond() {
    IntStream.range(0, 10).forEach(i -> stall("client " + i, 10));
    assertThrows(ProblemException.class, () -> budget.take("new", 20));

    nanos += Duration.ofSeconds(2).toNanos();
    budget.take("new", 20);
    assertEquals(2, evicted.size());
  }

  @Test
  void whatNoLongerWaitsForItsClientStays() {
    assertTrue(stall("a", 100).pin());
    assertThrows(ProblemException.class, () -> budget.take("b", 1));
  }

  @Test
  void whatCannotBeRefusedIsBoundedToo() {
    stall("modest", 10);
    IntStream.range(0, 100).forEach(_ -> budget.force("greedy", 10, () -> evicted.add("greedy")));

    assertEquals(160, budget.used());
    assertEquals(Set.of("greedy"), Set.copyOf(evicted));
  }

  @Test
  void aSmallAnswerPassesWhenTheMemoryIsFull() {
    ClientMemory memory = ClientMemory.of(8 << 20, () -> 0);
    memory.answers().take("a", 1 << 20);

    memory.admitAnswer("a", ClientMemory.SMALL_ANSWER);
    assertThrows(
        ProblemException.class, () -> memory.admitAnswer("a", ClientMemory.SMALL_ANSWER + 1));
  }
}
