package io.trefoil.api.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.api.http.TimeToLive;
import io.trefoil.cli.client.TimeLeft;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/// A Redis client can set any expiry up to [Long#MAX_VALUE].
class FarExpiryTest {

  private static final String LAST = "9999-12-31T23:59:59.999Z";

  @Test
  void aYearHasFourDigits() {
    assertEquals(LAST, ValueJson.putExpiry(new JsonObject(), Long.MAX_VALUE).getString("expires"));
  }

  @Test
  void aTimeThatOtherNodesCannotDecodeIsRefused() {
    String text = (HybridTimestamp.LAST_MILLIS / 60_000 + 1) + "m";
    assertThrows(ProblemException.class, () -> TimeToLive.parseMillis("timeLeft", text));
  }

  @Test
  void theLastExpiryCanBeCopied() {
    String left = TimeLeft.until(Instant.parse(LAST).toEpochMilli());
    Instant end = Instant.now().plusMillis(TimeToLive.parseMillis("timeLeft", left));
    assertTrue(end.isAfter(Instant.parse("9999-12-30T00:00:00Z")));
  }
}
