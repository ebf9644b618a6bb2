package io.trefoil.cli.batch;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.core.model.Key;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/// Makes the operations of a batch as JSON, in the form that docs/reference/http.md describes. The
/// caller may add more fields.
public final class KeyOperation {

  private KeyOperation() {}

  /// Reads a key.
  public static ObjectNode get(Key key) {
    return of("GET", key);
  }

  /// Writes a key.
  public static ObjectNode put(Key key, byte[] value) {
    return putValue(of("PUT", key), value);
  }

  private static ObjectNode of(String method, Key key) {
    return JsonNodeFactory.instance.objectNode().put("method", method).put("key", key.text());
  }

  /// Text is sent as it is if that is short: JSON writes a control character with six.
  private static ObjectNode putValue(ObjectNode operation, byte[] value) {
    try {
      ByteBuffer bytes = ByteBuffer.wrap(value);
      String text = StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
      return text.chars().anyMatch(KeyOperation::isLongInJson)
          ? operation.put("base64", value)
          : operation.put("value", text);
    } catch (CharacterCodingException _) {
      return operation.put("base64", value);
    }
  }

  private static boolean isLongInJson(int character) {
    return character < ' ' && character != '\n' && character != '\t' && character != '\r';
  }
}
