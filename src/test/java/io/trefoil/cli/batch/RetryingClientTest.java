package io.trefoil.cli.batch;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.WaitLimit;
import io.trefoil.cli.client.HttpCall;
import io.trefoil.cli.client.StoreClient;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetryingClientTest {

  private static final HttpCall READ = HttpCall.get("/v1/kv/a");

  /// On a busy machine the first attempt may use up the patience. Then the test begins again.
  @Test
  void aDeadEndpointCostsItsPatienceOnlyOnce() {
    URI dead = URI.create("http://127.0.0.1:1");
    RetryPolicy patience = RetryPolicy.of(Duration.ofMillis(500), Duration.ZERO);
    try (StoreClient client = new StoreClient(List.of(dead), WaitLimit.LONGEST)) {
      await()
          .until(
              () -> {
                var retrying = new RetryingClient(client, patience);
                boolean isRepeated = retrying.send(READ, 0).repetitions() > 0;
                assertEquals(0, retrying.send(READ, 0).repetitions());
                return isRepeated;
              });
    }
  }
}
