package io.trefoil.api.cluster;

import io.trefoil.api.http.PercentCoding;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.http.Timeout;
import io.trefoil.runtime.view.AdminCommand;
import io.trefoil.service.problem.JsonFormat;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// An admin command about a member: `/v1/cluster/members/{name}:{verb}?timeout=`.
///
/// @param name the member's name, decoded
/// @param verb what to do with the member
/// @param timeoutMillis how long to wait until it is done
/// @param isDryRun whether it only asks if a stop would be safe
record MemberCommand(String name, Verb verb, long timeoutMillis, boolean isDryRun) {

  private static final String TIMEOUT = "timeout";
  private static final String DRY_RUN = "dry-run";
  static final long DEFAULT_MILLIS = 8_000;

  /// The possible admin commands.
  enum Verb {
    /// Move its replicas to other members, then remove it.
    DECOMMISSION,
    /// Cancel a decommission.
    RECOMMISSION,
    /// Go on without a dead member whose disk is lost.
    GIVE_UP,
    /// Wait until the cluster can do without it, so that it can be restarted.
    PREPARE_STOP
  }

  /// Reads a request target.
  ///
  /// @throws ProblemException if it is not an admin command, or its timeout is malformed
  static MemberCommand parse(RequestTarget target) {
    String rest = target.path().substring(OperatorResource.MEMBERS.length());
    int colon = rest.lastIndexOf(':');
    if (colon < 2 || rest.indexOf('/', 1) > 0) {
      throw noSuchPath(target);
    }
    String word = rest.substring(colon + 1);
    Verb verb =
        Arrays.stream(Verb.values())
            .filter(one -> JsonFormat.label(one).equals(word))
            .findFirst()
            .orElseThrow(() -> noSuchPath(target));
    List<String> known = verb == Verb.PREPARE_STOP ? List.of(TIMEOUT, DRY_RUN) : List.of(TIMEOUT);
    var query = QueryParameters.parse(target.query(), known);
    return new MemberCommand(
        decode(rest.substring(1, colon)), verb, timeout(query), query.flag(DRY_RUN));
  }

  /// This admin command as the timeline shows it.
  AdminCommand givenBy(String client) {
    String wish =
        switch (verb) {
          case DECOMMISSION -> "decommission ";
          case RECOMMISSION -> "recommission ";
          case GIVE_UP -> "give up ";
          case PREPARE_STOP -> "prepare a stop of ";
        };
    return new AdminCommand(JsonFormat.label(verb), Optional.of(name), wish + name, client);
  }

  private static String decode(String text) {
    try {
      return PercentCoding.decode(text);
    } catch (IllegalArgumentException malformed) {
      throw ProblemException.badRequest(
          "The name of the member is not valid: " + malformed.getMessage() + ".");
    }
  }

  private static long timeout(QueryParameters query) {
    String text = query.values().get(TIMEOUT);
    return text == null ? DEFAULT_MILLIS : Timeout.parseMillis("The query parameter timeout", text);
  }

  private static ProblemException noSuchPath(RequestTarget target) {
    String verbs =
        Arrays.stream(Verb.values())
            .map(verb -> ":" + JsonFormat.label(verb))
            .collect(Collectors.joining(", "));
    return new ProblemException(
        Problem.of(
            ProblemKind.NO_SUCH_PATH,
            "There is nothing at '%s'; a member's name must be followed by one of %s."
                .formatted(target.path(), verbs)));
  }
}
