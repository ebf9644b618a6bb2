package io.trefoil.api.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Map;

/// Reads JSON objects, and stops at the first token that is beyond a limit. Three bytes of JSON can
/// be an object, which takes a hundred bytes of memory.
public final class BoundedJson {

  /// Jackson keeps thousands of field names from one text to the next.
  private static final int MAX_NAME_BYTES = 100;

  private static final int MAX_DEPTH = 32;

  private final ObjectMapper mapper;
  private final long maxTokens;
  private final int maxEntries;
  private final String setting;

  /// A reader with these limits.
  ///
  /// @param maxTokens how many names, values, and beginnings and ends of objects and lists
  /// @param maxEntries the length of a list
  /// @param setting the setting that `maxEntries` comes from; empty if there is none
  public BoundedJson(long maxTokens, int maxEntries, String setting) {
    this.maxTokens = maxTokens;
    this.maxEntries = maxEntries;
    this.setting = setting;
    StreamReadConstraints constraints =
        StreamReadConstraints.builder()
            .maxTokenCount(maxTokens)
            .maxNameLength(MAX_NAME_BYTES)
            .maxNestingDepth(MAX_DEPTH)
            .build();
    JsonFactory factory =
        JsonFactory.builder()
            .streamReadConstraints(constraints)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();
    this.mapper = JsonMapper.builder(factory).build();
  }

  /// Makes something of a JSON object, from its first token to its last.
  public interface Reader<T> {
    /// @param json is at the beginning of the object
    T read(JsonParser json) throws IOException;
  }

  /// Reads an object as a tree; see [#read].
  public JsonObject parse(byte[] text, String what) {
    JsonObject json = new JsonObject();
    var fields = (Map<?, ?>) read(text, what, parser -> mapper.readValue(parser, Object.class));
    fields.forEach((name, value) -> json.put((String) name, value));
    return json;
  }

  /// Reads an object.
  ///
  /// @param what names the text in the message
  /// @throws ProblemException if it is none, or is beyond a limit
  public <T> T read(byte[] text, String what, Reader<T> reader) {
    try (JsonParser parser = new ListCounter(mapper.createParser(text))) {
      if (parser.nextToken() == JsonToken.START_OBJECT) {
        T result = reader.read(parser);
        if (parser.nextToken() == null) {
          return result;
        }
      } else if (parser.hasCurrentToken()) {
        parser.skipChildren();
        throw ProblemException.badRequest(what + " is not a JSON object.");
      }
      throw ProblemException.badRequest(what + " must have exactly one JSON object.");
    } catch (StreamConstraintsException beyond) {
      throw ProblemException.badRequest(what + " has " + excess(beyond) + ".");
    } catch (IOException malformed) {
      String reason =
          malformed instanceof JsonProcessingException json
              ? json.getOriginalMessage()
              : malformed.getMessage();
      throw ProblemException.badRequest(
          what + " is not valid JSON: " + reason.replaceFirst(" \\([^(]*\\[Source.*", "") + ".");
    }
  }

  /// The refusal of a list with too many entries.
  ///
  /// @param name its field; null if it has none
  public ProblemException tooLong(String name) {
    return ProblemException.tooMany(
        "%s has more than %d entries%s."
            .formatted(
                name == null ? "A list" : "The list '" + name + "'",
                maxEntries,
                setting.isEmpty() ? "" : " (" + setting + ")"));
  }

  /// Only the first word of Jackson's message tells which limit it was.
  private String excess(StreamConstraintsException beyond) {
    return switch (beyond.getOriginalMessage().split(" ", 2)[0]) {
      case "Token" -> "more than " + maxTokens + " JSON tokens";
      case "Name" -> "a field name of more than " + MAX_NAME_BYTES + " bytes";
      case "Document" -> "more than " + MAX_DEPTH + " levels";
      default -> "a number or a text that is too long";
    };
  }

  /// Jackson has no limit for the length of a list.
  private final class ListCounter extends JsonParserDelegate {
    ListCounter(JsonParser parser) {
      super(parser);
    }

    @Override
    public JsonToken nextToken() throws IOException {
      JsonToken token = super.nextToken();
      JsonStreamContext within = getParsingContext();
      if (within.inArray() && within.getEntryCount() > maxEntries) {
        throw tooLong(within.getParent().getCurrentName());
      }
      return token;
    }

    @Override
    public JsonParser skipChildren() throws IOException {
      for (int depth = currentToken().isStructStart() ? 1 : 0; depth > 0; ) {
        JsonToken token = nextToken();
        depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
      }
      return this;
    }
  }
}
