package io.trefoil.resp.server;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Metrics;
import io.trefoil.WaitLimit;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.resp.RawResp;
import io.trefoil.resp.SessionServices;
import io.trefoil.runtime.GatedFacade;
import io.trefoil.runtime.observe.ClientConnections;
import io.trefoil.service.Budget;
import io.trefoil.service.ClientMemory;
import io.trefoil.service.TestServices;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.net.NetServerOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;

/// The real port and services in front of a fake node. After each test, all memory must be back.
abstract class TestPort {

  static final int MIB = 1 << 20;
  static final String LARGE = "x".repeat(MIB);
  static final String BEHIND = "-NOTDONE It waited behind a failed command.";
  static final String CUT_OFF = "Trefoil cut off the pipeline; its first commands may have run. ";
  static final Outcome NOT_DONE = new Outcome.NotDone(new Outcome.Reason.TimedOut());
  static final Outcome UNKNOWN = new Outcome.Unknown(new Outcome.Reason.TimedOut());

  private final List<Meter> meters = Metrics.globalRegistry.getMeters();
  private final List<RawResp> clients = new ArrayList<>();
  final VertxInternal vertx =
      (VertxInternal) Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
  final GatedFacade node = new GatedFacade(vertx);
  SessionServices services;
  RespPort port;

  /// Opens the port, and connects to it.
  ///
  /// @param settings such as `resp.order=per-key`
  RawResp start(String... settings) throws IOException {
    Map<String, String> changed = new HashMap<>(Map.of("trefoil.resp.timeout", WaitLimit.DEADLINE));
    for (String each : settings) {
      changed.put("trefoil." + each.split("=")[0], each.split("=")[1]);
    }
    services = TestServices.of(vertx, node, TestServices.settings(changed));
    port = new RespPort(services, node, new PortCommands(), new ClientConnections(), null);
    port.listen(vertx, new NetServerOptions().setHost("127.0.0.1").setPort(-1));
    return connect();
  }

  RawResp connect() throws IOException {
    clients.add(new RawResp(port.port().orElseThrow()));
    return clients.getLast();
  }

  /// What the node has done, such as `Put a, Get b`.
  String operations() {
    return node.requests().stream()
        .map(Request::operation)
        .map(each -> each.getClass().getSimpleName() + " " + each.key())
        .collect(Collectors.joining(", "));
  }

  /// Returns when the connections have seen all that they were told.
  void settle() {
    vertx.getEventLoopGroup().forEach(loop -> loop.submit(() -> {}).syncUninterruptibly());
  }

  static void await(Callable<Boolean> condition) {
    Awaitility.await()
        .pollInterval(Duration.ofMillis(5))
        .atMost(WaitLimit.MAX_WAIT)
        .until(condition);
  }

  @AfterEach
  void stop() throws IOException {
    try {
      for (RawResp client : clients) {
        client.close();
      }
      ClientMemory memory = services.memory();
      for (Budget budget : List.of(memory.requests(), memory.answers(), memory.unauthenticated())) {
        await(() -> budget.used() == 0);
      }
    } finally {
      vertx.close();
      Metrics.globalRegistry.getMeters().stream()
          .filter(meter -> !meters.contains(meter))
          .forEach(Metrics.globalRegistry::remove);
    }
  }
}
