package io.trefoil;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/// Ports for the processes that tests start. This test process owns a block of them for as long as
/// it runs, by listening on the last one: a node that is killed finds its port free when it is
/// started again, also while other tests run beside it.
public final class Ports {

  private static final int FIRST_BLOCK = 20_000;
  private static final int BLOCK = 400;
  private static final int USABLE = BLOCK - 1;

  /// The last block ends below the ports that systems hand out by themselves.
  private static final int BLOCKS = 30;

  private static int next;
  private static int first;
  private static ServerSocket guard;

  private Ports() {}

  /// The first of some ports, so far apart, at which nothing listens.
  public static synchronized int free(int count, int step) {
    if (guard == null) {
      acquireBlock();
    }
    for (int attempt = 0; attempt < BLOCK; attempt++) {
      int port = next + count * step <= first + USABLE ? next : first;
      next = port + 1;
      if (areFree(port, count, step)) {
        next = port + count * step;
        return port;
      }
    }
    throw new IllegalStateException("no free ports from " + first + " on");
  }

  /// The number of this process's block, from 0. No other running test process has it.
  public static synchronized int block() {
    if (guard == null) {
      acquireBlock();
    }
    return (first - FIRST_BLOCK) / BLOCK;
  }

  /// A lock on a file would not do. Quarkus loads this class again, and when that copy closes the
  /// file, the process loses its lock.
  private static void acquireBlock() {
    for (int block = 0; block < BLOCKS; block++) {
      first = FIRST_BLOCK + block * BLOCK;
      next = first;
      try {
        guard = new ServerSocket(first + USABLE, 1, InetAddress.getLoopbackAddress());
        return;
      } catch (IOException _) {
        // The block has an owner.
      }
    }
    throw new IllegalStateException("every block of ports from " + FIRST_BLOCK + " on is in use");
  }

  private static boolean areFree(int first, int count, int step) {
    for (int port = first; port < first + count * step; port += step) {
      InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
      try (ServerSocket tcp = new ServerSocket();
          DatagramSocket udp = new DatagramSocket(null)) {
        tcp.bind(address);
        udp.bind(address);
      } catch (IOException _) {
        return false;
      }
    }
    return true;
  }
}
