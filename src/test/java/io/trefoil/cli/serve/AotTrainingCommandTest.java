package io.trefoil.cli.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// The ports of the training. It once failed because the system had given one of them to another
/// program before the node could bind it.
class AotTrainingCommandTest {

  /// Linux gives outgoing connections the ports from here on; macOS and Windows begin higher.
  private static final int FIRST_EPHEMERAL_PORT = 32_768;

  @Test
  void noOutgoingConnectionCanGetThem() {
    List<Integer> ports = AotTrainingCommand.freePorts(4, new Random());

    assertEquals(4, ports.stream().distinct().count());
    assertTrue(ports.stream().allMatch(port -> port < FIRST_EPHEMERAL_PORT), ports::toString);
  }

  @Test
  void aPortThatIsTakenForDatagramsIsNotChosen() throws IOException {
    long seed = new Random().nextLong();
    int port = AotTrainingCommand.freePorts(4, new Random(seed)).getLast();

    try (var _ = new DatagramSocket(port, InetAddress.ofLiteral("127.0.0.1"))) {
      assertFalse(AotTrainingCommand.freePorts(4, new Random(seed)).contains(port));
    }
  }
}
