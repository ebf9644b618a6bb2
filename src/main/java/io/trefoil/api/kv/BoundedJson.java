package io.trefoil.api.kv;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Map;

/// Reads JSON objects with a limited number of parts. Three bytes of JSON can be an object, which
/// takes a hundred bytes of memory.
final class BoundedJson {

  private final ObjectMapper mapper;

  /// @param mostParts how many names, values, and beginnings and ends of objects and lists
  BoundedJson(long mostParts) {
    StreamReadConstraints constraints =
        StreamReadConstraints.builder().maxTokenCount(mostParts).build();
    JsonFactory factory =
        JsonFactory.builder()
            .streamReadConstraints(constraints)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();
    this.mapper =
        JsonMapper.builder(factory).enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();
  }

  /// Reads an object.
  ///
  /// @param what names the text in the message
  /// @throws ProblemException if it is none, or has too many parts
  JsonObject parse(byte[] text, String what) {
    try {
      if (mapper.readValue(text, Object.class) instanceof Map<?, ?> fields) {
        JsonObject json = new JsonObject();
        fields.forEach((name, value) -> json.put((String) name, value));
        return json;
      }
    } catch (StreamConstraintsException _) {
      throw ProblemException.badRequest(
          what + " has more parts, or larger ones, than a batch can have.");
    } catch (MismatchedInputException _) {
      throw ProblemException.badRequest(what + " must have exactly one JSON object.");
    } catch (IOException malformed) {
      String reason =
          malformed instanceof JsonProcessingException json
              ? json.getOriginalMessage()
              : malformed.getMessage();
      throw ProblemException.badRequest(
          what + " is not valid JSON: " + reason.replaceFirst(" \\([^(]*\\[Source.*", "") + ".");
    }
    throw ProblemException.badRequest(what + " is not a JSON object.");
  }
}
