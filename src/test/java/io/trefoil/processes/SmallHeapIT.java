package io.trefoil.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.processes.cluster.RunningCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node with the default heap, whose clients read more than that at once.
@Timeout(900)
class SmallHeapIT {

  private static final int SMALL = 600;
  private static final int LARGE = 100;
  private static final int CLIENTS = 12;

  /// Stands for the status of an answer that the node did not send to its end.
  private static final int CUT_OFF = 0;

  /// While it has no memory, the node may refuse reads, and give up answers that are read slowly.
  private static final Set<Integer> STATUSES = Set.of(200, 429, CUT_OFF);

  @TempDir private Path folder;

  /// The values are small at first, so a reader could think that the next ones are, too.
  @Test
  void largeValuesBehindSmallOnesEndNoNode() throws Exception {
    try (RunningCluster cluster = RunningCluster.start(1, folder);
        HttpClient http = HttpClient.newHttpClient();
        ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      URI keys = URI.create(cluster.endpoints(1) + "/v1/kv");
      fill(http, keys);
      HttpRequest list =
          HttpRequest.newBuilder(URI.create(keys + "?values=true"))
              .header(WaitLimit.HEADER, WaitLimit.DEADLINE)
              .build();
      HttpRequest batch =
          HttpRequest.newBuilder(URI.create(keys + ":batch"))
              .header("Content-Type", "application/json")
              .header(WaitLimit.HEADER, WaitLimit.DEADLINE)
              .POST(BodyPublishers.ofString(reads()))
              .build();
      Callable<List<Integer>> reader = () -> List.of(read(http, list), read(http, batch));
      for (Future<List<Integer>> read : clients.invokeAll(Collections.nCopies(CLIENTS, reader))) {
        assertTrue(STATUSES.containsAll(read.get()), () -> "answers: " + read.resultNow());
      }
      // An answer is also cut off if the node ends. Then this request throws.
      Awaitility.await().until(() -> read(http, batch) == 200);
      assertTrue(cluster.process(1).isAlive());
    }
  }

  private static void fill(HttpClient http, URI keys) throws IOException, InterruptedException {
    String small = operations("{\"method\":\"PUT\",\"key\":\"a%03d\",\"value\":\"small\"}", SMALL);
    HttpRequest first =
        HttpRequest.newBuilder(URI.create(keys + ":batch"))
            .header("Content-Type", "application/json")
            .header(WaitLimit.HEADER, WaitLimit.DEADLINE)
            .POST(BodyPublishers.ofString("{\"operations\":[" + small + "]}"))
            .build();
    assertEquals(200, read(http, first));
    for (int i = 0; i < LARGE; i++) {
      HttpRequest put =
          HttpRequest.newBuilder(URI.create(keys + "/b" + i))
              .header(WaitLimit.HEADER, WaitLimit.DEADLINE)
              .PUT(BodyPublishers.ofByteArray(new byte[1 << 20]))
              .build();
      assertEquals(204, read(http, put));
    }
  }

  private static String reads() {
    String small = operations("{\"method\":\"GET\",\"key\":\"a%03d\"}", SMALL);
    String large = operations("{\"method\":\"GET\",\"key\":\"b%d\"}", LARGE);
    return "{\"operations\":[" + small + "," + large + "]}";
  }

  private static String operations(String form, int count) {
    return IntStream.range(0, count).mapToObj(form::formatted).collect(Collectors.joining(","));
  }

  /// Reads an answer to its end, and keeps nothing of it.
  private static int read(HttpClient http, HttpRequest request)
      throws IOException, InterruptedException {
    HttpResponse<InputStream> response = http.send(request, BodyHandlers.ofInputStream());
    try (InputStream body = response.body()) {
      while (body.skip(1 << 20) > 0) {
        // The next part.
      }
    } catch (IOException _) {
      return CUT_OFF;
    }
    return response.statusCode();
  }
}
