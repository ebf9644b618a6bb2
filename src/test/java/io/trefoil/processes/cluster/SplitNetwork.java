package io.trefoil.processes.cluster;

import io.trefoil.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// A virtual network on this machine, with addresses that are reserved for tests (RFC 2544). Each
/// node runs in its own network namespace. Virtual cables connect the nodes and this process to a
/// virtual switch. The switch also has its own namespace, so the firewall rules of the machine do
/// not apply to it.
///
/// To lose the packets from one node to another, they are sent to a network card that does not
/// exist. This works in one direction only, and the sender gets no error. This process can reach
/// every node. Needs root on Linux.
public final class SplitNetwork implements AutoCloseable {

  private static final String NOBODY = "02:00:00:00:00:01";
  private static final int HERE = 254;

  /// The number of a routing table that loses all packets, and of the router that it names.
  private static final int VOID = 253;

  private static final int MTU = 1_500;

  /// Makes the names and addresses differ from those of all other running tests.
  private static final int RUN = Ports.block();

  private static final String PREFIX = "tfb" + RUN;
  private static final String HUB = PREFIX + "-hub";
  private static final String SUBNET = "198.19." + RUN + ".";

  private final int size;
  private final Thread atExit = new Thread(this::remove);

  /// Creates the network. All nodes can reach each other.
  ///
  /// @param size the number of nodes; they are numbered from 1
  /// @throws IllegalStateException if the machine does not allow it
  public SplitNetwork(int size) {
    this.size = size;
    Runtime.getRuntime().addShutdownHook(atExit);
    try {
      // A run that was killed may have left its network.
      remove();
      build();
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /// Why this machine cannot have such a network; empty text if it can.
  public static String skipReason() {
    String probe = PREFIX + "-probe-" + ProcessHandle.current().pid();
    String trouble = run("netns add " + probe);
    if (trouble.isEmpty()) {
      trouble = run("-n " + probe + " link add name hub type bridge");
      run("netns del " + probe);
    }
    return trouble.isEmpty()
        ? ""
        : "The network is not split: that takes root on Linux, and the command 'ip'. " + trouble;
  }

  /// A node's address.
  public String address(int node) {
    return SUBNET + node;
  }

  /// The words before a command that make it run in a node's namespace.
  public List<String> inside(int node) {
    return List.of("ip", "netns", "exec", space(node));
  }

  /// From now on, packets from the first nodes to the second nodes are lost, but not those in the
  /// other direction.
  public void lose(List<Integer> senders, List<Integer> receivers) {
    for (int sender : senders) {
      for (int receiver : receivers) {
        String lost = address(receiver) + " lladdr " + NOBODY + " dev wire nud permanent";
        ip("-n " + space(sender) + " neigh replace " + lost);
      }
    }
  }

  /// From now on, packets between the two sides are lost in both directions.
  public void split(List<Integer> side, List<Integer> other) {
    lose(side, other);
    lose(other, side);
  }

  /// From now on, TCP segments from one node to a port of another node are lost, also those of open
  /// connections.
  public void loseTcp(int sender, int receiver, int port) {
    String at = "-n " + space(sender);
    ip(at + " neigh replace " + address(VOID) + " lladdr " + NOBODY + " dev wire nud permanent");
    ip(at + " route replace default via " + address(VOID) + " table " + VOID);
    ip(at + " rule add to " + address(receiver) + " ipproto tcp dport " + port + " table " + VOID);
  }

  /// From now on, the switch loses packets above 1,300 bytes to and from a node, and tells nobody:
  /// an MTU black hole. This process, too, gets only short answers from that node.
  public void loseLargePackets(int node) {
    for (int each = 1; each <= size; each++) {
      // Otherwise many segments travel as one packet, to which no MTU applies.
      ip("-n " + space(each) + " link set dev wire gso_max_segs 1");
    }
    ip("-n " + HUB + " link set dev wire" + node + " mtu 1300");
  }

  /// From now on, no packets are lost.
  public void heal() {
    for (int node = 1; node <= size; node++) {
      ip("-n " + space(node) + " neigh flush dev wire nud permanent");
      ip("-n " + space(node) + " rule flush table " + VOID);
      ip("-n " + HUB + " link set dev wire" + node + " mtu " + MTU);
    }
  }

  /// Removes the network. All processes in it must have ended.
  @Override
  public void close() {
    remove();
    Runtime.getRuntime().removeShutdownHook(atExit);
  }

  /// Removing a namespace also removes the cables that end in it.
  private void remove() {
    for (int node = 1; node <= size; node++) {
      run("netns del " + space(node));
    }
    run("link del dev " + PREFIX);
    run("netns del " + HUB);
  }

  private void build() {
    ip("netns add " + HUB);
    ip("-n " + HUB + " link add name hub type bridge");
    ip("-n " + HUB + " link set dev hub up");
    connectThisProcess();
    for (int node = 1; node <= size; node++) {
      String space = space(node);
      ip("netns add " + space);
      ip("-n " + HUB + " link add name wire" + node + " type veth peer name wire netns " + space);
      plug(node);
      ip("-n " + space + " addr add " + address(node) + "/24 dev wire");
      ip("-n " + space + " link set dev wire up");
      ip("-n " + space + " link set dev lo up");
    }
  }

  /// This end of the cable gets a local route in place of an address, and no IPv6 address. Whenever
  /// an address of the machine comes or goes, Chromium aborts its waiting requests with
  /// `ERR_NETWORK_CHANGED`, which would break the browser tests that run at the same time.
  private static void connectThisProcess() {
    ip("link add name " + PREFIX + " type veth peer name wire0 netns " + HUB);
    plug(0);
    run("link set dev " + PREFIX + " addrgenmode none"); // Fails on a machine without IPv6.
    ip("link set dev " + PREFIX + " up");
    ip("route add local " + SUBNET + HERE + " dev " + PREFIX);
    ip("route add " + SUBNET + "0/24 dev " + PREFIX + " src " + SUBNET + HERE);
  }

  private static void plug(int number) {
    ip("-n " + HUB + " link set dev wire" + number + " master hub up");
  }

  private static String space(int node) {
    return PREFIX + "-" + node;
  }

  private static void ip(String words) {
    String trouble = run(words);
    if (!trouble.isEmpty()) {
      throw new IllegalStateException(trouble);
    }
  }

  /// @param words the arguments for `ip`, separated by spaces
  /// @return the error; empty text if there is none
  private static String run(String words) {
    List<String> command = new ArrayList<>(List.of("ip"));
    command.addAll(List.of(words.split(" ")));
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return process.waitFor() == 0 ? "" : "'ip " + words + "' says: " + said.strip();
    } catch (IOException e) {
      return e.getMessage();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
