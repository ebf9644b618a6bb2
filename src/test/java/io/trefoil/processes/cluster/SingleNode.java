package io.trefoil.processes.cluster;

import io.trefoil.Ports;
import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;

/// A packaged node that is a cluster of its own. It ends when it is closed.
public final class SingleNode implements AutoCloseable {

  /// Starts the packaged program, as [Packaged] does in several ways.
  public interface Program {
    Process start(List<String> arguments) throws IOException;
  }

  private final int port = Ports.free(1, 1);
  private final Program program;
  private final List<String> arguments = new ArrayList<>();
  private Process process;

  /// Starts a node whose output goes to the files `out` and `err`.
  ///
  /// @param folder for these files, and for the node's data in `data`
  public SingleNode(Path folder, String... settings) throws IOException {
    this(
        folder,
        arguments -> Packaged.start(folder.resolve("out"), folder.resolve("err"), arguments),
        settings);
  }

  /// Starts a node in another way.
  public SingleNode(Path folder, Program program, String... settings) throws IOException {
    this.program = program;
    arguments.addAll(List.of("serve", "--name=solo", "--http-port=" + port, "--peer-port=0"));
    arguments.add("--data=" + folder.resolve("data"));
    arguments.addAll(List.of(settings));
    process = program.start(arguments);
  }

  /// Starts the node again after it has ended, with the same port and data.
  public void startAgain() throws IOException {
    process = program.start(arguments);
  }

  public int port() {
    return port;
  }

  /// Returns when the node takes writes.
  public void awaitReady() {
    Awaitility.await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(() -> new TestConsole().run("put", "ready", "1", "-e", endpoint()) == 0);
  }

  public String endpoint() {
    return "localhost:" + port;
  }

  public Process process() {
    return process;
  }

  @Override
  public void close() {
    process.destroy();
    try {
      Awaitility.await().atMost(WaitLimit.MAX_WAIT).until(() -> !process.isAlive());
    } finally {
      process.destroyForcibly();
    }
  }
}
