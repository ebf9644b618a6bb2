package io.trefoil.runtime.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.model.report.NodeTraffic;
import io.trefoil.core.model.report.NodeTraffic.Incident;
import io.trefoil.core.model.report.NodeTraffic.Usage;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TrafficMeterTest {

  private static final long SECOND = 1_000_000_000;

  private long nanos;
  private int samples;
  private final TrafficMeter meter = new TrafficMeter(() -> nanos);

  @Test
  void aQuietNodeCountsExactly() {
    request("ann", 10, 3, "a");
    request("bob", 20, 4, "a", "b");

    NodeTraffic traffic = meter.report();

    assertEquals(new Usage("", 2, 30, 7), traffic.total());
    assertEquals(List.of(new Usage("a", 2, 20, 7), new Usage("b", 1, 10, 4)), traffic.keys());
    assertEquals(
        List.of(new Usage("bob", 1, 20, 4), new Usage("ann", 1, 10, 3)), traffic.clients());
  }

  @Test
  void aBusyNodeFindsATenthAmongManyKeysFromFewSamples() {
    for (int i = 0; i < 600_000; i++) {
      nanos += SECOND / 12_000;
      request("ann", 1, 1, i % 10 == 0 ? "hot" : "k" + i);
    }

    NodeTraffic traffic = meter.report();

    assertEquals(List.of("hot"), traffic.keys().stream().map(Usage::name).toList());
    assertEquals(60_000, (double) traffic.keys().getFirst().requests(), 15_000);
    assertEquals(600_000, (double) traffic.total().requests(), 30_000);
    assertEquals(25_000, (double) samples, 5_000);
  }

  @Test
  void aBurstIsForgottenAfterAMinuteAndDoesNotWeighOnLaterRequests() {
    for (int i = 0; i < 100_000; i++) {
      request("ann", 1, 1, "old");
    }
    nanos += 59 * SECOND;
    request("bob", 1, 1, "new");
    assertEquals(2, meter.report().keys().size());

    nanos += SECOND;

    assertEquals(List.of(new Usage("new", 1, 1, 1)), meter.report().keys());
  }

  @Test
  void aFloodOfRefusalsHidesNoOtherClient() {
    meter.refused(refusal("ann", "a"));
    for (int i = 0; i < 1_000; i++) {
      meter.refused(refusal("bob", "k" + i));
    }

    assertEquals(
        List.of(refusal("ann", "a"), new Incident(0, "bob", "PUT", "k999", "No.", 0, 1_000)),
        meter.report().refused());
  }

  @Test
  void refusalsAreMergedOnlyIfTheirCausesDifferInNumbers() {
    for (String cause : List.of("It has 5 keys.", "It has 7 bytes.", "It has 16 keys.")) {
      meter.refused(new Incident(0, "ann", "PUT", "a", cause, 0, 1));
    }

    assertEquals(List.of(1L, 2L), meter.report().refused().stream().map(Incident::count).toList());
  }

  @Test
  void onlyTheLatestIncidentsAreKept() {
    for (int i = 0; i < 1_000; i++) {
      meter.slow(refusal("ann", "k" + i));
    }

    assertEquals(NodeTraffic.MAX_INCIDENTS, meter.report().slow().size());
    assertEquals("k999", meter.report().slow().getLast().key());
  }

  private static Incident refusal(String client, String key) {
    return new Incident(0, client, "PUT", key, "No.", 0, 1);
  }

  private void request(String client, long bytes, long micros, String... keys) {
    int weight = meter.sample();
    if (weight > 0) {
      samples++;
      meter.count(new Usage(client, 1, bytes, micros), Stream.of(keys).toList(), weight);
    }
  }
}
