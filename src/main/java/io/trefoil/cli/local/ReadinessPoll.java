package io.trefoil.cli.local;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/// Checks whether nodes are ready, by their HTTP health check.
final class ReadinessPoll implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final int OK = 200;

  private final HttpClient http =
      HttpClient.newBuilder().version(Version.HTTP_1_1).connectTimeout(TIMEOUT).build();

  /// Whether a node is ready now. A node that does not answer is not ready.
  boolean isReady(LocalNode node) {
    return isUp(node, "ready");
  }

  /// Whether a node has opened its data and its sockets.
  boolean hasStarted(LocalNode node) {
    return isUp(node, "started");
  }

  private boolean isUp(LocalNode node, String check) {
    URI uri = URI.create("http://" + LocalPlan.HOST + ":" + node.httpPort() + "/q/health/" + check);
    HttpRequest request = HttpRequest.newBuilder(uri).timeout(TIMEOUT).build();
    try {
      HttpResponse<Void> response = http.send(request, BodyHandlers.discarding());
      return response.statusCode() == OK;
    } catch (IOException _) {
      return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
