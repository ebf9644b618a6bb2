package org.acme.tickets;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.post;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.trefoil.testkit.TrefoilCluster;
import io.trefoil.testkit.TrefoilNode;
import io.trefoil.testkit.TrefoilTestResource;
import java.time.Duration;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(TrefoilTestResource.class)
class TicketResourceTest {
  TrefoilCluster cluster;

  @BeforeEach
  void killedNodesAreBack() {
    assertTrue(cluster.nodes().stream().allMatch(TrefoilNode::isAlive));
  }

  @Test
  void countingGoesOnWhenANodeDies() {
    post("/tickets").then().body(is("1"));
    cluster.node(1).kill();
    post("/tickets").then().body(is("2"));
  }

  @Test
  void callsReachTheDisplayWhicheverNodeDies() {
    for (int number = 1; number <= 3; number++) {
      cluster.heal();
      cluster.node(number).kill();
      post("/desks/A/calls").then().body(is(Integer.toString(number)));
      await()
          .atMost(Duration.ofMinutes(5))
          .until(() -> get("/display").asString(), is("Ticket " + number + " to desk A"));
    }
  }

  @Test
  void anAnnouncementEndsWithItsLastLine() {
    given()
        .body("Attention, please.\nDesk A is closed.")
        .post("/announcements")
        .then()
        .statusCode(204);
    assertEquals("Desk A is closed.", cluster.client().get("loudspeaker").orElseThrow().text());
  }

  @Test
  void theNodesRunOutsideOfTheApplication() {
    get(cluster.node(2).endpoint() + "/q/health/live").then().statusCode(200);
    get("/q/health/live").then().statusCode(404);
    assertEquals(
        "tickets", ConfigProvider.getConfig().getValue("quarkus.application.name", String.class));
    assertThrows(ClassNotFoundException.class, () -> Class.forName("io.trefoil.cli.Main"));
  }
}
