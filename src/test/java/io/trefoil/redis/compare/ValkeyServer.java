package io.trefoil.redis.compare;

import io.trefoil.Ports;
import io.trefoil.Programs;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import org.awaitility.Awaitility;

/// A real server on loopback. Without version 9.1 the test is skipped: others have other options
/// and errors.
public final class ValkeyServer implements AutoCloseable {
  /// In a listpack, hashes and sets keep the order of insertion, and a scan returns all.
  private static final String SETTINGS =
      """
      bind 127.0.0.1
      port %d
      requirepass %s
      save ""
      loglevel nothing
      set-max-intset-entries 0
      hash-max-listpack-value 10000
      """;

  private final int port = Ports.free(1, 1);
  private final String password = UUID.randomUUID().toString();
  private final Process process;

  /// Starts it. It writes no files.
  public ValkeyServer() throws IOException {
    String program = Programs.onPath("valkey-server").toString();
    try (var version = new ProcessBuilder(program, "--version").start().inputReader()) {
      Programs.require(
          "Version 9.1 of valkey-server", version.readAllAsString().contains("v=9.1."));
    }
    process = new ProcessBuilder(program, "-").redirectErrorStream(true).start();
    try (var settings = process.outputWriter()) {
      settings.write(SETTINGS.formatted(port, password));
    }
  }

  /// Its address, with the password.
  public String url() {
    return "redis://:" + password + "@127.0.0.1:" + port;
  }

  /// A new connection in RESP2 or RESP3.
  public WireConnection connect(int protocol) {
    return Awaitility.await()
        .pollDelay(Duration.ZERO)
        .dontCatchUncaughtExceptions()
        .failFast("valkey-server has ended", () -> !process.isAlive())
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> new WireConnection(port, protocol, password), _ -> true);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
