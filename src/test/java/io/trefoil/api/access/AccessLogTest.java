package io.trefoil.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.trefoil.WaitLimit;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.api.description.ExampleViews;
import org.junit.jupiter.api.Test;

/// The log of a node without tokens. [TokensTest] has that of one with tokens.
@QuarkusTest
@TestProfile(FakeNode.class)
class AccessLogTest extends ApiTest {

  private static final String ANYONE = "anyone at 127\\.0\\.0\\.1:[0-9]+ ";

  @Test
  void everyAdminCommandHasALineAndSoHasItsOutcome() {
    node.show(ExampleViews.CLUSTER);
    String members = "/v1/cluster/members/";
    try (var log = new LoggedAccess()) {
      String encoded = "%6Eode-b:decommission?timeout=8s";
      request().urlEncodingEnabled(false).post(members + encoded).then().statusCode(202);
      request().post(members + "nobody:recommission").then().statusCode(404);

      assertTrue(log.has(ANYONE + "asks: decommission node-b"));
      assertTrue(log.has(ANYONE + "has asked: decommission node-b. Outcome: done"));
      assertTrue(log.has(ANYONE + "has asked: recommission nobody. Outcome: refused. No member.*"));
    }
  }

  /// There is one such line a second at most.
  @Test
  void aBackupIsSeen() {
    String page = "/v1/snapshots/" + "0".repeat(32);
    try (var log = new LoggedAccess()) {
      await()
          .atMost(WaitLimit.MAX_WAIT)
          .until(
              () -> {
                request().get(page);
                return log.has(ANYONE + "reads: " + page + " .*");
              });
    }
  }
}
