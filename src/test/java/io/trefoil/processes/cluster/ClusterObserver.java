package io.trefoil.processes.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.client.http.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.awaitility.Awaitility;

/// Reads the state of a cluster from its nodes, and waits for a state.
public final class ClusterObserver {

  private static final Duration SOON = WaitLimit.MAX_WAIT;
  private static final Duration ANSWER = Duration.ofSeconds(90);

  private static final String READY = "/q/health/ready";

  private final IntFunction<String> endpoint;

  /// @param endpoint the address of the node with a number
  public ClusterObserver(IntFunction<String> endpoint) {
    this.endpoint = endpoint;
  }

  /// The cluster as a node sees it. Waits until the node answers.
  public JsonNode view(int node) {
    return json("cluster", node);
  }

  /// The ring as a node sees it. Waits until the node answers.
  public JsonNode ring(int node) {
    return json("ring", node);
  }

  /// One member as a node sees it; empty if the node does not know it.
  public Optional<JsonNode> member(int node, String name) {
    return view(node)
        .path("members")
        .valueStream()
        .filter(member -> member.path("name").asText().equals(name))
        .filter(member -> !member.path("status").isNull())
        .findFirst();
  }

  /// Waits until each of these nodes reports that the cluster is stable and consists of exactly
  /// these nodes, and until all have the same map.
  public void awaitStable(List<Integer> nodes) {
    Awaitility.await()
        .alias("nodes " + nodes + " agree that they are the cluster, and that it is stable")
        .atMost(SOON)
        .pollInterval(Duration.ofMillis(500))
        .until(() -> agreed(nodes));
  }

  /// Waits until a node is ready, or not ready.
  public void awaitReady(int node, boolean ready) {
    Awaitility.await()
        .alias("node " + node + (ready ? " is ready" : " is not ready"))
        .atMost(SOON)
        .until(() -> status(node, "GET", READY) == (ready ? 200 : 503));
  }

  /// The data of a node's readiness check; empty if the node does not answer.
  public Optional<JsonNode> readiness(int node) {
    URI uri = URI.create(Endpoint.parse(endpoint.apply(node)) + READY);
    HttpRequest request = HttpRequest.newBuilder(uri).timeout(ANSWER).build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      String body = client.send(request, BodyHandlers.ofString()).body();
      return new ObjectMapper()
          .readTree(body)
          .path("checks")
          .valueStream()
          .map(check -> check.path("data"))
          .filter(data -> data.has("reason"))
          .findFirst();
    } catch (IOException _) {
      return Optional.empty();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /// The HTTP status of the answer to a request without a body; 0 for no answer.
  public int status(int node, String method, String path) {
    URI uri = URI.create(Endpoint.parse(endpoint.apply(node)) + path);
    HttpRequest request =
        HttpRequest.newBuilder(uri).timeout(ANSWER).method(method, BodyPublishers.noBody()).build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(request, BodyHandlers.discarding()).statusCode();
    } catch (IOException _) {
      return 0;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private boolean agreed(List<Integer> nodes) {
    TreeSet<Long> epochs = new TreeSet<>();
    for (int node : nodes) {
      JsonNode view = view(node);
      if (!view.path("stable").asBoolean() || !active(view).equals(names(nodes))) {
        return false;
      }
      epochs.add(view.path("epoch").asLong());
    }
    return epochs.size() == 1;
  }

  private static TreeSet<String> active(JsonNode view) {
    TreeSet<String> names = new TreeSet<>();
    view.path("members")
        .valueStream()
        .filter(member -> member.path("status").asText().equals("active"))
        .forEach(member -> names.add(member.path("name").asText()));
    return names;
  }

  private static TreeSet<String> names(List<Integer> nodes) {
    return new TreeSet<>(nodes.stream().map(node -> "node-" + node).toList());
  }

  private JsonNode json(String command, int node) {
    TestConsole captured = new TestConsole();
    String timeout = "--timeout=" + ANSWER.toSeconds();
    int code = Retrying.run(captured, command, "--json", timeout, "-e", endpoint.apply(node));
    assertEquals(0, code, () -> "node " + node + ": " + captured.out() + captured.err());
    try {
      return new ObjectMapper().readTree(captured.out());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
