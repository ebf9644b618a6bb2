package io.trefoil.api.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.trefoil.core.memory.Allowance;
import io.trefoil.runtime.observe.ClientConnections;
import io.trefoil.service.Budget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Connections that are counted before they are registered, as Netty does it.
class AddressLimitTest {

  private static final int NO_PORT = 0;

  private AddressLimit limit = new AddressLimit(4, roomFor(100), NO_PORT, NO_PORT);
  private final NioEventLoopGroup loops = new NioEventLoopGroup(1);
  private final List<NioSocketChannel> accepted = new ArrayList<>();
  private ServerSocketChannel server;

  @BeforeEach
  void listen() throws IOException {
    server = ServerSocketChannel.open();
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  }

  @AfterEach
  void close() throws IOException {
    server.close();
    loops.shutdownGracefully();
  }

  private static Budget roomFor(int heavy) {
    return Budget.ofEqualParts(
        "connections", new Allowance(2 * heavy * AddressLimit.HEAVY_BYTES - 1));
  }

  private void connect(Socket client) throws IOException {
    client.connect(server.getLocalAddress());
    var channel = new NioSocketChannel(null, server.accept());
    accepted.add(channel);
    limit.count(channel);
    loops.register(channel).awaitUninterruptibly();
  }

  private void awaitOpen(long count) {
    Awaitility.await()
        .untilAsserted(
            () -> assertEquals(count, accepted.stream().filter(c -> c.isOpen()).count()));
  }

  @Test
  void peersAreNotCounted() throws IOException {
    limit =
        new AddressLimit(
            1, roomFor(100), ((InetSocketAddress) server.getLocalAddress()).getPort(), NO_PORT);
    try (Socket first = new Socket();
        Socket second = new Socket()) {
      connect(first);
      connect(second);
      awaitOpen(2);
      try (Socket third = new Socket()) {
        connect(third);
        awaitOpen(3);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 2"})
  void allPortsShareTheLimitExceptThatForHealth(boolean isForHealth, int open) throws IOException {
    try (ServerSocketChannel other = server;
        Socket first = new Socket();
        Socket second = new Socket()) {
      limit =
          new AddressLimit(
              1, roomFor(100), NO_PORT, isForHealth ? other.socket().getLocalPort() : NO_PORT);
      connect(first);
      listen();
      connect(second);
      awaitOpen(open);
    }
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 2"})
  void lightConnectionsNeedNoRoomForHeads(boolean isLight, int open) throws IOException {
    limit = new AddressLimit(100, roomFor(1), NO_PORT, NO_PORT);
    ClientConnections.setLightPort(isLight ? server.socket().getLocalPort() : NO_PORT);
    try (Socket first = new Socket();
        Socket second = new Socket()) {
      connect(first);
      connect(second);
      awaitOpen(open);
    }
  }

  @Test
  void oneAddressLeavesConnectionsForOthers() throws IOException {
    try (Socket first = new Socket();
        Socket second = new Socket();
        Socket third = new Socket();
        Socket fourth = new Socket()) {
      connect(first);
      connect(second);
      connect(third);
      awaitOpen(2);
      accepted.getFirst().close().syncUninterruptibly();
      connect(fourth);
      awaitOpen(2);
    }
  }

  @Test
  void clientsOfManyAddressesHaveALimitTogether() throws IOException {
    limit = new AddressLimit(2, roomFor(100), NO_PORT, NO_PORT);
    List<Socket> clients = new ArrayList<>();
    try {
      for (int i = 1; i <= 4; i++) {
        Socket client = new Socket();
        clients.add(client);
        client.bind(new InetSocketAddress("127.0.0." + i, 0));
        connect(client);
      }
      awaitOpen(2);
      accepted.getFirst().close().syncUninterruptibly();
      Socket next = new Socket();
      clients.add(next);
      connect(next);
      awaitOpen(2);
    } finally {
      for (Socket client : clients) {
        client.close();
      }
    }
  }
}
