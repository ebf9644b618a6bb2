package io.trefoil.client.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The success of one operation of a {@link SharedRequest}, as the response that a request of its
 * own would have got.
 *
 * @param whole the head of the shared response, with the headers that every response has
 * @param outcome the operation's line in it
 */
record SharedReply(CallReply whole, JsonNode outcome, byte[] body) implements CallReply {
  private static final DateTimeFormatter HTTP_DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);

  SharedReply(CallReply whole, JsonNode outcome) {
    this(whole, outcome, Json.value(outcome));
  }

  @Override
  public int status() {
    return outcome.path("status").asInt();
  }

  @Override
  public String header(String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "etag" -> outcome.has("version") ? EntityTag.quoted(text("version")) : "";
      case "content-type" -> isSum() ? "text/plain" : text("contentType");
      case "content-length" -> status() == 204 ? "" : Integer.toString(body.length);
      case "last-modified" ->
          outcome.has("modified") ? HTTP_DATE.format(Instant.parse(text("modified"))) : "";
      case "location" -> text("location");
      case "trefoil-expires" -> text("expires");
      case "trefoil-fencing-token" -> text("fencingToken");
      case "trefoil-acknowledgements" -> text("acknowledgements");
      case "transfer-encoding" -> "";
      default -> whole.header(name);
    };
  }

  private boolean isSum() {
    return outcome.has("value") && !outcome.has("contentType");
  }

  private String text(String field) {
    return outcome.path(field).asText("");
  }
}
