package io.trefoil.processes.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.WaitLimit;
import io.trefoil.client.Trefoil;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.Transport;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Thirty clients that add 1 to one key without a pause. They have no Idempotency-Key, and no
/// request may fail, unless its own node stood still and did not begin it.
public final class AddingClients implements AutoCloseable {

  private static final int CLIENTS = 30;

  private final Trefoil store;
  private final Queue<Long> sums = new ConcurrentLinkedQueue<>();
  private final List<CompletableFuture<Void>> clients = new ArrayList<>();
  private volatile boolean isStopped;

  /// Starts the clients.
  ///
  /// @param endpoints separated by commas; each client stays with one of them
  public AddingClients(String endpoints, String key) {
    List<URI> nodes = List.of(endpoints.split(",")).stream().map(URI::create).toList();
    store =
        Trefoil.builder()
            .endpoints(nodes)
            .timeout(WaitLimit.MAX_WAIT)
            .header(WaitLimit.HEADER, WaitLimit.DEADLINE)
            .build();
    HttpCall call = HttpCall.post("/v1/kv/" + key + "?add=1", "").with("Trefoil-TTL", "1d");
    for (int i = 0; i < CLIENTS; i++) {
      URI node = nodes.get(i % nodes.size());
      clients.add(CompletableFuture.runAsync(() -> add(node, call), Thread::startVirtualThread));
    }
  }

  private void add(URI node, HttpCall call) {
    while (!isStopped) {
      switch (store.unwrap(Transport.class).send(node, call)) {
        case Answer.Done done ->
            sums.add(Long.valueOf(new String(done.body(), StandardCharsets.US_ASCII)));
        case Answer.Failed(var problem) ->
            assertEquals("not-ready", problem.name(), problem.message());
      }
    }
  }

  /// Waits for 300 more additions, or until a client has failed.
  public void awaitProgress() {
    int goal = sums.size() + 300;
    await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(() -> sums.size() >= goal || clients.stream().anyMatch(CompletableFuture::isDone));
  }

  /// Stops the clients, and returns all their sums, sorted. Throws if one of them has failed.
  public List<Long> stop() {
    isStopped = true;
    clients.forEach(CompletableFuture::join);
    return sums.stream().sorted().toList();
  }

  @Override
  public void close() {
    isStopped = true;
    store.close();
  }
}
