package io.trefoil.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.NodeId;
import io.trefoil.runtime.view.Readiness;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeStatusTest {

  private Duration now = Duration.ZERO;
  private final NodeStatus status = new NodeStatus(() -> now.toNanos());

  @Test
  void startingNodeIsLiveAndNotReady() {
    assertTrue(status.isLive());
    assertFalse(status.readiness().ready());
    assertFalse(status.isBound());
  }

  @Test
  void aStartMayTakeMinutesButNotForEver() {
    now = Duration.ofMinutes(4);
    assertTrue(status.isLive());
    now = Duration.ofMinutes(6);
    assertFalse(status.isLive());
  }

  @Test
  void aStartedNodeIsLiveOnlyWithHeartbeats() {
    now = Duration.ofMinutes(4);
    status.setBound(NodeId.NONE);
    assertTrue(status.isLive());
    now = now.plusSeconds(11);
    assertFalse(status.isLive());
    status.heartbeat();
    assertTrue(status.isLive());
  }

  @Test
  void failedNodeIsNeitherLiveNorReadyWhateverIsReportedLater() {
    status.fail("The store cannot be written: no space left");
    status.fail("something that follows from it");
    status.setReadiness(new Readiness(true, "ready", Map.of()));
    status.heartbeat();

    assertFalse(status.isLive());
    assertFalse(status.readiness().ready());
    assertEquals("The store cannot be written: no space left", status.readiness().reason());
    assertEquals(Optional.of("The store cannot be written: no space left"), status.failure());
  }
}
