package io.trefoil.api.access;

import io.trefoil.api.problem.Problem;
import io.trefoil.api.problem.ProblemException;
import io.trefoil.api.problem.ProblemKind;
import io.trefoil.runtime.access.ClientRights;
import io.trefoil.runtime.observe.LogLimit;
import io.vertx.core.http.HttpServerRequest;
import jakarta.inject.Singleton;
import java.time.Duration;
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

  /// A client gives an order.
  public void ordered(HttpServerRequest request, ClientRights client) {
    LOG.infof(
        "%s at %s asks: %s %s",
        printable(client.name()),
        request.remoteAddress(),
        request.method(),
        printable(request.uri()));
  }

  /// A client reads what only operators may read.
  public void read(HttpServerRequest request, ClientRights client) {
    reads
        .next()
        .ifPresent(
            leftOut ->
                LOG.infof(
                    "%s at %s reads: %s (%d more since the last such line)",
                    printable(client.name()),
                    request.remoteAddress(),
                    printable(request.uri()),
                    leftOut));
  }

  /// A client is refused.
  ///
  /// @return what the caller throws
  public ProblemException refused(HttpServerRequest request, Problem reason) {
    LogLimit limit = reason.kind() == ProblemKind.FORBIDDEN ? refusalsOfTokens : refusals;
    limit
        .next()
        .ifPresent(
            leftOut ->
                LOG.warnf(
                    "%s (%d more since the last such line)", refusal(request, reason), leftOut));
    return new ProblemException(reason);
  }

  /// A client with a token is refused what only operators may do.
  ///
  /// @return what the caller throws
  ProblemException refusedAsOperator(HttpServerRequest request, Problem reason) {
    LOG.warn(refusal(request, reason));
    return new ProblemException(reason);
  }

  private static String refusal(HttpServerRequest request, Problem reason) {
    return "Refused: %s %s by %s: %s"
        .formatted(
            request.method(),
            printable(request.path()),
            request.remoteAddress(),
            printable(reason.detail()));
  }

  /// A text by a client, for the log: short, and on one line.
  private static String printable(String text) {
    String line = CONTROL.matcher(text).replaceAll("?");
    return line.length() > MOST_LOGGED ? line.substring(0, MOST_LOGGED) + "..." : line;
  }
}
