package io.trefoil.cli.keys;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.restassured.path.json.JsonPath;
import io.trefoil.api.RealNode;
import io.trefoil.cli.TestConsole;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@TestProfile(RealNode.class)
class TransactionCommandTest {
  private TestConsole console;

  @BeforeEach
  void theNodeIsReady() {
    await().until(() -> RealNode.request().get("/q/health/ready").statusCode() == 200);
  }

  @Test
  void aNamedTransactionHappensOnce() {
    String lines = "{'method':'POST','key':'cli-tx/a','add':5}\n{'method':'GET','key':'cli-tx/b'}";
    for (int i = 0; i < 2; i++) {
      assertEquals(0, run("transaction --idempotency-key once", lines), console.err());
      assertEquals("done cli-tx/a: 5\nabsent cli-tx/b\n", console.out());
    }
  }

  @Test
  void aFailedConditionIsNamed() {
    assertEquals(1, run("transaction - --json", "{'method':'GET','key':'cli-tx/c','ifMatch':'*'}"));
    assertEquals("cli-tx/c", JsonPath.from(console.out()).getString("failed[0].key"));
  }

  @Test
  void wrongInputWritesNothing() {
    String put = "{'method':'PUT','key':'cli-tx/d','value':'1'}\n";
    for (String wrong :
        List.of("{", "null", "{'key':'a'}", "{'method':'GET','key':'a','key':'b'}")) {
      assertEquals(2, run("transaction", put + wrong), console.err());
    }
    assertEquals(2, run("transaction", ""));
    assertEquals(2, run("transaction no-such-file", put));
    assertEquals(1, run("get cli-tx/d", ""));
  }

  @Test
  void theBodyOfAnHttpRequestIsTakenToo() {
    assertEquals(
        0,
        run("transaction", "{'operations':[{'method':'POST','key':'cli-tx/f','add':7}]}"),
        console.err());
    assertEquals("done cli-tx/f: 7\n", console.out());
  }

  @Test
  void anAdditionStaysInItsBounds() {
    assertEquals(1, run("add cli-tx/e -3 --min -2", ""));
    assertEquals(1, run("add cli-tx/e 3 --max 2", ""));
    assertEquals(0, run("add cli-tx/e 2 --min -2 --max 2", ""));
    assertEquals("2\n", console.out());
  }

  private int run(String command, String input) {
    console = new TestConsole(input.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    return console.run((command + " -e localhost:" + RestAssured.port).split(" "));
  }
}
