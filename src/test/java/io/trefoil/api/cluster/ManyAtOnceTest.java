package io.trefoil.api.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.trefoil.WaitLimit;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.api.RawHttp;
import io.trefoil.api.events.EventsResource;
import io.trefoil.service.KeyService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// One client may only have half of what a node does at the same time.
@QuarkusTest
@TestProfile(FakeNode.class)
class ManyAtOnceTest extends ApiTest {

  private final List<RawHttp> connections = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    for (RawHttp connection : connections) {
      connection.close();
    }
  }

  private RawHttp send(String method, String path, String body) throws IOException {
    RawHttp connection = new RawHttp();
    connections.add(connection);
    connection.send(
        "%s %s HTTP/1.1\r\nHost: test\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(method, path, body.length(), body));
    return connection;
  }

  @Test
  void questionsAboutKeysAreLimited() throws IOException {
    assertLimited("GET", "/v1/cluster/keys/a", "", KeyService.MAX_EXPLAINED / 2);
  }

  @Test
  void previewsAreLimited() throws IOException {
    assertLimited(
        "POST", PreviewResource.ROOT, "{\"leave\":\"b\"}", PreviewResource.MAX_CONCURRENT / 2);
  }

  private void assertLimited(String method, String path, String body, int most) throws IOException {
    node.hang();
    for (int i = 0; i < most; i++) {
      send(method, path, body);
    }
    await().atMost(WaitLimit.MAX_WAIT).until(() -> node.commands().size() == most);

    assertEquals("overloaded", send(method, path, body).receive().problem());

    close();
    node.timeOut(); // A question about a key counts until the node has ended it.
    await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(
            () -> {
              send(method, path, body);
              return node.commands().size() > most;
            });
  }

  @Test
  void readersOfEventsAreLimited() throws IOException {
    for (int i = 0; i < EventsResource.MAX_READERS / 2; i++) {
      assertEquals(200, send("GET", ClusterResource.EVENTS, "").receive().status());
    }

    assertEquals("overloaded", send("GET", ClusterResource.EVENTS, "").receive().problem());

    close();
    await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(() -> send("GET", ClusterResource.EVENTS, "").receive().status() == 200);
  }
}
