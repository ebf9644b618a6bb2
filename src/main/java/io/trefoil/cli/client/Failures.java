package io.trefoil.cli.client;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.http.Throttle;
import java.util.stream.Stream;

/// What the command line makes of a request that failed.
public final class Failures {
  private Failures() {}

  /// An exception that ends the command with this problem. An invalid request counts as a usage
  /// error.
  public static CommandFailedException of(RequestProblem problem) {
    ExitCode exitCode =
        switch (problem.outcome()) {
          case REFUSED -> ExitCode.REFUSED;
          case UNKNOWN -> ExitCode.UNKNOWN;
          case NONE -> problem.isWorthRepeating() ? ExitCode.NOT_DONE : ExitCode.USAGE;
        };
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("outcome", problem.outcome().word())
            .put("problem", problem.name())
            .put("status", problem.status())
            .put("detail", problem.detail())
            .put("endpoint", problem.endpoint().toString());
    Stream.of("version", "missing", "failed")
        .filter(problem.document()::has)
        .forEach(field -> json.set(field, problem.document().get(field)));
    return new CommandFailedException(exitCode, problem.message() + advice(problem), json);
  }

  private static String advice(RequestProblem problem) {
    if (problem.name().equals("unauthenticated")) {
      return " A command takes its token from --token-file, TREFOIL_TOKEN_FILE or TREFOIL_TOKEN.";
    }
    return problem.detail().contains("no TLS connection")
        ? "; check --ca and --cert. For a node without TLS, begin its address with http://"
        : "";
  }

  /// How the note of a bulk job's progress bar begins, such as `overloaded, 3 failed, `. Empty text
  /// if all is well.
  public static String note(Throttle throttle, long failed) {
    return (throttle.isOverloaded() ? "overloaded, " : "")
        + (failed == 0 ? "" : "%,d failed, ".formatted(failed));
  }

  /// What a command that watches says when no node serves it.
  public static String outage(RequestProblem cause) {
    return "no node is available, trying on: " + of(cause).getMessage();
  }
}
