package io.trefoil.cli.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.client.http.Transport;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RecordPipelineTest {

  private final List<RecordResult> results = Collections.synchronizedList(new ArrayList<>());

  @Test
  void asManyGroupsAreUnderWayAsThereArePlacesAndNeverMore()
      throws IOException, InterruptedException {
    AtomicInteger underWay = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    CountDownLatch allPlacesTaken = new CountDownLatch(4);
    RecordStep step =
        group -> {
          assertEquals(5, group.size());
          most.accumulateAndGet(underWay.incrementAndGet(), Math::max);
          allPlacesTaken.countDown();
          assertTrue(allPlacesTaken.await(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS));
          underWay.decrementAndGet();
          return done(group);
        };
    new RecordPipeline(4, 5, step, _ -> true, results::add).processAll(records(100));
    assertEquals(4, most.get());
    assertEquals(100, results.size());
  }

  @Test
  void onlyWantedKeysAreTakenAndMalformedLinesAreTold() throws IOException, InterruptedException {
    TsvReader reader = reader("a\t1\nnothing\nb\t2\n");
    new RecordPipeline(2, 1, RecordPipelineTest::done, key -> key.text().equals("b"), results::add)
        .processAll(reader);
    assertEquals(
        List.of(RecordOutcome.MALFORMED, RecordOutcome.DONE),
        results.stream().map(RecordResult::outcome).toList());
    assertEquals(List.of("", "b"), results.stream().map(RecordResult::key).toList());
  }

  @Test
  void whatAStepThrowsStopsTheWholeAndIsThrown() {
    RecordStep step =
        _ -> {
          throw new IllegalStateException("disk full");
        };
    RecordPipeline pipeline = new RecordPipeline(2, 1, step, _ -> true, results::add);
    var thrown =
        assertThrows(IllegalStateException.class, () -> pipeline.processAll(records(1000)));
    assertEquals("disk full", thrown.getMessage());
  }

  /// It was lost once, and records without a result counted as loaded.
  @Test
  void anErrorInAStepIsThrownToo() {
    RecordStep step =
        _ -> {
          throw new StackOverflowError();
        };
    RecordPipeline pipeline = new RecordPipeline(2, 1, step, _ -> true, results::add);
    var thrown =
        assertThrows(IllegalStateException.class, () -> pipeline.processAll(records(1000)));
    assertTrue(thrown.getCause() instanceof StackOverflowError, thrown.toString());
  }

  @Test
  void aVeryLargeValueIsSentAlone() throws IOException, InterruptedException {
    List<Integer> sizes = new ArrayList<>();
    RecordStep step =
        group -> {
          sizes.add(group.size());
          return done(group);
        };
    String large = "x".repeat(Transport.MAX_BYTES + 1);
    new RecordPipeline(1, 5, step, _ -> true, results::add)
        .processAll(reader("a\t1\nb\t2\nc\t" + large + "\nd\t4\ne\t5\n"));
    assertEquals(List.of(2, 1, 2), sizes);
  }

  private static TsvReader records(int count) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < count; i++) {
      text.append("key-").append(i).append('\t').append(i).append('\n');
    }
    return reader(text.toString());
  }

  private static TsvReader reader(String text) {
    return new TsvReader(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), false);
  }

  private static List<RecordResult> done(List<RecordLine.Entry> group) {
    return group.stream()
        .map(
            each ->
                new RecordResult(each.number(), each.key().text(), RecordOutcome.DONE, "", 0, 1))
        .toList();
  }
}
