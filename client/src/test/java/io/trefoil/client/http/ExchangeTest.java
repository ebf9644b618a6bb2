package io.trefoil.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trefoil.client.NotDoneException;
import io.trefoil.client.StandIn;
import io.trefoil.client.StandIn.Reply;
import io.trefoil.client.StandIns;
import io.trefoil.client.Trefoil;
import io.trefoil.client.UnknownOutcomeException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests on connections that were used before. */
class ExchangeTest extends StandIns {
  @ParameterizedTest
  @ValueSource(ints = {0, 4})
  void anotherThreadFinishesAnAnswerThatStallsInItsBody(int lengthOrChunks) {
    StandIn node =
        node(
            Reply.done(""),
            exchange -> {
              exchange.sendResponseHeaders(200, lengthOrChunks);
              for (byte each : "slow".getBytes(StandardCharsets.UTF_8)) {
                exchange.getResponseBody().write(each);
                exchange.getResponseBody().flush();
                Thread.sleep(120);
              }
              exchange.close();
            },
            Reply.done("next"));
    Trefoil store = client(node);
    store.get("k");

    assertEquals("slow", store.get("k").orElseThrow().text());
    assertEquals("next", store.get("k").orElseThrow().text());
  }

  @Test
  void aWriteToANodeThatHasGoneMeanwhileIsNotDone() throws InterruptedException {
    StandIn node = node(Reply.done(""));
    Trefoil store = withoutRetries(node);
    store.get("k");
    node.close();
    Thread.sleep(50);

    assertThrows(NotDoneException.class, () -> store.put("k", "v"));
  }

  @Test
  void onlyAReadIsSentAgainWhenItsConnectionBreaks() {
    StandIn node = node(Reply.done(""), Reply.BROKEN, Reply.done("again"), Reply.BROKEN);
    Trefoil store = withoutRetries(node);
    store.get("k");

    assertEquals("again", store.get("k").orElseThrow().text());
    assertThrows(UnknownOutcomeException.class, () -> store.put("k", "v"));
    assertEquals(4, node.seen.size());
  }
}
