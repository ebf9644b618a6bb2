package io.trefoil.processes.resp;

import io.trefoil.redis.compare.RandomCommands;
import io.trefoil.redis.compare.ReplyComparison;
import io.trefoil.redis.compare.ValkeyServer;
import io.trefoil.redis.compare.WireConnection;
import io.trefoil.redis.compare.WireReply;
import io.trefoil.simulation.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends random pipelines and transactions to Valkey and to a real cluster, and compares the
/// replies. One node is asked in RESP2, and another in RESP3.
class SameRepliesIT {

  @Test
  void randomCommandsGiveTheSameRepliesAsARealServer(@TempDir Path folder) throws IOException {
    try (var valkey = new ValkeyServer();
        var cluster = RespCluster.start(folder)) {
      for (int protocol : List.of(2, 3)) {
        Seeds.some(1)
            .forEach(seed -> cluster.fromEmpty(() -> compare(cluster, valkey, protocol, seed)));
      }
    }
  }

  private static void compare(RespCluster cluster, ValkeyServer valkey, int protocol, long seed)
      throws IOException {
    int port = cluster.nodes().respPort(protocol);
    try (var node = new WireConnection(port, protocol, RespCluster.OPERATOR);
        var comparison =
            new ReplyComparison(valkey, protocol, commands -> withoutStall(node.run(commands)))) {
      comparison.run(new RandomCommands(2 * seed + protocol, true), 2_000);
    }
  }

  /// Lets [RespCluster#fromEmpty] begin again.
  private static List<WireReply> withoutStall(List<WireReply> replies) throws IOException {
    for (WireReply reply : replies) {
      if (reply.text().matches("(TRYAGAIN|UNKNOWN) .*")) {
        throw new IOException(reply.text());
      }
    }
    return replies;
  }
}
