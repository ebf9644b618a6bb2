package io.trefoil.runtime.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.trefoil.WaitLimit;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LogQueueTest {

  private static final int MISSING = 1_000;

  private final Logger logger = Logger.getLogger("io.trefoil.queued");
  private final List<String> written = new CopyOnWriteArrayList<>();
  private final CountDownLatch stalled = new CountDownLatch(1);
  private final CountDownLatch read = new CountDownLatch(1);

  /// Writes nothing before the log is read.
  private final Handler output =
      new Handler() {
        @Override
        public void publish(LogRecord logged) {
          stalled.countDown();
          awaitUninterrupted(read);
          written.add(logged.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  private LogQueue queue;

  @BeforeEach
  void install() {
    logger.setUseParentHandlers(false);
    logger.addHandler(output);
    queue = LogQueue.before(logger).getFirst();
  }

  @AfterEach
  void remove() {
    read.countDown();
    Arrays.stream(logger.getHandlers()).forEach(logger::removeHandler);
  }

  @Test
  void linesAreWrittenInTheirOrderAndTheHandlerIsPutBack() {
    read.countDown();
    IntStream.range(0, 100).forEach(line -> logger.info("line " + line));
    queue.close(WaitLimit.MAX_WAIT);
    assertEquals(IntStream.range(0, 100).mapToObj(line -> "line " + line).toList(), written);
    assertSame(output, logger.getHandlers()[0]);
  }

  /// The test itself would block if a writer of lines did.
  @Test
  void aLogThatIsNotReadStopsNobodyAndSaysWhatIsMissing() throws Exception {
    logger.info("first");
    stalled.await();
    IntStream.range(0, LogQueue.CAPACITY + MISSING).forEach(_ -> logger.info("more"));
    read.countDown();
    Awaitility.await().until(() -> written.size() == LogQueue.CAPACITY + 2);
    assertEquals(
        MISSING + " lines are missing here: the log was not read fast enough", written.get(1));
  }

  @Test
  void aProcessThatEndsDoesNotWaitForALogThatIsNotRead() throws Exception {
    logger.info("first");
    stalled.await();
    queue.close();
    logger.info("last");
    assertEquals(List.of(), written);

    read.countDown();
    Awaitility.await().alias("a late reader misses nothing").until(() -> written.size() == 2);
  }

  private static void awaitUninterrupted(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
