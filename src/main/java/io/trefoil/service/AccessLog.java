package io.trefoil.service;

import io.micrometer.core.instrument.Counter;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.trefoil.runtime.observe.LogLimit;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;

/// Logs who gives orders, and who is refused: the client, its address, and what it asked. Every
/// order is logged, and so is every attempt of a client with a token to act as an operator. Other
/// refusals and the reads of operators can be very frequent, so only one line per interval is
/// logged for them.
@Singleton
public class AccessLog {

  private static final Logger LOG = Logger.getLogger(AccessLog.class);

  /// Characters that would begin a new line in the log, or control the terminal that shows it.
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}\\x80-\\x9f\\u2028\\u2029]");

  private static final int MOST_LOGGED = 300;

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /// A stranger could send many requests.
  private final LogLimit refusals = new LogLimit(INTERVAL);

  /// Clients with a token have their own limit, so that a stranger cannot hide their refusals.
  private final LogLimit refusalsOfTokens = new LogLimit(INTERVAL);

  /// A backup reads each partition.
  private final LogLimit reads = new LogLimit(INTERVAL);

  private final Counter unauthenticated = Refusals.counter("unauthenticated");
  private final Counter forbidden = Refusals.counter("forbidden");

  /// A client gives an order.
  public void ordered(Caller caller, String order) {
    LOG.infof(
        "%s at %s asks: %s", printable(caller.name()), caller.origin().address(), printable(order));
  }

  /// A client reads what only operators may read.
  public void read(Caller caller, String what) {
    reads
        .next()
        .ifPresent(
            leftOut ->
                LOG.infof(
                    "%s at %s reads: %s (%d more since the last such line)",
                    printable(caller.name()), caller.origin().address(), printable(what), leftOut));
  }

  /// A client could not be identified. Returns what to throw.
  public ProblemException unidentified(Caller.Origin origin, Problem reason) {
    unauthenticated.increment();
    return refused(origin, reason, refusals.next());
  }

  /// A client has no valid token. Returns what to throw.
  public ProblemException unauthenticated(Caller.Origin origin, String detail) {
    return unidentified(origin, Problem.of(ProblemKind.UNAUTHENTICATED, detail));
  }

  ProblemException forbidden(Caller caller, Need need, List<String> mistakes) {
    forbidden.increment();
    String detail = "The token '%s' does not have the role %s.".formatted(caller.name(), need);
    return refused(
        caller.origin(),
        Problem.of(
            ProblemKind.FORBIDDEN,
            mistakes.isEmpty() ? detail : detail + " " + mistakes.getFirst()),
        need.role() == Role.OPERATOR ? OptionalLong.of(0) : refusalsOfTokens.next());
  }

  private static ProblemException refused(
      Caller.Origin origin, Problem reason, OptionalLong leftOut) {
    leftOut.ifPresent(
        more ->
            LOG.warnf(
                "Refused: %s by %s: %s (%d more since the last such line)",
                printable(origin.action().get()),
                origin.address(),
                printable(reason.detail()),
                more));
    return new ProblemException(reason);
  }

  /// A text by a client, for the log: short, and on one line.
  static String printable(String text) {
    String line = CONTROL.matcher(text).replaceAll("?");
    return line.length() > MOST_LOGGED ? line.substring(0, MOST_LOGGED) + "..." : line;
  }
}
