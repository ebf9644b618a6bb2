package io.trefoil.service.problem;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Version;
import io.trefoil.service.problem.ProblemKind.OperationEffect;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/// Why a request did not succeed. It is sent as RFC 9457 problem JSON.
///
/// @param kind its name, status and title
/// @param effect whether the operation was done
/// @param detail the message about this case
/// @param missing the replicas that cannot be reached, or have no space
/// @param current the version of the key's value, if a condition on it did not hold
public record Problem(
    ProblemKind kind,
    OperationEffect effect,
    String detail,
    List<NodeId> missing,
    Optional<Version> current) {

  /// The media type of problem JSON.
  public static final String MEDIA_TYPE = "application/problem+json";

  /// The status of a request that may or may not have been done. By default, HTTP libraries repeat
  /// requests after 503, and some also after 500, 502 and 504. None knows this one, and clients
  /// treat it like any 5xx (RFC 9110, section 15).
  public static final int UNKNOWN_STATUS = 520;

  /// A problem with only an explanation.
  public static Problem of(ProblemKind kind, String detail) {
    return new Problem(kind, kind.effect(), detail, List.of(), Optional.empty());
  }

  /// A problem that the node explained.
  ///
  /// @param reason a message without its capital letter and its full stop
  public static Problem because(ProblemKind kind, String reason) {
    return of(kind, Character.toUpperCase(reason.charAt(0)) + reason.substring(1) + ".");
  }

  /// The same problem, naming the replicas that did not answer.
  public Problem missing(List<NodeId> nodes) {
    return new Problem(kind, effect, detail, List.copyOf(nodes), current);
  }

  /// The same problem, with the version of the key's value.
  public Problem current(Optional<Version> version) {
    return new Problem(kind, effect, detail, missing, version);
  }

  /// The same problem, with another effect than the usual one of its kind.
  public Problem effect(OperationEffect known) {
    return new Problem(kind, known, detail, missing, current);
  }

  /// The HTTP status.
  public int status() {
    return effect == OperationEffect.UNKNOWN && kind.status() >= 500
        ? UNKNOWN_STATUS
        : kind.status();
  }

  /// Problem JSON.
  ///
  /// @param names those of the missing replicas
  public JsonObject json(List<String> names) {
    var json =
        new JsonObject()
            .put("type", "urn:trefoil:problem:" + kind.label())
            .put("title", kind.title())
            .put("status", status())
            .put("detail", detail)
            .put("outcome", effect.label());
    current.map(Version::tag).ifPresent(tag -> json.put("version", tag));
    return names.isEmpty() ? json : json.put("missing", new JsonArray(names));
  }
}
