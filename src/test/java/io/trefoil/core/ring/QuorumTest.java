package io.trefoil.core.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.model.NodeId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumTest {

  /// Half of the voters is not enough: the other half could decide something else.
  @ParameterizedTest
  @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 3"})
  void aQuorumIsMoreThanHalf(int voters, int quorum) {
    ReplicaSet set = ReplicaSet.of(1, nodes(voters));
    for (int count = 0; count <= voters; count++) {
      assertEquals(count >= quorum, Quorum.isMet(set, nodes(count)));
      assertEquals(count >= quorum, Quorum.isBlocked(set, nodes(count)));
    }
  }

  private static List<NodeId> nodes(int count) {
    return LongStream.rangeClosed(1, count).mapToObj(NodeId::new).toList();
  }
}
