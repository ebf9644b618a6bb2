package io.trefoil.cli.serve;

import io.quarkus.runtime.ImageMode;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.NodeStatus;
import io.trefoil.runtime.host.NodeLauncher;
import io.trefoil.runtime.settings.HttpPort;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.Authenticator;
import io.trefoil.service.Caller;
import io.trefoil.service.KeyService;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.SocketAddress;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/// Sends requests to this node during its slow start, until it answers them promptly
/// (docs/internals/overload.md). They come in through the ports and reach the other nodes like
/// those of clients, so Java loads and compiles the code that clients will need. Their keys are
/// [hidden][HiddenKeys#WARM_UP], and expire after a few seconds. A joining node copies its share
/// first.
@Singleton
final class WarmUp {
  private static final Logger LOG = Logger.getLogger(WarmUp.class);
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration ROUND = Duration.ofSeconds(1);
  private static final int CONNECTIONS = 6;
  private static final int KEYS = 256;
  private static final int TTL_SECONDS = 5;
  private static final String VALUE = "v".repeat(100);

  /// A trace that is not sampled (W3C Trace Context), so that the requests leave no spans.
  private static final String NO_TRACE =
      "traceparent: 00-00000000000000000000000000000001-0000000000000001-00\r\n";

  private enum Kind {
    READ,
    WRITE,
    WRITE_ONCE,
    TRANSACTION
  }

  /// What each connection repeats.
  private static final List<Kind> MIX =
      Stream.of(
              Collections.nCopies(6, Kind.WRITE),
              Collections.nCopies(8, Kind.READ),
              List.of(Kind.WRITE_ONCE, Kind.TRANSACTION))
          .flatMap(List::stream)
          .toList();

  private interface Client {
    void send(Kind kind) throws IOException;
  }

  private final NodeStatus status;
  private final NodeFacade node;
  private final KeyService keys;
  private final Caller caller;
  private final int respPort;
  private final String token;
  private final boolean needsCertificate;
  private final WarmUpCriterion criterion = new WarmUpCriterion();

  @Inject
  WarmUp(
      NodeStatus status,
      NodeFacade node,
      KeyService keys,
      Authenticator tokens,
      TrefoilSettings settings) {
    this.status = status;
    this.node = node;
    this.keys = keys;
    this.respPort = settings.resp().port().orElse(0);
    this.token = tokens.warmUpToken();
    var origin =
        new Caller.Origin(SocketAddress.inetSocketAddress(0, "localhost"), () -> "warm-up");
    this.caller = tokens.withToken(token, origin).orElseThrow();
    this.needsCertificate = settings.security().clientCertificates() == ClientAuth.REQUIRED;
  }

  /// Marks the node as cold, and warms it up in the background if it has a slow start. Call this
  /// before the node starts.
  void start() {
    status.setWarm(false);
    inBackground(this::run);
  }

