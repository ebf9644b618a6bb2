package io.trefoil.simulation.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The largest values as replies, through whole nodes and their codecs.
class LargeRepliesTest {
  @Test
  void eachValueThatSeveralNodesReplaceAtOnceIsToldToOneOfThem() {
    Cluster cluster = Cluster.ready(WorldSettings.of(Seeds.any(), 3));
    List<Optional<Outcome>> answers = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      String value = Integer.toString(i).repeat(Value.MAX_BYTES);
      cluster.begin(
          i % 3, RedisCalls.of(new Key("k"), new Condition.Always(), "GETSET " + value), answers);
    }
    cluster.await(Duration.ofSeconds(5), "all answers", () -> answers.size() == 4);
    assertEquals(
        3,
        answers.stream().filter(each -> each.orElseThrow().replyBytes() > Value.MAX_BYTES).count());
    cluster.assertClean();
  }
}
