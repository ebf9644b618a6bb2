package io.trefoil.cli.local;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.files.FileErrors;
import io.trefoil.runtime.access.TokenTable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/// Carries actions from another process to the running `trefoil local`, over loopback. Only that
/// process kills and starts nodes. So they stay its children, and no process id is taken on trust.
///
/// A request is the secret, the action and the node's name. The answer is an exit code and a
/// message.
final class ControlPort implements AutoCloseable {

  /// What can be done to a node.
  enum Action {
    KILL,
    START
  }

  /// Carries out actions, maybe several at once.
  interface Handler {

    /// @return a message that says what was done
    /// @throws CommandFailedException if the action is refused
    String handle(Action action, String node) throws IOException, InterruptedException;
  }

  private static final int REQUEST_TIMEOUT_MILLIS = 60_000;

  private final ServerSocket server = new ServerSocket(0, 0, InetAddress.ofLiteral(LocalPlan.HOST));
  private final String secret = TokenTable.newSecret();
  private final Handler handler;

  /// Listens on a free port.
  ControlPort(Handler handler) throws IOException {
    this.handler = handler;
    Thread.ofPlatform().daemon().name("control-port").start(this::accept);
  }

  /// What other commands need to find this port and the nodes.
  ClusterFile file(LocalPlan plan) {
    return new ClusterFile(plan.endpoints(), server.getLocalPort(), secret);
  }

  /// Sends an action, and waits until it is carried out.
  ///
  /// @return a message that says what was done
  /// @throws CommandFailedException if it is refused, or not answered
  static String send(ClusterFile cluster, Action action, String node) {
    try (var socket = new Socket(LocalPlan.HOST, cluster.port())) {
      var out = new DataOutputStream(socket.getOutputStream());
      out.writeUTF(cluster.secret());
      out.writeUTF(action.name());
      out.writeUTF(node);
      var in = new DataInputStream(socket.getInputStream());
      ExitCode code = ExitCode.valueOf(in.readUTF());
      String message = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      if (code != ExitCode.OK) {
        throw new CommandFailedException(code, message);
      }
      return message;
    } catch (IOException _) {
      throw new CommandFailedException(
          ExitCode.UNKNOWN, "'trefoil local' did not answer; it may have been stopped");
    }
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = server.accept();
        Thread.ofPlatform().daemon().start(() -> serve(socket));
      }
    } catch (IOException _) {
      // The port was closed.
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      socket.setSoTimeout(REQUEST_TIMEOUT_MILLIS);
      var in = new DataInputStream(socket.getInputStream());
      if (MessageDigest.isEqual(bytes(in.readUTF()), bytes(secret))) {
        carryOut(Action.valueOf(in.readUTF()), in.readUTF(), socket);
      }
    } catch (IOException | InterruptedException _) {
      // The sender is gone, or sees that the connection ends.
    }
  }

  private void carryOut(Action action, String node, Socket socket)
      throws IOException, InterruptedException {
    try {
      answer(socket, ExitCode.OK, handler.handle(action, node));
    } catch (CommandFailedException e) {
      answer(socket, e.exitCode(), e.getMessage());
    } catch (IOException e) {
      answer(socket, ExitCode.REFUSED, FileErrors.message(e));
    }
  }

  private static void answer(Socket socket, ExitCode code, String message) throws IOException {
    var out = new DataOutputStream(socket.getOutputStream());
    out.writeUTF(code.name());
    out.write(bytes(message));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
