package io.trefoil.transport.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerMismatchLogTest {

  private final List<String> log = new ArrayList<>();
  private final PeerMismatchLog unopened = new PeerMismatchLog(log::add);

  @Test
  void theFirstIsToldAtOnceAndTheRestOnceAMinute() {
    long now = -5;
    unopened.add("unknown-key", "10.0.0.7", now);
    for (int i = 0; i < 9; i++) {
      unopened.add("unencrypted", "10.0.0." + i, now + i);
    }
    assertEquals(
        List.of(
            "Packets of peers were rejected because their keys differ: {unknown-key=1}, from"
                + " [10.0.0.7]; compare trefoil.peer.keys there with this node's"),
        log);

    unopened.add("forged", "10.0.0.7", now + PeerMismatchLog.QUIET_NANOS);

    assertEquals(2, log.size());
    assertTrue(
        log.getLast().contains("{forged=1, unencrypted=9}, from [10.0.0.0, 10.0.0.1"),
        log.getLast());
    assertTrue(log.getLast().contains(" and perhaps others;"), log.getLast());
  }

  @Test
  void theLogSaysWhichSideMustBeUpgraded() {
    unopened.add("older-version", "10.0.0.7", 0);
    unopened.add("newer-version", "10.0.0.8", PeerMismatchLog.QUIET_NANOS);

    assertTrue(log.getFirst().matches(".*10.0.0.7.*too old.*Upgrade them.*"), log::toString);
    assertTrue(log.getLast().matches(".*too old.*10.0.0.8.*Upgrade this node.*"), log::toString);
  }
}
