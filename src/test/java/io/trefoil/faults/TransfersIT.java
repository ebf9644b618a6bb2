package io.trefoil.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.cli.backup.file.BackupTarget;
import io.trefoil.cli.backup.file.ForeignBackup;
import io.trefoil.client.Trefoil;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.Json;
import io.trefoil.client.http.Transport;
import io.trefoil.processes.cluster.ClusterObserver;
import io.trefoil.processes.cluster.Retrying;
import io.trefoil.processes.cluster.RunningCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With packaged processes: clients move money while nodes are killed, frozen, added and restarted.
/// Every consistent read and every backup must have the same total.
class TransfersIT {

  private static final int ACCOUNTS = 20;
  private static final int BALANCE = 100;
  private static final long TOTAL = ACCOUNTS * BALANCE;
  private static final int CLIENTS = 6;

  /// Between two requests of a client, because the machine has other work.
  private static final Duration PAUSE = Duration.ofMillis(30);

  @TempDir private Path folder;

  private final List<CompletableFuture<Void>> clients = new ArrayList<>();
  private final AtomicInteger transfers = new AtomicInteger();
  private final AtomicInteger reads = new AtomicInteger();
  private final AtomicInteger backups = new AtomicInteger();
  private volatile boolean isStopped;
  private RunningCluster cluster;
  private ClusterObserver observer;
  private String endpoints;
  private Trefoil store;

  @BeforeEach
  void start() throws IOException {
    cluster =
        RunningCluster.start(
            3,
            folder,
            "trefoil.cluster.partitions=32",
            "trefoil.eviction-delay=1h",
            "trefoil.idempotency-time=" + WaitLimit.MAX_WAIT.toSeconds() + "s");
    observer = new ClusterObserver(cluster::endpoints);
    endpoints = cluster.endpoints(1, 2, 3);
    store =
        Trefoil.builder()
            .endpoints(Stream.of(endpoints.split(",")).map(URI::create).toList())
            .bulk()
            .timeout(WaitLimit.MAX_WAIT)
            .retryTimeout(WaitLimit.MAX_WAIT)
            .build();
  }

  @AfterEach
  void stop() {
    isStopped = true;
    if (cluster != null) {
      store.close();
      cluster.close();
    }
  }

  @Test
  void theTotalNeverChanges() throws IOException {
    done(write(IntStream.range(0, ACCOUNTS).mapToObj(account -> add(account, BALANCE))));
    IntStream.range(0, CLIENTS).forEach(_ -> repeat(this::transfer));
    repeat(this::audit);
    repeat(this::backUp);
    awaitProgress();

    final Path duringTheKill = backup(backups.get());
    cluster.kill(1);
    awaitProgress();
    restart(1);

    cluster.signal(2, "STOP");
    awaitProgress();
    cluster.signal(2, "CONT");

    observer.awaitReady(cluster.join(), true);
    awaitProgress();

    for (int node = 1; node <= 4; node++) {
      cluster.stop(node);
      restart(node);
    }
    isStopped = true;
    clients.forEach(CompletableFuture::join);
    audit();

    assertEquals(0, Retrying.run(new TestConsole(), "delete", "--all", "-e", endpoints));
    run("restore", duringTheKill);
    assertEquals(balancesIn(duringTheKill), balances());
    System.out.printf("%s transfers, %s reads, %s backups%n", transfers, reads, backups);
  }

  private void restart(int node) throws IOException {
    cluster.restart(node);
    observer.awaitReady(node, true);
    awaitProgress();
  }

  private void transfer() {
    var random = ThreadLocalRandom.current();
    int amount = random.nextInt(1, BALANCE / 2);
    Answer answer =
        write(
            Stream.of(
                add(random.nextInt(ACCOUNTS), -amount), add(random.nextInt(ACCOUNTS), amount)));
    switch (answer) {
      case Answer.Done _ -> transfers.incrementAndGet();
      case Answer.Failed(var problem) -> assertEquals(412, problem.status(), problem::message);
    }
  }

  private void audit() {
    assertTotal(balances());
    reads.incrementAndGet();
  }

  private void backUp() {
    Path backup = backup(backups.get());
    run("backup", backup);
    assertTotal(balancesIn(backup));
    backups.incrementAndGet();
  }

  private static void assertTotal(Map<String, Long> balances) {
    assertEquals(
        TOTAL, balances.values().stream().mapToLong(Long::longValue).sum(), balances::toString);
    assertTrue(Collections.min(balances.values()) >= 0, balances::toString);
  }

  private Map<String, Long> balances() {
    Stream<String> gets =
        IntStream.range(0, ACCOUNTS)
            .mapToObj("{\"method\":\"GET\",\"key\":\"account/%d\"}"::formatted);
    JsonNode outcomes =
        done(store.unwrap(Transport.class).send(transaction(gets).repeated(HttpCall.Repeat.READ)))
            .path("outcomes");
    return IntStream.range(0, ACCOUNTS)
        .boxed()
        .collect(Collectors.toMap(i -> "account/" + i, i -> number(Json.value(outcomes.get(i)))));
  }

  private static Map<String, Long> balancesIn(Path path) {
    Map<String, Long> balances = new TreeMap<>();
    try (BackupTarget target = BackupTarget.of(path.toString(), Duration.ZERO)) {
      ForeignBackup.lastIn(target)
          .forEach(saved -> balances.put(saved.key().text(), number(saved.value())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return balances;
  }

  private static long number(byte[] value) {
    return Long.parseLong(new String(value, StandardCharsets.US_ASCII));
  }

  private static String add(int account, int amount) {
    return "{\"method\":\"POST\",\"key\":\"account/%d\",\"add\":%d,\"min\":0}"
        .formatted(account, amount);
  }

  private Answer write(Stream<String> operations) {
    return store
        .unwrap(Transport.class)
        .send(transaction(operations).with(HttpCall.IDEMPOTENCY_KEY, UUID.randomUUID().toString()));
  }

  private static HttpCall transaction(Stream<String> operations) {
    return HttpCall.post(
        "/v1/kv:transaction",
        operations.collect(Collectors.joining(",", "{\"operations\":[", "]}")));
  }

  private static JsonNode done(Answer answer) {
    return assertInstanceOf(Answer.Done.class, answer, answer::toString).json();
  }

  private Path backup(int number) {
    return folder.resolve("backup-" + number);
  }

  private void run(String command, Path backup) {
    var console = new TestConsole();
    assertEquals(
        0, console.run(command, backup.toString(), Retrying.OPTION, "-e", endpoints), console::err);
    System.out.print(console.err());
  }

  private void repeat(Runnable step) {
    Runnable loop =
        () -> {
          while (!isStopped) {
            step.run();
            LockSupport.parkNanos(PAUSE.toNanos());
          }
        };
    clients.add(CompletableFuture.runAsync(loop, Thread::startVirtualThread));
  }

  /// Waits for transfers, and for a read and a backup that have begun after this call. Throws if a
  /// client has failed.
  private void awaitProgress() {
    var goals =
        Map.of(transfers, transfers.get() + 30, reads, reads.get() + 2, backups, backups.get() + 2);
    Awaitility.await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(
            () -> {
              clients.forEach(client -> client.getNow(null));
              return goals.entrySet().stream()
                  .allMatch(goal -> goal.getKey().get() >= goal.getValue());
            });
  }
}
