package io.trefoil.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.InvalidProtocolBufferException;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import io.trefoil.WaitLimit;
import io.trefoil.processes.cluster.SingleNode;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The spans that a packaged node sends to an OpenTelemetry collector.
@Timeout(900)
class TracingIT {

  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
  private static final String CALLER = "00f067aa0ba902b7";

  /// Before each message of gRPC: whether it is compressed, and its length.
  private static final int GRPC_HEADER_BYTES = 5;

  @TempDir private Path folder;

  private final Queue<Span> spans = new ConcurrentLinkedQueue<>();

  @ParameterizedTest
  @CsvSource({"grpc, false", "http/protobuf, false", "grpc, true"})
  void aRequestIsOneTraceFromItsCallerToTheProposer(String protocol, boolean isBatch)
      throws Exception {
    Vertx vertx = Vertx.vertx();
    try (SingleNode node =
        new SingleNode(
            folder,
            "-Dtrefoil.storage.engine=memory",
            "-Dtrefoil.tracing.endpoint=http://127.0.0.1:" + startCollector(vertx),
            "-Dquarkus.otel.exporter.otlp.protocol=" + protocol,
            "-Dquarkus.otel.bsp.schedule.delay=100ms")) {
      node.awaitReady();
      put("http://" + node.endpoint(), isBatch);
      Awaitility.await().atMost(WaitLimit.MAX_WAIT).until(() -> ofCaller().size() == 3);
    } finally {
      vertx.close();
    }

    Span server = child(CALLER);
    assertEquals(Span.SpanKind.SPAN_KIND_SERVER, server.getKind());
    Span operation = child(hex(server.getSpanId().toByteArray()));
    assertEquals("trefoil write", operation.getName());
    Span question = child(hex(operation.getSpanId().toByteArray()));
    assertEquals("replica submit", question.getName());
    assertTrue(spans.stream().noneMatch(span -> span.getName().contains("/q/")), spans::toString);
  }

  private static void put(String base, boolean isBatch) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      var health = HttpRequest.newBuilder(URI.create(base + "/q/health/ready")).build();
      assertEquals(200, client.send(health, BodyHandlers.discarding()).statusCode());
      String batch =
          "{\"operations\": [{\"method\": \"PUT\", \"key\": \"apple\", \"value\": \"red\"}]}";
      var put =
          HttpRequest.newBuilder(URI.create(base + (isBatch ? "/v1/kv:unordered" : "/v1/kv/apple")))
              .method(
                  isBatch ? "POST" : "PUT",
                  HttpRequest.BodyPublishers.ofString(isBatch ? batch : "red"))
              .header(WaitLimit.HEADER, WaitLimit.DEADLINE)
              .header("traceparent", "00-" + TRACE + "-" + CALLER + "-01")
              .build();
      assertEquals(isBatch ? 200 : 204, client.send(put, BodyHandlers.discarding()).statusCode());
    }
  }

  /// Returns its port.
  private int startCollector(Vertx vertx) {
    return vertx
        .createHttpServer()
        .requestHandler(request -> request.body().onSuccess(body -> collect(request, body)))
        .listen(0, "127.0.0.1")
        .toCompletionStage()
        .toCompletableFuture()
        .join()
        .actualPort();
  }

  private void collect(HttpServerRequest request, Buffer body) {
    if (request.path().equals("/v1/traces")) {
      keep(body.getBytes());
      request.response().end();
    } else {
      keep(body.getBytes(GRPC_HEADER_BYTES, body.length()));
      request
          .response()
          .putHeader("Content-Type", "application/grpc")
          .putTrailer("grpc-status", "0")
          .end(Buffer.buffer(new byte[GRPC_HEADER_BYTES]));
    }
  }

  private void keep(byte[] message) {
    try {
      ExportTraceServiceRequest.parseFrom(message).getResourceSpansList().stream()
          .flatMap(resource -> resource.getScopeSpansList().stream())
          .forEach(scope -> spans.addAll(scope.getSpansList()));
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  private List<Span> ofCaller() {
    return spans.stream().filter(s -> hex(s.getTraceId().toByteArray()).equals(TRACE)).toList();
  }

  private Span child(String parent) {
    return ofCaller().stream()
        .filter(span -> hex(span.getParentSpanId().toByteArray()).equals(parent))
        .findAny()
        .orElseThrow(() -> new AssertionError("no child of " + parent + " in " + spans));
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }
}
