package io.trefoil.redis.compare;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Gives the same commands to Valkey and to Trefoil. The replies must have the same bytes, but for
/// what [#mayDiffer] allows.
public final class ReplyComparison implements AutoCloseable {
  private static final List<String> DRAWS =
      List.of("SPOP", "SRANDMEMBER", "HRANDFIELD", "ZRANDMEMBER");
  private static final List<String> UNORDERED = List.of("SUNION", "SINTER", "SDIFF");
  private static final List<String> TIMES = List.of("TTL", "PTTL", "EXPIRETIME", "PEXPIRETIME");
  private static final Pattern LONG_FRACTION =
      Pattern.compile("-?(?=[\\d.]{17})\\d+(\\.\\d+|0)(e[+-]\\d+)?");

  /// The first `<date>` of the grammar, in seconds. An earlier expiry was counted from now.
  private static final long FIRST_DATE = 8_000_000_000L;

  private final WireConnection valkey;
  private final Responder trefoil;

  /// For each command that differs, the shortest history that shows it.
  private final Map<String, String> differences = new LinkedHashMap<>();

  /// A comparison in RESP2 or RESP3.
  public ReplyComparison(ValkeyServer server, int protocol, Responder trefoil) {
    this.valkey = server.connect(protocol);
    this.trefoil = trefoil;
  }

  /// Runs at least so many commands, and fails if any replies differ.
  public void run(RandomCommands generator, int count) throws IOException {
    for (int done = 0; done < count; ) {
      List<List<String>> round = generator.round();
      compare(round, valkey.run(round), trefoil.run(round));
      done += round.size();
    }
    assertTrue(differences.isEmpty(), () -> String.join("\n", differences.values()));
  }

  /// Notes the first difference. After it, the key may differ, too.
  private void compare(List<List<String>> round, List<WireReply> theirs, List<WireReply> ours) {
    for (int i = 0; i < round.size(); i++) {
      List<WireReply> results = theirs.get(i).items();
      boolean isExec =
          round.get(i).equals(List.of("EXEC"))
              && !results.isEmpty()
              && results.size() == ours.get(i).items().size();
      if (!isExec && differs(round.subList(0, i + 1), theirs.get(i), ours.get(i))) {
        return;
      }
      for (int j = 0; isExec && j < results.size(); j++) {
        var history = round.subList(0, i - results.size() + j + 1);
        if (differs(history, results.get(j), ours.get(i).items().get(j))) {
          return;
        }
      }
    }
  }

  private boolean differs(List<List<String>> history, WireReply theirs, WireReply ours) {
    String name = RandomCommands.nameOf(history.getLast());
    if (UNORDERED.contains(name)
        ? agree(name, sorted(theirs), sorted(ours))
        : agree(name, theirs, ours)) {
      return false;
    }
    String story =
        "%s Valkey: %s Trefoil: %s after, latest first, %s"
            .formatted(
                history.getLast(), theirs, ours, history.reversed().subList(1, history.size()))
            .replaceAll("\\p{Cntrl}", "?");
    differences.merge(name, story, (one, other) -> one.length() < other.length() ? one : other);
    return true;
  }

  private static WireReply sorted(WireReply reply) {
    return new WireReply(
        reply.type(),
        reply.text(),
        reply.items().stream().sorted(Comparator.comparing(WireReply::text)).toList());
  }

  private static boolean agree(String name, WireReply theirs, WireReply ours) {
    return theirs.type() == ours.type()
        && (theirs.text().equals(ours.text())
            || mayDiffer(name, ours.type(), theirs.text(), ours.text()))
        && IntStream.range(0, ours.items().size())
            .allMatch(i -> agree(name, theirs.items().get(i), ours.items().get(i)));
  }

  private static boolean mayDiffer(String name, char type, String theirs, String ours) {
    return switch (type) {
      case '$', ',' -> DRAWS.contains(name) || (name.startsWith("Z") && isSameDouble(theirs, ours));
      case ':' ->
          TIMES.contains(name) && isSameTime(name, Long.parseLong(theirs), Long.parseLong(ours));
      // As Redis 7 and Valkey 8 do, an error names its script.
      case '-' -> theirs.equals(ours.replaceFirst(" script: [0-9a-f]{40},", " script:"));
      default -> false;
    };
  }

  /// Valkey prints by Grisu2, whose 17th digit is not always the nearest, or needed.
  private static boolean isSameDouble(String theirs, String ours) {
    return LONG_FRACTION.matcher(theirs).matches()
        && ours.matches("-?[\\d.]+(e[+-]\\d+)?")
        && Double.parseDouble(theirs) == Double.parseDouble(ours);
  }

  /// The servers ran the command at different times.
  private static boolean isSameTime(String name, long theirs, long ours) {
    long perSecond = name.startsWith("P") ? 1_000 : 1;
    return Math.min(theirs, ours) > 0
        && (name.endsWith("TTL") || theirs / perSecond < FIRST_DATE)
        && Math.abs(theirs - ours) / perSecond < RandomCommands.DAY.toSeconds() / 2;
  }

  @Override
  public void close() throws IOException {
    valkey.close();
  }
}
