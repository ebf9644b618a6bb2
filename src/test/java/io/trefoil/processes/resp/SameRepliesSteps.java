package io.trefoil.processes.resp;

import io.trefoil.redis.compare.RandomCommands;
import io.trefoil.redis.compare.ReplyComparison;
import io.trefoil.redis.compare.ValkeyServer;
import io.trefoil.redis.compare.WireConnection;
import io.trefoil.redis.compare.WireReply;
import io.trefoil.simulation.Seeds;
import java.io.IOException;
import java.util.List;

/// Random pipelines and transactions at two nodes, one in RESP2 and one in RESP3, and at Valkey.
record SameRepliesSteps(RespCluster cluster) {
  void compare() throws IOException {
    try (var valkey = new ValkeyServer()) {
      for (int protocol : List.of(2, 3)) {
        Seeds.some(1).forEach(seed -> cluster.fromEmpty(() -> compare(valkey, protocol, seed)));
      }
    }
  }

  private void compare(ValkeyServer valkey, int protocol, long seed) throws IOException {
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
