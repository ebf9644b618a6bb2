package io.trefoil.cli.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.cli.FakeStore;
import io.trefoil.client.Trefoil;
import io.trefoil.client.http.Throttle;
import io.trefoil.client.http.Transport;
import io.trefoil.core.model.Key;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RecordStepsTest {

  @AutoClose private final FakeStore store;
  @AutoClose private final Trefoil client;
  private final RecordSteps steps;

  RecordStepsTest() throws IOException {
    store = new FakeStore();
    client = Trefoil.builder().routing(false).endpoints(store.endpoint()).build();
    steps = new RecordSteps(client.unwrap(Transport.class), new Throttle(1, 1), false);
  }

  @Test
  void aValueThatHasExpiredWhenItIsReadIsNotMissing() throws InterruptedException {
    assertEquals(RecordOutcome.SKIPPED, outcome(steps.comparing(), expiringIn(-1)));
    assertEquals(RecordOutcome.MISSING, outcome(steps.comparing(), expiringIn(3_600)));
  }

  @Test
  void aLostExpiryIsADifferenceOnlyIfExpiriesAreCompared() throws InterruptedException {
    store.values().put("/v1/kv/key", new byte[1]);
    assertEquals(RecordOutcome.DONE, outcome(steps.comparing(), expiringIn(3_600)));
    assertEquals(RecordOutcome.DIFFERENT, outcome(steps.comparingWithExpiry(), expiringIn(3_600)));
  }

  private static RecordLine.Entry expiringIn(long seconds) {
    Optional<Instant> expires = Optional.of(Instant.now().plusSeconds(seconds));
    return new RecordLine.Entry(
        1, new Key("key"), new byte[1], Optional.empty(), expires, List.of());
  }

  private static RecordOutcome outcome(RecordStep step, RecordLine.Entry entry)
      throws InterruptedException {
    return step.apply(List.of(entry)).getFirst().outcome();
  }
}
