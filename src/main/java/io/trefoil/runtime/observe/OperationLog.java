package io.trefoil.runtime.observe;

import io.trefoil.core.machine.Event;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/// Writes one line for each operation at its coordinator and at each of its replicas:
///
/// ```
/// role=replica op=create outcome=success key=a partition=17 version=1.2.3.4 node=n1 micros=341
/// role=coordinator op=create outcome=success key=a partition=17 version=1.2.3.4 node=n1 micros=812
///   client=shop address=10.0.0.7:41230
/// ```
///
/// `outcome` is success, fail or unknown; `micros` is the time from the request to the answer. Keys
/// are escaped as in a URL, so a line has no other spaces or line breaks. `version` is `-` where
/// there is none. Values are never logged. A transaction has a line for each of its keys. The
/// coordinator's line, which is broken here, ends with the client, or with `-` for the node itself.
public final class OperationLog implements NodeListener {

  /// The logger's category.
  public static final String CATEGORY = "io.trefoil.operations";

  private static final char[] HEX = "0123456789ABCDEF".toCharArray();

  private final String node;
  private final ToIntFunction<Key> partitionOf;
  private final Consumer<String> lines;

  /// A log of one node.
  ///
  /// @param node its name
  /// @param partitionOf the partition of a key; -1 while unknown
  /// @param lines takes each line; must be fast
  public OperationLog(String node, ToIntFunction<Key> partitionOf, Consumer<String> lines) {
    this.node = node;
    this.partitionOf = partitionOf;
    this.lines = lines;
  }

  @Override
  public void operationEnded(
      long number, Request request, Source source, Outcome outcome, long nanos) {
    if (request.operation() instanceof Operation.Transaction transaction) {
      transaction.keys().forEach(key -> log(key, request, source, outcome, nanos));
    } else {
      log(request.operation().key(), request, source, outcome, nanos);
    }
  }

  private void log(Key key, Request request, Source source, Outcome outcome, long nanos) {
    StringBuilder line = new StringBuilder(192);
    line.append("role=coordinator op=").append(request.operation().kind().label());
    line.append(" outcome=").append(label(outcome));
    appendKey(line, key, partitionOf.applyAsInt(key), version(outcome));
    line.append(" micros=").append(nanos / 1_000);
    escape(source.client(), line.append(" client="));
    escape(source.connection().toString(), line.append(" address="));
    lines.accept(line.toString());
  }

  @Override
  public boolean followsOperations() {
    return true;
  }

  @Override
  public void announced(Event event) {
    if (event instanceof Event.ReplicaServed served) {
      StringBuilder line = new StringBuilder(192);
      line.append("role=replica op=").append(served.kind().label());
      line.append(" outcome=").append(served.success() ? "success" : "fail");
      appendKey(line, served.key(), served.partition(), served.record().map(Record::version));
      line.append(" micros=").append(served.nanos() / 1_000);
      lines.accept(line.toString());
    }
  }

  private void appendKey(StringBuilder line, Key key, int partition, Optional<Version> version) {
    line.append(" key=");
    escape(key.text(), line);
    line.append(" partition=").append(partition);
    line.append(" version=").append(version.map(Version::tag).orElse("-"));
    line.append(" node=").append(node);
  }

  /// An outcome's name in logs and metrics.
  static String label(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Found(var record, _) -> record.isPresent() ? "success" : "fail";
      case Outcome.Done _,
          Outcome.Unchanged _,
          Outcome.Inspected _,
          Outcome.Listed _,
          Outcome.OfStore _ ->
          "success";
      case Outcome.Refused _, Outcome.Invalid _, Outcome.NotDone _ -> "fail";
      case Outcome.Unknown _ -> "unknown";
      case Outcome.Transacted(_, boolean isCommitted) -> isCommitted ? "success" : "fail";
    };
  }

  private static Optional<Version> version(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Found(var record, _) -> record.map(Record::version);
      case Outcome.Done(var version, _, _) -> Optional.of(version);
      case Outcome.Refused(var current) -> current;
      case Outcome.Inspected _,
          Outcome.Transacted _,
          Outcome.Listed _,
          Outcome.OfStore _,
          Outcome.Unchanged _,
          Outcome.Invalid _,
          Outcome.NotDone _,
          Outcome.Unknown _ ->
          Optional.empty();
    };
  }

  private static void escape(String text, StringBuilder line) {
    for (byte octet : (text.isEmpty() ? "-" : text).getBytes(StandardCharsets.UTF_8)) {
      if (isPlain(octet)) {
        line.append((char) octet);
      } else {
        line.append('%').append(HEX[octet >> 4 & 0xf]).append(HEX[octet & 0xf]);
      }
    }
  }

  private static boolean isPlain(byte octet) {
    return octet > ' ' && octet < 0x7f && octet != '%' && octet != '"';
  }
}
