package io.trefoil.processes.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.TestConsole;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.processes.cluster.Retrying;
import io.trefoil.redis.compare.ValkeyServer;
import io.trefoil.redis.compare.WireConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// `trefoil load` from a real Valkey.
record ImportSteps(RespCluster cluster, ValkeyServer valkey) {

  void run(Path folder) throws IOException {
    String token =
        "--token-file=" + Files.writeString(folder.resolve("token"), RespCluster.OPERATOR);
    String node = "--endpoint=" + cluster.nodes().endpoints(1);
    var console = new TestConsole();
    try (var source = valkey.connect(2);
        var target = new WireConnection(cluster.nodes().respPort(2), 2, RespCluster.OPERATOR)) {
      source.run(
          commands(
              "FLUSHALL; SET ÿ ÿ EX 86400; HSET h a 1 b ÿ; RPUSH l b a b; SADD s b a; XADD stream * a 1;"
                  + " SETRANGE large 2000000 a; HSET f a 1; HEXPIRE f 9999 FIELDS 1 a; SET "
                  + "k".repeat(513)
                  + " 1; SELECT 5; ZADD z 0.1 a -inf b; PEXPIREAT z "
                  + Long.MAX_VALUE));
      source.run(IntStream.range(0, 1_200).mapToObj(i -> List.of("SET", "n" + i, "")).toList());

      assertEquals(
          ExitCode.REFUSED.code(),
          console.run("load", valkey.url(), "--verify", node, token, Retrying.OPTION),
          console::err);
      for (String text :
          List.of(
              "1,205 records equal",
              "the type stream",
              "'large' of database 0: its value",
              "fields expire",
              "513 bytes")) {
        assertTrue(console.out().contains(text), console::out);
      }
      var reads =
          commands(
              "SELECT 5; DBSIZE; ZRANGE z 0 -1 WITHSCORES; SELECT 0; GET ÿ; HGETALL h; TTL h; LRANGE l 0 -1; SMEMBERS s");
      assertEquals(source.run(reads), SameRepliesIT.withoutStall(target.run(reads)));
      assertEquals(
          86_400,
          Long.parseLong(
              SameRepliesIT.withoutStall(target.run(commands("TTL ÿ"))).getFirst().text()),
          3_600.0);

      source.run(commands("SELECT 5; DEL n7; REPLICAOF 127.0.0.1 1"));
      try {
        String replica = valkey.url() + "/5";
        SameRepliesIT.withoutStall(target.run(commands("SELECT 5; SET n1 current")));
        assertEquals(ExitCode.USAGE.code(), console.run("load", replica, node, token));
        assertTrue(console.err().contains("has no connection to its master"), console::err);
        assertEquals(
            "current",
            SameRepliesIT.withoutStall(target.run(commands("GET n1"))).getFirst().text());
        assertEquals(
            ExitCode.OK.code(),
            console.run("load", replica, "--lossy", "--verify", node, token, Retrying.OPTION),
            console::err);
      } finally {
        source.run(commands("REPLICAOF NO ONE"));
      }
      assertTrue(console.out().contains("1,200 replaced:"), console::out);
      assertTrue(
          console.out().contains("1 keys only in Trefoil:\n  trefoil/resp/5/n7\n"), console::out);

      assertEquals(
          ExitCode.OK.code(),
          console.run("load", valkey.url() + "/5", "--prefix=old:", node, token, Retrying.OPTION),
          console::err);
      assertEquals(
          source.run(commands("SELECT 5; ZRANGE z 0 -1")),
          SameRepliesIT.withoutStall(target.run(commands("SELECT 5; ZRANGE old:z 0 -1"))));
    }
    assertEquals(
        ExitCode.USAGE.code(),
        console.run("load", valkey.url().replace("@", "secret@"), node, token));
    assertTrue(
        console.err().contains("WRONGPASS") && !console.err().contains("secret"), console::err);
  }

  private static List<List<String>> commands(String text) {
    return Stream.of(text.split("; ")).map(each -> List.of(each.split(" "))).toList();
  }
}