  private void run() {
    try {
      while (!status.readiness().canServe() || status.readiness().isCopying()) {
        Thread.sleep(POLL);
      }
      if (isWanted()) {
        IntStream.range(0, CONNECTIONS).forEach(number -> inBackground(() -> connect(number)));
      }
      while (isWanted()) {
        long before = compilerMillis();
        Thread.sleep(ROUND);

        status.setWarm(criterion.endRound(compilerMillis() - before));
      }
      status.setWarm(true);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isWanted() {
    return !status.isWarm() && status.readiness().isStarting();
  }

  /// Every other connection speaks the Redis protocol, if the node does. If a port cannot be used,
  /// everything behind it is still warmed up.
  private void connect(int number) {
    HttpPort http = NodeLauncher.http();
    boolean isResp = number % 2 == 1 && respPort != 0;
    int at = isResp ? respPort : http.port();
    try {
      if (!needsCertificate) {
        try (var port = new OwnPort(http.host(), at, http.hasTls())) {
          if (isResp) {
            port.resp("AUTH", token);
          }
          repeat(isResp ? kind -> sendResp(kind, port) : kind -> sendHttp(kind, port));
        }
      }
    } catch (IOException failure) {
      if (isWanted()) {
        LOG.infof("The warm-up goes on without port %d: %s", at, failure.getMessage());
      }
    }
    for (int i = 0; isWanted(); i++) {
      sendDirectly(i % 2 == 0);
    }
  }

  private void repeat(Client client) throws IOException {
    while (isWanted()) {
      Kind kind = MIX.get(ThreadLocalRandom.current().nextInt(MIX.size()));
      long began = System.nanoTime();
      client.send(kind);
      answered(kind, began);
    }
  }

  private void sendHttp(Kind kind, OwnPort port) throws IOException {
    String headers = "Authorization: Bearer " + token + "\r\n" + NO_TRACE;
    String expiring = headers + "Trefoil-TTL: " + TTL_SECONDS + "s\r\n";
    String lines = headers + "Content-Type: application/x-ndjson\r\n";
    // A busy Java client sends its calls in unordered batches.
    if ((kind == Kind.READ || kind == Kind.WRITE_ONCE)
        && ThreadLocalRandom.current().nextBoolean()) {
      String operation =
          kind == Kind.READ
              ? "{\"method\":\"GET\",\"key\":\"" + key() + "\"}"
              : put(key(), ",\"idempotencyKey\":\"" + UUID.randomUUID() + "\"");
      port.http("POST /v1/kv:unordered", lines, operation);
      return;
    }
    switch (kind) {
      case READ -> port.http("GET /v1/kv/" + key(), headers, "");
      case WRITE -> port.http("PUT /v1/kv/" + key(), expiring, VALUE);
      case WRITE_ONCE ->
          port.http(
              "PUT /v1/kv/" + key(),
              expiring + "Idempotency-Key: " + UUID.randomUUID() + "\r\n",
              VALUE);
      case TRANSACTION ->
          port.http("POST /v1/kv:transaction", lines, put(key(), "") + put(key() + "b", ""));
    }
  }

  /// A line of a batch.
  ///
  /// @param more further fields, each after a comma
  private static String put(String key, String more) {
    return "{\"method\":\"PUT\",\"key\":\"%s\",\"value\":\"v\",\"ttl\":\"%ds\"%s}\n"
        .formatted(key, TTL_SECONDS, more);
  }

  private void sendResp(Kind kind, OwnPort port) throws IOException {
    switch (kind) {
      case READ -> port.resp("GET", key());
      case WRITE, WRITE_ONCE -> port.resp("SET", key(), VALUE, "EX", Integer.toString(TTL_SECONDS));
      case TRANSACTION -> port.resp("DEL", key(), key() + "b");
    }
  }

  private void sendDirectly(boolean isRead) {
    var key = new Key(key());
    var value = Value.of(new byte[VALUE.length()]);
    Request request =
        isRead
            ? Request.of(new Operation.Get(key, Consistency.LINEARIZABLE))
            : Request.of(new Operation.Put(key, value, new Condition.Always()))
                .expiringAfter(TTL_SECONDS * 1_000);
    long began = System.nanoTime();
    keys.execute(caller, request).await().indefinitely();
    answered(isRead ? Kind.READ : Kind.WRITE, began);
  }

  /// A node that cannot serve refuses at once. That says nothing about its speed, and needs no
  /// practice.
  private void answered(Kind kind, long beganNanos) {
    if (status.readiness().canServe()) {
      criterion.answered(kind, System.nanoTime() - beganNanos);
    } else {
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  private String key() {
    return HiddenKeys.WARM_UP + node.id() + "-" + ThreadLocalRandom.current().nextInt(KEYS);
  }

  /// How long Java's compilers have worked since the start; 0 if there are none.
  private static long compilerMillis() {
    var compiler =
        ImageMode.current() == ImageMode.JVM ? ManagementFactory.getCompilationMXBean() : null;
    return compiler == null ? 0 : compiler.getTotalCompilationTime();
  }

  private static void inBackground(Runnable work) {
    Thread.ofPlatform().daemon().name("trefoil-warm-up").start(work);
  }
}
