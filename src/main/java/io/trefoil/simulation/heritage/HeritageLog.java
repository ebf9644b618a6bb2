package io.trefoil.simulation.heritage;

import io.trefoil.core.model.OperationKind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/// Writes the events of a run exactly in the format of the original `dbg.log`. The original's
/// graders split lines at single spaces and count them.
final class HeritageLog {

  /// The sum of the characters of the original's course number, in hexadecimal.
  private static final String MAGIC = "131\n";

  private final Consumer<String> out;
  private final IntSupplier tick;

  /// @param out receives the text, piece by piece
  /// @param tick the current tick
  HeritageLog(Consumer<String> out, IntSupplier tick) {
    this.out = out;
    this.tick = tick;
    out.accept(MAGIC);
  }

  /// The part that a node played in an operation.
  enum Side {
    COORDINATOR,
    SERVER;

    private String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// A node learnt of another one, or of itself.
  void joined(int at, int node) {
    entry(at, "Node " + address(node) + " joined at time " + tick.getAsInt());
  }

  /// A node declared another one dead.
  void removed(int at, int node) {
    entry(at, "Node " + address(node) + " removed at time " + tick.getAsInt());
  }

  /// Nodes crashed. For several nodes the original writes spaces around the equals sign.
  void failed(List<Integer> hosts) {
    String sign = hosts.size() > 1 ? " = " : "=";
    hosts.forEach(host -> entry(host, "Node failed at time" + sign + tick.getAsInt()));
  }

  /// The driver sends an operation to a node.
  void asked(int coordinator, Transaction transaction) {
    String kind = transaction.kind().name();
    String value = transaction.value().map(text -> " VALUE: " + text).orElse("");
    entry(
        coordinator,
        kind + " OPERATION KEY: " + transaction.key() + value + " at time: " + tick.getAsInt());
  }

  /// A node finished its part of an operation, or failed.
  ///
  /// @param value the value that it wrote, should have written, or read
  void ended(
      int host, Side role, Transaction transaction, boolean success, Optional<String> value) {
    OperationKind kind = transaction.kind();
    boolean told = kind != OperationKind.DELETE && (success || kind != OperationKind.READ);
    entry(
        host,
        "%s: %s %s at time %d, transID=%d, key=%s%s"
            .formatted(
                role.label(),
                kind.label(),
                success ? "success" : "fail",
                tick.getAsInt(),
                transaction.number(),
                transaction.key(),
                value.filter(_ -> told).map(text -> ", value=" + text).orElse("")));
  }

  private void entry(int host, String text) {
    out.accept("\n " + address(host) + " [" + tick.getAsInt() + "] " + text);
  }

  private static String address(int host) {
    return host + 1 + ".0.0.0:0";
  }
}
