package io.trefoil.processes.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.cli.FakeStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that the clients find errors in a wrong store, and none in a correct one.
@Tag("slow")
class CheckingClientsTest {

  private static final Duration SOON = WaitLimit.MAX_WAIT;
  private static final int KEYS = 5;
  private static final String KEY = "client 2 key 3";
  private static final String PATH = "/v1/kv/client%202%20key%203";

  private final FakeStore store;
  private final CheckingClients clients;

  CheckingClientsTest() throws IOException {
    store = new FakeStore();
    clients = new CheckingClients("client", KEYS, store.endpoint());
  }

  @AfterEach
  void close() {
    clients.close();
    store.close();
  }

  @Test
  void aCorrectStoreCausesNoErrors() {
    clients.fill();
    assertEquals(CheckingClients.CLIENTS * KEYS, store.values().size());
    assertEquals(CheckingClients.CLIENTS * KEYS, clients.done());
    work(clients);
    assertEquals(List.of(), clients.stop());
    assertEquals(List.of(), clients.readAllThrough(store.endpoint()));
    assertEquals(store.values().size(), clients.values());
  }

  @Test
  void anOldValueIsAnError() {
    clients.fill();
    store.values().put(PATH, "older".getBytes(StandardCharsets.UTF_8));
    assertEquals(
        List.of(KEY + ": read 'older', acknowledged was 'first 3'"),
        messages(clients.readAllThrough(store.endpoint())));
  }

  @Test
  void aLostWriteIsAnError() {
    clients.fill();
    store.values().remove(PATH);
    assertEquals(
        List.of(KEY + ": read '', acknowledged was 'first 3'"),
        messages(clients.readAllThrough(store.endpoint())));
  }

  @Test
  void anErrorListsTheLastRequestsForItsKey() {
    clients.fill();
    store.values().remove(PATH);
    String error = clients.readAllThrough(store.endpoint()).getFirst();
    List<String> attempts = error.lines().skip(1).toList();
    assertEquals(2, attempts.size(), error);
    assertTrue(attempts.getFirst().contains(" PUT first 3: 204"), error);
    assertTrue(attempts.getLast().contains(" GET : not-found"), error);
  }

  @Test
  void aValueOfAKeyThatWasNeverWrittenIsAnError() {
    clients.fill();
    try (CheckingClients unaware = new CheckingClients("client", KEYS, store.endpoint())) {
      work(unaware);
      List<String> errors = messages(unaware.stop());
      assertTrue(
          errors.stream().anyMatch(it -> it.endsWith("', acknowledged was ''")), errors.toString());
    }
  }

  @Test
  void stopReturnsTheErrorsOfReads() {
    clients.fill();
    store.values().replaceAll((_, _) -> "wrong".getBytes(StandardCharsets.UTF_8));
    work(clients);
    List<String> errors = clients.stop();
    assertTrue(
        errors.stream().anyMatch(it -> it.contains("read 'wrong', acknowledged was 'first")),
        errors.toString());
  }

  @Test
  void aRefusedWriteIsAnErrorAndNotRepeated() {
    store.next(FakeStore.Reply.problem(400, "invalid-key", "refused", "No."));
    clients.fill();
    assertEquals(1, clients.stop().size());
    assertEquals(CheckingClients.CLIENTS * KEYS - 1, clients.done());
    assertEquals(CheckingClients.CLIENTS * KEYS, store.requests().size());
  }

  @Test
  void aWriteWithAnUnknownOutcomeIsRepeated() {
    store.next(FakeStore.Reply.none());
    clients.fill();
    assertEquals(List.of(), clients.stop());
    assertEquals(CheckingClients.CLIENTS * KEYS, clients.done());
  }

  private static List<String> messages(List<String> errors) {
    return errors.stream().map(it -> it.lines().findFirst().orElseThrow()).toList();
  }

  private static void work(CheckingClients clients) {
    int goal = clients.done() + 100;
    clients.start();
    Awaitility.await().atMost(SOON).until(() -> clients.done() > goal);
  }
}
