package io.trefoil.service;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.micrometer.core.instrument.Counter;
import io.smallrye.mutiny.Uni;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.observe.AuditLog;
import io.trefoil.runtime.observe.LogLimit;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;

/// Logs admin commands and refused requests: which client, from which address, asked for what.
///
/// Every admin command and its outcome go to the audit log. Refusals and reads by operators can be
/// very frequent, and a flood of them would rotate the admin commands out of the log. So they are
/// limited to a few lines per second.
@Singleton
public class AccessLog {

  private static final Logger LOG = Logger.getLogger(AccessLog.class);
  private static final Logger AUDIT = Logger.getLogger(AuditLog.CATEGORY);

  /// Characters that would begin a new line in the log, or control the terminal that shows it.
  private static final Pattern CONTROL =
      Pattern.compile("[\\p{Cntrl}\\p{Cf}\\x80-\\x9f\\u2028\\u2029]");

  /// The maximum length of a logged text. An admin command that names five members fits.
  private static final int MAX_LOGGED = 1_000;

  /// The maximum logged length of a refused request. It is lower, because anybody can send a long
  /// path.
  private static final int MAX_REFUSED_LENGTH = 200;

  /// The maximum number of entries in [#clients].
  private static final int MAX_CLIENTS = 1_000;

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /// One limit for the refusals of all unauthenticated clients.
  private final LogLimit refusals = new LogLimit(INTERVAL);

  /// Each client with a token has its own log limits, so that another client's flood cannot hide
  /// its refusals. The most recently refused client comes last.
  @GuardedBy("this")
  private final SequencedMap<String, ClientLimits> clients = new LinkedHashMap<>();

  /// Limits the lines about reads by operators. A backup would cause one for each page.
  private final LogLimit reads = new LogLimit(INTERVAL);

  private final Counter unauthenticated = Refusals.counter("unauthenticated");
  private final Counter forbidden = Refusals.counter("forbidden");

  /// @param adminCommands for attempts to act as an operator
  private record ClientLimits(LogLimit adminCommands, LogLimit others) {}

  /// Logs an admin command when it begins, and how it ends.
  ///
  /// @param wish the admin command as it was understood, such as `decommission node-2`
  /// @param work carries it out; it fails with a [ProblemException] if it is not done
  public <T> Uni<T> audit(Caller caller, String wish, Supplier<Uni<T>> work) {
    String who = who(caller);
    AUDIT.infof("%s asks: %s", who, printable(wish));
    return Uni.createFrom()
        .deferred(work::get)
        .onTermination()
        .invoke(
            (_, failure, isCancelled) ->
                AUDIT.infof(
                    "%s has asked: %s. Outcome: %s",
                    who, printable(wish), printable(outcome(failure, isCancelled))));
  }

  /// Logs that a client begins to work on many keys.
  void begins(Caller caller, String wish) {
    AUDIT.infof("%s begins to %s", who(caller), printable(wish));
  }

  private static String who(Caller caller) {
    return "%s at %s".formatted(printable(caller.described()), caller.origin().address());
  }

  private static String outcome(Throwable failure, boolean isCancelled) {
    return switch (failure) {
      case null -> isCancelled ? "unknown; the client left before the answer" : "done";
      case ProblemException refusal when refusal.problem().kind().status() < 500 ->
          "refused. " + refusal.problem().detail();
      case ProblemException silence -> "unknown. " + silence.problem().detail();
      default -> "unknown. " + failure;
    };
  }

  /// Logs that a client reads something that only operators may read; at most one line per second.
  public void read(Caller caller, String what) {
    reads
        .next()
        .ifPresent(
            leftOut ->
                LOG.infof(
                    "%s at %s reads: %s (%d more since the last such line)",
                    printable(caller.described()),
                    caller.origin().address(),
                    printable(what),
                    leftOut));
  }

  /// Logs and counts a client that could not be identified, and returns the exception to throw.
  public ProblemException unidentified(Caller.Origin origin, Problem reason) {
    unauthenticated.increment();
    return refused(origin, reason, refusals.next());
  }

  /// Logs and counts a client without a valid token, and returns the exception to throw.
  public ProblemException unauthenticated(Caller.Origin origin, String detail) {
    return unidentified(origin, Problem.of(ProblemKind.UNAUTHENTICATED, detail));
  }

  ProblemException forbidden(Caller caller, Need need, List<String> mistakes) {
    forbidden.increment();
    ClientLimits limits = limitsOf(caller.name());
    String detail = "The token '%s' does not have the role %s.".formatted(caller.name(), need);
    return refused(
        caller.origin(),
        Problem.of(
            ProblemKind.FORBIDDEN,
            mistakes.isEmpty() ? detail : detail + " " + mistakes.getFirst()),
        (need.role().isPrivileged() ? limits.adminCommands() : limits.others()).next());
  }

  private synchronized ClientLimits limitsOf(String client) {
    ClientLimits limits = clients.get(client);
    if (limits == null) {
      limits = new ClientLimits(new LogLimit(INTERVAL, 10), new LogLimit(INTERVAL));
    }
    clients.putLast(client, limits);
    if (clients.size() > MAX_CLIENTS) {
      clients.pollFirstEntry();
    }
    return limits;
  }

  private static ProblemException refused(
      Caller.Origin origin, Problem reason, OptionalLong leftOut) {
    leftOut.ifPresent(
        more ->
            LOG.warnf(
                "Refused: %s by %s: %s (%d more since the last such line)",
                printable(origin.action().get(), MAX_REFUSED_LENGTH),
                origin.address(),
                printable(reason.detail()),
                more));
    return new ProblemException(reason);
  }

  /// Makes a client's text safe for the log: shortened, and without control characters.
  public static String printable(String text) {
    return printable(text, MAX_LOGGED);
  }

  private static String printable(String text, int most) {
    String line = CONTROL.matcher(text).replaceAll("?");
    return line.length() > most ? line.substring(0, most) + "..." : line;
  }
}
