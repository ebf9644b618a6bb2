package io.trefoil.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.trefoil.WaitLimit;
import io.trefoil.api.ApiTest;
import io.trefoil.api.access.ClientProtocol.Action;
import io.trefoil.resp.RawResp;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Rights and limits are the same over HTTP and the Redis protocol. [IdentityProviderTest],
/// [TlsTest] and [GreedyClientIT] have the cases that need other settings.
@QuarkusTest
@TestProfile(TokensTest.WithTokens.class)
class BothProtocolsTest extends ApiTest {

  @ParameterizedTest
  @CsvSource({
    "reader,   READ,   k,           served",
    "reader,   LIST,   k,           served",
    "reader,   WRITE,  k,           403 The token 'reader' does not have the role writer of 'k'.",
    "reader,   ADD,    k,           403",
    "reader,   EXPIRE, k,           403",
    "reader,   DELETE, k,           403",
    "writer,   READ,   k,           served",
    "writer,   ADD,    k,           served",
    "operator, WRITE,  k,           served",
    "shop,     WRITE,  orders/1,    served",
    "shop,     DELETE, orders/1,    served",
    "shop,     WRITE,  orders,      403",
    "shop,     WRITE,  products/1,  403",
    "shop,     READ,   products/1,  served",
    "shop,     READ,   customers/1, 403",
    "shop,     LIST,   orders/,     served",
    "shop,     LIST,   customers/,  403",
    "unknown,  READ,   k,           401 The token is not valid: it is not in this node's file",
    ",         WRITE,  k,           401",
    ",         LIST,   k,           401"
  })
  void eachRoleDoesWhatItIsFor(String token, Action action, String key, String answer)
      throws IOException {
    ClientProtocol.assertBoth(answer, token, action, key);
    assertTrue(answer.equals("served") || node.requests().isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"HTTP, PUT /v1/kv/k", "RESP, RESP SET"})
  void refusalsAreLoggedAndCounted(ClientProtocol protocol, String action) {
    String refusals = "trefoil_refusals_total{reason=\"forbidden\"}";
    double before = metric(refusals);
    try (var log = new LoggedAccess()) {
      await(
          () ->
              protocol.ask("shop", Action.WRITE, "k").startsWith("403")
                  && log.has("Refused: " + action + " by .*: The token 'shop' .*"));
    }
    assertTrue(metric(refusals) > before);
  }

  /// The batch takes what its client may do in ten seconds.
  @ParameterizedTest
  @EnumSource
  void aClientThatAsksTooFastIsRefusedAndOthersAreNot(ClientProtocol protocol) throws IOException {
    String reads =
        String.join(",", Collections.nCopies(1_000, "{\"method\":\"GET\",\"key\":\"k\"}"));
    await(
        () -> {
          TokensTest.as("greedy").body("{\"operations\":[" + reads + "]}").post("/v1/kv:batch");
          return protocol.ask("greedy", Action.READ, "k").matches("429 .*operations-per-second.*");
        });
    assertEquals("served", protocol.ask("reader", Action.READ, "k"));
  }

  @Test
  void aChangedFileCountsOnOpenConnections() throws IOException {
    try (var demoted = new RawResp(ClientProtocol.respPort());
        var revoked = new RawResp(ClientProtocol.respPort());
        var anyone = new RawResp(ClientProtocol.respPort())) {
      demoted.expect("AUTH writer; SET k 1", "+OK; +OK");
      revoked.expect("AUTH operator; MULTI; SET k 2", "+OK; +OK; +QUEUED");
      Files.writeString(
          TokensTest.FILE, TokensTest.line("writer", "reader") + "anyone reader:public/ -\n");
      await(() -> ClientProtocol.HTTP.ask("operator", Action.READ, "k").startsWith("401"));

      revoked.expect("EXEC; GET k", "-NOAUTH *; -NOAUTH *");
      demoted.expect("SET k 3; GET k", "-NOPERM *; 1");
      anyone.expect("GET public/k; GET k", "nil; -NOAUTH *");
      ClientProtocol.assertBoth("403", "writer", Action.WRITE, "k");
    } finally {
      Files.writeString(TokensTest.FILE, TokensTest.LINES);
      await(() -> ClientProtocol.HTTP.ask("operator", Action.READ, "k").equals("served"));
    }
  }

  @Test
  void infoGivesAllSectionsOrThoseThatAreNamed() throws IOException {
    try (var client = new RawResp(ClientProtocol.respPort())) {
      client.expect("AUTH reader; INFO", "+OK; # Server\r\nredis_version:7*loading:0\r\n*");
      client.expect("INFO cluster", "# Cluster\r\ncluster_enabled:0\r\n");
    }
  }

  private static double metric(String name) {
    return RestAssured.get(TokensTest.healthPort() + "/q/metrics")
        .asString()
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .sum();
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(WaitLimit.MAX_WAIT).until(condition);
  }
}
