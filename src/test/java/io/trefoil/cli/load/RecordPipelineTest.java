package io.trefoil.cli.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.cli.console.Progress;
import io.trefoil.client.http.Throttle;
import io.trefoil.client.http.Transport;
import io.trefoil.core.model.Key;
import io.trefoil.files.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RecordPipelineTest {

  private final List<RecordResult> results = Collections.synchronizedList(new ArrayList<>());

  @AutoClose private final Progress progress = Progress.of(new TestConsole().console(), "Test", -1);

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
    pipeline(4, 5, step, _ -> true).process(records(100));
    assertEquals(4, most.get());
    assertEquals(100, results.size());
  }

  @Test
  void onlyWantedKeysAreTakenAndMalformedLinesAreTold() throws IOException, InterruptedException {
    TsvReader reader = reader("a\t1\nnothing\nb\t2\n");
    pipeline(2, 1, RecordPipelineTest::done, key -> key.text().equals("b")).process(reader);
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
    RecordPipeline pipeline = pipeline(2, 1, step, _ -> true);
    var thrown = assertThrows(IllegalStateException.class, () -> pipeline.process(records(1000)));
    assertEquals("disk full", thrown.getMessage());
  }

  /// It was lost once, and records without a result counted as loaded.
  @Test
  void anErrorInAStepIsThrownToo() {
    RecordStep step =
        _ -> {
          throw new StackOverflowError();
        };
    RecordPipeline pipeline = pipeline(2, 1, step, _ -> true);
    var thrown = assertThrows(IllegalStateException.class, () -> pipeline.process(records(1000)));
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
    pipeline(1, 5, step, _ -> true).process(reader("a\t1\nb\t2\nc\t" + large + "\nd\t4\ne\t5\n"));
    assertEquals(List.of(2, 1, 2), sizes);
  }

  @Test
  void theRecordsOfAGroupHaveOneProposer() throws IOException, InterruptedException {
    List<String> groups = new ArrayList<>();
    RecordStep step =
        group -> {
          groups.add(String.join(" ", group.stream().map(entry -> entry.key().text()).toList()));
          return done(group);
        };
    var settings =
        new RecordPipeline.Settings(
            new Throttle(1, 2), key -> key.substring(0, 1), _ -> true, false);

    new RecordPipeline(settings, step, progress, results::add)
        .process(reader("a1\t\nb1\t\na2\t\na3\t\nb2\t\n"));

    assertEquals(List.of("a1 a2", "a3", "b1 b2"), groups);
  }

  @Test
  void readingWaitsWhileAllWorkersAreBusy() throws IOException, InterruptedException {
    AtomicInteger read = new AtomicInteger();
    AtomicInteger ahead = new AtomicInteger();
    Predicate<Key> counting =
        _ -> {
          ahead.accumulateAndGet(read.incrementAndGet() - results.size(), Math::max);
          return true;
        };
    pipeline(2, 5, RecordPipelineTest::done, counting).process(records(2_000));
    assertTrue(ahead.get() <= (2 + 1) * 5 + 1, () -> ahead + " records were in memory");
  }

  @Test
  void aSourceThatBreaksOffIsReportedAndItsRecordsAreStillProcessed()
      throws IOException, InterruptedException {
    byte[] export = "[{\"key\":\"a\"},{\"key\":".getBytes(StandardCharsets.UTF_8);
    RecordPipeline pipeline = pipeline(1, 5, RecordPipelineTest::done, _ -> true);
    pipeline.process(
        new ExportReader(TextFile.open(new ByteArrayInputStream(export)), FileFormat.CONSUL));
    assertEquals(1, pipeline.report().count(RecordOutcome.DONE));
    assertEquals(1, pipeline.report().count(RecordOutcome.STOPPED));
  }

  private RecordPipeline pipeline(
      int clients, int groupSize, RecordStep step, Predicate<Key> selected) {
    var settings =
        new RecordPipeline.Settings(
            new Throttle(clients, groupSize), _ -> "", entry -> selected.test(entry.key()), false);
    return new RecordPipeline(settings, step, progress, results::add);
  }

  private static TsvReader records(int count) throws IOException {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < count; i++) {
      text.append("key-").append(i).append('\t').append(i).append('\n');
    }
    return reader(text.toString());
  }

  private static TsvReader reader(String text) throws IOException {
    return new TsvReader(new StringReader(text), 0, false);
  }

  private static List<RecordResult> done(List<RecordLine.Entry> group) {
    return group.stream().map(each -> RecordResult.unsent(each, RecordOutcome.DONE, "")).toList();
  }
}
