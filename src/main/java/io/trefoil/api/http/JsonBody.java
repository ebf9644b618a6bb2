package io.trefoil.api.http;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.core.model.Value;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;

/// The JSON object in the body of an operator's request. A field that is missing, unknown or of the
/// wrong type is refused, and the error names it.
///
/// @param fields the fields that were sent
public record JsonBody(JsonObject fields) {

  private static final int LIMIT = 1 << 16;
  private static final BoundedJson JSON = new BoundedJson(2_000, 1_000, "");

  /// Reads the body of a request. Nothing may have been read from it before.
  ///
  /// @param service has the memory for it
  /// @param known the supported fields
  public static Uni<JsonBody> read(RoutingContext http, KeyService service, List<String> known) {
    QueryParameters.parse(RequestTarget.of(http).query(), List.of());
    return ValueBody.<Value>use(http, service, LIMIT, Uni.createFrom()::item)
        .invoke(Callers.of(http)::requireCurrent)
        .map(value -> of(value, known));
  }

  private static JsonBody of(Value value, List<String> known) {
    JsonBody body = new JsonBody(JSON.parse(value.bytes(), "The body"));
    body.requireKnown(known);
    return body;
  }

  /// Refuses unsupported fields.
  public void requireKnown(List<String> known) {
    fields.fieldNames().forEach(name -> requireKnown(name, known));
  }

  /// Refuses a field that is not among the known ones.
  public static void requireKnown(String name, List<String> known) {
    if (!known.contains(name)) {
      throw ProblemException.badRequest(
          "The field '%s' is unknown; possible fields: %s."
              .formatted(name, String.join(", ", known)));
    }
  }

  /// A field that is an object.
  public Optional<JsonBody> object(String name) {
    return optional(name, JsonObject.class, "an object").map(JsonBody::new);
  }

  /// A text of 1 to 128 characters.
  public String text(String name) {
    return optionalText(name)
        .filter(text -> !text.isBlank() && text.length() <= 128)
        .orElseThrow(() -> wrongType(name, "a text of 1 to 128 characters"));
  }

  /// A text, if there is one.
  public Optional<String> optionalText(String name) {
    return optional(name, String.class, "a text");
  }

  /// A whole number, if there is one.
  public Optional<Integer> number(String name) {
    return optional(name, Integer.class, "a whole number");
  }

  /// A list of texts.
  public List<String> texts(String name) {
    JsonArray array =
        optional(name, JsonArray.class, "a list of texts")
            .orElseThrow(() -> wrongType(name, "a list of texts"));
    if (!array.stream().allMatch(String.class::isInstance)) {
      throw wrongType(name, "a list of texts");
    }
    return array.stream().map(String.class::cast).toList();
  }

  /// A field that is null is refused. Otherwise a script whose variable is empty would write
  /// without the condition that it asks for.
  private <T> Optional<T> optional(String name, Class<T> type, String kind) {
    Object value = fields.getValue(name);
    if (fields.containsKey(name) && !type.isInstance(value)) {
      throw wrongType(name, kind);
    }
    return Optional.ofNullable(value).map(type::cast);
  }

  /// The refusal of a field that is not of this kind, such as `a text`.
  public static ProblemException wrongType(String name, String kind) {
    return ProblemException.badRequest("The field '" + name + "' must be " + kind + ".");
  }
}
