package io.trefoil.resp;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.KeyName;
import io.trefoil.redis.LargeValue;
import io.trefoil.redis.Reply;
import io.trefoil.redis.program.Program;
import io.trefoil.redis.program.ProgramAnswer;
import io.trefoil.runtime.observe.LogLimit;
import io.trefoil.service.AccessLog;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jboss.logging.Logger;

/// Tells the operator when a Redis client meets a limit of size, because many libraries swallow the
/// error. Each event counts in the metric `trefoil.resp.size.limits`, and a few a minute are
/// logged.
public enum SizeReports {
  REFUSED,
  NEARLY_FULL;

  private static final Logger LOG = Logger.getLogger(SizeReports.class);

  /// How the errors of programs and scripts begin that have passed a limit.
  private static final List<String> LIMITS =
      List.of(
          Program.TOO_LARGE.error(), "ERR A script has at most", "ERR The script passed its limit");

  @SuppressWarnings(
      "ImmutableEnumChecker") // The log belongs to the process, and so does its limit.
  private final LogLimit lines = new LogLimit(Duration.ofSeconds(10), 3);

  /// Its counter. It must exist before the first event, or an alert could not see it rise.
  public Counter counter() {
    return Counter.builder("trefoil.resp.size.limits")
        .description(
            "Redis commands that were refused for a size, or have nearly filled a collection")
        .tag("event", name().toLowerCase(Locale.ROOT).replace('_', '-'))
        .register(Metrics.globalRegistry);
  }

  /// Reports the failure of a command, if a size has caused it. The traffic of the node also gets
  /// the refusals for other limits.
  ///
  /// @param words of a command that was too large to be read, only the first ones
  public static void failed(Session session, List<Bytes> words, Throwable failure) {
    boolean isOfSize =
        ErrorReplies.is(failure, ProblemKind.VALUE_TOO_LARGE)
            || ErrorReplies.is(failure, ProblemKind.BAD_KEY)
            || failure instanceof CommandException
                && LIMITS.stream().anyMatch(failure.getMessage()::startsWith);
    Optional<CommandSpec> spec = words.stream().findFirst().flatMap(Program.COMMANDS::find);
    boolean namesKey = words.size() > 1 && spec.filter(it -> it.keys().first() == 1).isPresent();
    var key = new KeyName(session.database(), namesKey ? words.get(1) : session.lastKey());
    String command = words.isEmpty() ? "" : words.getFirst().upper();
    if (isOfSize && !session.isUnauthenticated()) {
      refused(session, command, key, failure.getMessage());
    } else if (failure instanceof ProblemException refusal) {
      session.refused(command, key, refusal);
    }
  }

  /// Reports what a program has met that has ended with replies.
  static void answered(Session session, ProgramAnswer.Replies answer) {
    answer.largeValues().forEach(each -> report(session, each));
    for (Reply.Encoded reply : answer.replies()) {
      if (reply.bytes().array()[0] == '-') {
        failed(session, List.of(), new CommandException(reply.bytes().text().substring(1).strip()));
      }
    }
  }

  private static void report(Session session, LargeValue value) {
    int limit = session.settings().limits().valueBytes();
    if (value.bytes() > limit) {
      refused(
          session,
          "",
          value.key(),
          "The value would have %d bytes, and the limit is %d.".formatted(value.bytes(), limit));
    } else {
      NEARLY_FULL.report(
          session,
          value.key(),
          "The collection has "
              + value.bytes()
              + " bytes. Writes will be refused at "
              + limit
              + ".");
    }
  }

  private static void refused(Session session, String command, KeyName key, String cause) {
    session.refused(
        command, key, new ProblemException(Problem.of(ProblemKind.VALUE_TOO_LARGE, cause)));
    REFUSED.report(session, key, "A command was refused. " + cause);
  }

  private void report(Session session, KeyName key, String what) {
    counter().increment();
    lines
        .next()
        .ifPresent(
            leftOut ->
                LOG.warnf(
                    "Size limit: client %s at %s, key %s of database %d. %s (%d more since the last such line)",
                    AccessLog.printable(session.client()),
                    session.address(),
                    AccessLog.printable(ErrorReplies.quoted(key.name())),
                    key.database(),
                    AccessLog.printable(what),
                    leftOut));
  }
}
