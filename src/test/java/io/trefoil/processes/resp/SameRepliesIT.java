package io.trefoil.processes.resp;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.trefoil.redis.compare.RandomCommands;
import io.trefoil.redis.compare.ReplyComparison;
import io.trefoil.redis.compare.ValkeyServer;
import io.trefoil.redis.compare.WireConnection;
import io.trefoil.redis.compare.WireReply;
import io.trefoil.simulation.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Sends random pipelines and transactions to Valkey and to a real cluster, and compares the
/// replies. One node is asked in RESP2, and another in RESP3.
class SameRepliesIT {

  private static ValkeyServer valkey;
  private static RespCluster cluster;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    valkey = new ValkeyServer();
    cluster = RespCluster.start(folder);
  }

  @AfterAll
  static void stop() {
    Optional.ofNullable(valkey).ifPresent(ValkeyServer::close);
    Optional.ofNullable(cluster).ifPresent(RespCluster::close);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void randomCommandsGiveTheSameRepliesAsARealServer(int protocol) {
    Seeds.some(1).forEach(seed -> cluster.fromEmpty(() -> compare(protocol, seed)));
  }

  @Test
  void pubSubAcrossThreeNodesIsAsAtOneServer() throws IOException {
    long seed = Seeds.any();
    List<String> expected =
        new PubSubSteps(valkey.connect(2), List.of(valkey.connect(2), valkey.connect(3))).run(seed);
    cluster.fromEmpty(
        () ->
            assertIterableEquals(
                expected,
                new PubSubSteps(connect(1, 2), List.of(connect(2, 2), connect(3, 3))).run(seed)));
  }

  @Test
  void loadCopiesARunningServer(@TempDir Path folder) {
    cluster.fromEmpty(() -> new ImportSteps(cluster, valkey).run(folder));
  }

  private static WireConnection connect(int node, int protocol) throws IOException {
    return new WireConnection(cluster.nodes().respPort(node), protocol, RespCluster.OPERATOR);
  }

  private static void compare(int protocol, long seed) throws IOException {
    var depths = new Random(seed);

    try (var node = connect(protocol, protocol);
        var comparison =
            new ReplyComparison(
                valkey, protocol, commands -> withoutStall(inPipelines(node, commands, depths)))) {
      comparison.run(new RandomCommands(2 * seed + protocol, true), 3_000);
    }
  }

  private static List<WireReply> inPipelines(
      WireConnection node, List<List<String>> commands, Random depths) throws IOException {
    List<WireReply> replies = new ArrayList<>();
    while (replies.size() < commands.size()) {
      int from = replies.size();
      replies.addAll(node.run(commands.subList(from, 1 + depths.nextInt(from, commands.size()))));
    }
    return replies;
  }

  /// Lets [RespCluster#fromEmpty] begin again.
  static List<WireReply> withoutStall(List<WireReply> replies) throws IOException {
    for (WireReply reply : replies) {
      if (reply.text().matches("(NOTDONE|UNKNOWN) .*")) {
        throw new IOException(reply.text());
      }
    }
    return replies;
  }
}
