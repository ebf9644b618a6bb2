package io.trefoil.processes.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/// Redis clients set expiries far beyond the longest time to live of HTTP.
record LongExpirySteps(RespCluster cluster) {

  private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999Z");

  void restore(Path folder) throws IOException {
    long inTwoYears = System.currentTimeMillis() + Duration.ofDays(730).toMillis();
    List<Long> ends = List.of(inTwoYears, 10 * inTwoYears, 1_000 * inTwoYears, Long.MAX_VALUE);
    String arguments =
        "'%s' --endpoint %s --token-file '%s'"
            .formatted(
                Files.createTempDirectory(folder, "try").resolve("backup"),
                cluster.nodes().endpoints(1),
                Files.writeString(folder.resolve("token"), RespCluster.OPERATOR));
    try (Jedis jedis = cluster.jedis(1, RespCluster.OPERATOR)) {
      ends.forEach(end -> jedis.set("until-" + end, "value", SetParams.setParams().pxAt(end)));
      try (var http = cluster.http()) {
        assertEquals(
            LAST, http.get("until-" + Long.MAX_VALUE).orElseThrow().expires().orElseThrow());
      }
      cluster.nodes().type("backup " + arguments);
      jedis.flushAll();
      cluster.nodes().type("restore " + arguments);
      for (long end : ends) {
        double error = Duration.ofDays(2).toMillis();
        assertEquals(Math.min(end, LAST.toEpochMilli()), jedis.pexpireTime("until-" + end), error);
      }
    }
  }
}
