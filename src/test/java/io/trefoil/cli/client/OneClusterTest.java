package io.trefoil.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.cli.FakeStore;
import io.trefoil.cli.TestConsole;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A running command never changes its cluster, not even to one that replaces it.
class OneClusterTest {

  @ParameterizedTest
  @ValueSource(strings = {"await-stable --wait 600", "watch"})
  void aCommandFailsWhenItsClusterIsReplaced(String command) throws Exception {
    var captured = new TestConsole();
    try (var store = new FakeStore()) {
      store.joinCluster("aa");
      for (int i = 0; i < 1_000; i++) {
        store.next(FakeStore.Reply.problem(503, "not-ready", "none", "It starts."));
      }
      String[] arguments = (command + " -e " + store.endpoint()).split(" ");
      var exitCode =
          CompletableFuture.supplyAsync(() -> captured.run(arguments), Thread::startVirtualThread);
      Awaitility.await().atMost(WaitLimit.MAX_WAIT).until(() -> !store.requests().isEmpty());

      store.joinCluster("bb");

      assertEquals(
          2, exitCode.get(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS), captured::err);
      String expected = "is in cluster bb, but this client belongs to cluster aa";
      assertTrue(captured.err().contains(expected), captured.err());
    }
  }
}
