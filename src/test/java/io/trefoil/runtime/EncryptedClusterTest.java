package io.trefoil.runtime;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trefoil.WaitLimit;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.node.Node;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome.Done;
import io.trefoil.core.operation.Outcome.Found;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.runtime.settings.TrefoilSettings.Engine;
import io.trefoil.wire.codec.WireLimits;
import io.trefoil.wire.packet.ClusterKeys;
import io.trefoil.wire.packet.DecodedPacket;
import io.trefoil.wire.packet.PacketCodec;
import io.trefoil.wire.packet.PacketOpener;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class EncryptedClusterTest {

  private static final Key APPLE = new Key("apple");
  private static final Value LARGE = Value.of(new byte[1 << 20]);

  /// Still too large for a datagram. The quick compiler's code needs long to encrypt a mebibyte.
  private static final Value STREAMED = Value.of(new byte[1 << 17]);

  private static final String K = "11".repeat(32);
  private static final String L = "22".repeat(32);

  @TempDir Path folder;

  @Test
  void anEncryptedClusterServes() throws Exception {
    servesWith(LARGE, K, K, K);
  }

  @Test
  void aClusterServesWhileItsKeyIsRolledOut() throws Exception {
    servesWith(STREAMED, "none," + K, K + ",none", "none," + K);
  }

  @Test
  void aClusterServesWhileItsKeyIsChanged() throws Exception {
    servesWith(STREAMED, K + "," + L, L + "," + K, K + "," + L);
  }

  private void servesWith(Value value, String a, String b, String c) throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b", "c")) {
      cluster.encryptWith("a", a);
      cluster.encryptWith("b", b);
      cluster.encryptWith("c", c);
      cluster.startAll();

      assertInstanceOf(Done.class, cluster.insist("a", put(value)));

      for (String reader : List.of("a", "b", "c")) {
        Found found = assertInstanceOf(Found.class, cluster.insist(reader, get()));
        assertEquals(Optional.of(value), found.record().orElseThrow().value());
        assertEquals(0, rejected(cluster, reader, "unknown-key", "unencrypted", "encrypted"));
      }
    }
  }

  @Test
  void aNodeWithAnotherKeyNeverBecomesAMemberAndWithTheRightOneDoes() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b", "c")) {
      startEncryptedAndStopC(cluster);

      cluster.encryptWith("c", L);
      cluster.start("c");
      await()
          .atMost(WaitLimit.MAX_WAIT)
          .until(
              () ->
                  rejected(cluster, "a", "unknown-key") > 10
                      && rejected(cluster, "b", "unknown-key") > 10
                      && rejected(cluster, "c", "unknown-key") > 0);
      assertFalse(cluster.statuses.get("c").readiness().ready());
      assertInstanceOf(Done.class, cluster.insist("a", put(STREAMED)));

      cluster.stop("c");
      cluster.encryptWith("c", K);
      cluster.start("c");
      cluster.awaitReady("c");
    }
  }

  /// Somebody listens on the port of c while that is away, and gets what a asks it about a write.
  /// Both nodes restart, and the key is deleted.
  @Test
  void recordedPacketsAreRefusedAfterRestarts() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.ROCKSDB, folder, "a", "b", "c")) {
      startEncryptedAndStopC(cluster);
      var c = new InetSocketAddress(cluster.peer("c").host(), cluster.peer("c").port());
      DatagramPacket write = recordWrite(cluster, c);
      cluster.stop("a");
      cluster.start("a");
      cluster.start("c");
      List.of("a", "c").forEach(cluster::awaitReady);
      assertInstanceOf(
          Done.class, cluster.insist("a", new Operation.Delete(APPLE, new Condition.Always())));

      try (var attacker = new DatagramSocket()) {
        write.setSocketAddress(c);
        await()
            .atMost(WaitLimit.MAX_WAIT)
            .until(
                () -> {
                  attacker.send(write);
                  return rejected(cluster, "c", "replayed") > 0;
                });
      }

      assertEquals(Optional.empty(), ((Found) cluster.insist("c", get())).record());
      assertEquals(List.of(), cluster.broken);
    }
  }

  private static void startEncryptedAndStopC(TestCluster cluster) {
    List.of("a", "b", "c").forEach(name -> cluster.encryptWith(name, K));
    cluster.startAll();
    cluster.stop("c");
  }

  /// Writes through a. A client that waits for all voters makes it ask c, too.
  private static DatagramPacket recordWrite(TestCluster cluster, InetSocketAddress at)
      throws IOException {
    var opener = new PacketOpener(() -> ClusterKeys.parse(List.of(K)));
    Operation put = new Operation.Put(APPLE, Value.of(new byte[1]), new Condition.Always());
    try (var listener = new DatagramSocket(at)) {
      listener.setSoTimeout((int) WaitLimit.MAX_WAIT.toMillis());
      long end = System.nanoTime() + WaitLimit.MAX_WAIT.toNanos();
      Request request = new Request(put, Request.Ack.ALL, 0, 2_000);
      CompletableFuture<?> write = CompletableFuture.completedFuture(null);
      while (System.nanoTime() - end < 0) {
        if (write.isDone()) {
          write = cluster.facade("a").execute(request, Source.HOST).subscribeAsCompletionStage();
        }
        var packet =
            new DatagramPacket(new byte[WireLimits.DATAGRAM_BYTES], WireLimits.DATAGRAM_BYTES);
        listener.receive(packet);
        byte[] bytes = Arrays.copyOf(packet.getData(), packet.getLength());
        if (PacketCodec.decode(bytes, Node.clusterHash("orchard"), opener)
                instanceof DecodedPacket.Packet opened
            && opened.envelopes().stream().anyMatch(EncryptedClusterTest::isQuestion)
            && packet.getPort() == cluster.peer("a").port()) {
          write.join();
          return packet;
        }
      }
      throw new AssertionError("a asked c nothing");
    }
  }

  private static boolean isQuestion(Envelope envelope) {
    return envelope.message() instanceof Message.OfRegister(RegisterMessage.Ask _);
  }

  private static double rejected(TestCluster cluster, String name, String... reasons) {
    double sum = 0;
    for (String reason : reasons) {
      var counter =
          cluster.meters.get(name).find("trefoil.packets.rejected").tag("reason", reason).counter();
      sum += counter == null ? 0 : counter.count();
    }
    return sum;
  }

  private static Operation put(Value value) {
    return new Operation.Put(APPLE, value, new Condition.Always());
  }

  private static Operation get() {
    return new Operation.Get(APPLE, Consistency.LINEARIZABLE);
  }
}
