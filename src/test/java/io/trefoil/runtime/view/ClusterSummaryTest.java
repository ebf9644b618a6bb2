package io.trefoil.runtime.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSummaryTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      ALIVE ALIVE ALIVE | 9   | 0 | 0 | ok       | All 3 members are alive; all keys are available
      DEAD ALIVE ALIVE  | 9   | 0 | 0 | warning  | n1 is dead; all keys are available.
      ALIVE             | 9   | 0 | 0 | warning  | Each key has at most 1 of 3 replicas;
      ALIVE ALIVE ALIVE | 9   | 5 | 0 | warning  | Data is moving;
      ALIVE ALIVE       | 100 | 5 | 0 | critical | n1 and n2 are out of disk space;
      DEAD DEAD ALIVE   | 100 | 5 | 3 | critical | 30 % of the keys are unavailable.
      """)
  void theWorstIsSaid(
      String states, int disk, int moving, int unavailable, String level, String beginning) {
    List<ClusterView.Member> members = new ArrayList<>();
    for (String state : states.split(" ")) {
      int n = members.size() + 1;
      members.add(
          new ClusterView.Member(
              "n" + n,
              new NodeId(n),
              Optional.of(MemberStatus.ACTIVE),
              Optional.of(MemberState.valueOf(state)),
              "",
              "",
              "",
              1,
              0,
              Optional.empty(),
              Optional.empty(),
              Optional.of(disk),
              1,
              Optional.empty(),
              Optional.empty()));
    }
    var partitions =
        new ClusterView.PartitionCounts(10, 10 - unavailable, 0, moving, 0, unavailable, 0);
    var summary =
        ClusterSummary.of(
            new ClusterView(
                "c",
                Optional.of("1"),
                1,
                moving == 0,
                3,
                List.of(),
                Optional.empty(),
                partitions,
                List.of(),
                Optional.empty(),
                0,
                List.of(),
                List.of(),
                List.of(),
                members,
                List.of()));
    assertEquals(level, summary.level());
    assertTrue(summary.message().startsWith(beginning), summary.message());
    assertEquals(level.equals("ok"), summary.advice() == null);
  }
}
