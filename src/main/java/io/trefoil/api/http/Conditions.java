package io.trefoil.api.http;

import io.netty.util.AsciiString;
import io.trefoil.core.model.Record;
import io.trefoil.core.operation.Condition;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.MultiMap;
import java.util.Optional;

/// The conditional headers of a request (RFC 9110 §13.1), as conditions on a key. A header that is
/// not supported is refused. If it were ignored, a write could overwrite a value that its condition
/// protects.
public final class Conditions {

  private static final AsciiString IF_MATCH = AsciiString.cached("If-Match");
  private static final AsciiString IF_NONE_MATCH = AsciiString.cached("If-None-Match");

  private Conditions() {}

  /// Whether a request has one of these headers.
  public static boolean isIn(MultiMap headers) {
    return headers.contains(IF_MATCH) || headers.contains(IF_NONE_MATCH);
  }

  /// The condition of a PUT or an addition: `If-Match: *` updates, `If-Match: "..."` compares and
  /// sets, `If-None-Match: *` creates.
  public static Condition ofPut(MultiMap headers) {
    boolean match = headers.contains(IF_MATCH);
    if (!headers.contains(IF_NONE_MATCH)) {
      return match ? ifMatch(headers) : new Condition.Always();
    }
    if (match) {
      throw ProblemException.badRequest(
          "The headers If-Match and If-None-Match contradict each other; send only one of them.");
    }
    if (!tags(headers, IF_NONE_MATCH).any()) {
      throw ProblemException.badRequest(
          "In a write, the header If-None-Match can only be *, which creates a key that has no"
              + " value.");
    }
    return new Condition.Absent();
  }

  /// The condition of a POST that creates a key.
  public static Condition ofPost(MultiMap headers) {
    refuse(headers, IF_MATCH, "POST only creates; to write under a condition, use PUT");
    refuse(headers, IF_NONE_MATCH, "POST only creates, and needs no condition");
    return new Condition.Absent();
  }

  /// The condition of a change that needs a value: a DELETE, or a new expiry.
  public static Condition ofExisting(MultiMap headers) {
    refuse(headers, IF_NONE_MATCH, "DELETE and expire support only If-Match");
    return headers.contains(IF_MATCH) ? ifMatch(headers) : new Condition.Present();
  }

  /// The versions that a reader already has, which are not sent again.
  public static Optional<EntityTags> ofRead(MultiMap headers) {
    refuse(headers, IF_MATCH, "GET and HEAD support only If-None-Match");
    return headers.contains(IF_NONE_MATCH)
        ? Optional.of(tags(headers, IF_NONE_MATCH))
        : Optional.empty();
  }

  /// Whether the reader already has this record.
  public static boolean isKnown(Optional<EntityTags> reader, Record record) {
    return reader.filter(t -> t.any() || t.versions().contains(record.version())).isPresent();
  }

  private static Condition ifMatch(MultiMap headers) {
    EntityTags tags = tags(headers, IF_MATCH);
    return tags.any() ? new Condition.Present() : new Condition.VersionIn(tags.versions());
  }

  private static EntityTags tags(MultiMap headers, AsciiString name) {
    return EntityTags.parse("header " + name, headers.getAll(name));
  }

  private static void refuse(MultiMap headers, AsciiString name, String reason) {
    if (headers.contains(name)) {
      throw ProblemException.badRequest(
          "The header " + name + " is not supported with this method: " + reason + ".");
    }
  }
}
