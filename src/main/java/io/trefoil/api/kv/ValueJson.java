package io.trefoil.api.kv;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;

/// Values in JSON: as `value` if the bytes are UTF-8 text, else as `base64`. Text has no control
/// characters but tabs and line ends: JSON needs six bytes for each of the others. The media type
/// is `contentType`.
public final class ValueJson {

  static final String TEXT = "value";
  static final String BASE64 = "base64";
  static final String CONTENT_TYPE = "contentType";

  /// JSON writes a control character in six bytes.
  private static final int ESCAPED = 6;

  private static final int ENTRY_BYTES = 100;

  private static final long END_OF_9999_MILLIS = 253_402_300_799_999L;

  private ValueJson() {}

  /// About the size of a key without a value, at most.
  public static int mostBytes(Key key) {
    return ENTRY_BYTES + ESCAPED * key.bytes();
  }

  /// A key with the version of its value, and when that expires, if it does.
  public static JsonObject of(Key key, Version version, long expiresAtMillis) {
    JsonObject json = new JsonObject().put("key", key.text()).put("version", version.tag());
    return putExpiry(json, expiresAtMillis);
  }

  /// Adds when a value expires, if it does.
  ///
  /// @param expiresAtMillis milliseconds since 1970; 0 for never
  static JsonObject putExpiry(JsonObject json, long expiresAtMillis) {
    return expiresAtMillis == 0 ? json : json.put("expires", expiryText(expiresAtMillis));
  }

  /// An expiry in RFC 3339.
  static String expiryText(long expiresAtMillis) {
    return Instant.ofEpochMilli(shownExpiry(expiresAtMillis)).toString();
  }

  /// An expiry as all answers have it. RFC 3339 ends with the year 9999, which stands for all later
  /// times too.
  public static long shownExpiry(long expiresAtMillis) {
    return Math.min(expiresAtMillis, END_OF_9999_MILLIS);
  }

  /// Adds a value to an object.
  public static JsonObject put(JsonObject json, Value value) {
    Map.Entry<String, String> field = field(value);
    return json.put(CONTENT_TYPE, value.contentType()).put(field.getKey(), field.getValue());
  }

  /// The name and the text of the field with a value's bytes.
  static Map.Entry<String, String> field(Value value) {
    if (hasControls(value.bytes())) {
      return base64(value);
    }
    try {
      ByteBuffer bytes = ByteBuffer.wrap(value.bytes());
      return Map.entry(TEXT, StandardCharsets.UTF_8.newDecoder().decode(bytes).toString());
    } catch (CharacterCodingException _) {
      return base64(value);
    }
  }

  private static Map.Entry<String, String> base64(Value value) {
    return Map.entry(BASE64, Base64.getEncoder().encodeToString(value.bytes()));
  }

  private static boolean hasControls(byte... bytes) {
    for (byte each : bytes) {
      if (each >= 0 && each < ' ' && each != '\t' && each != '\n' && each != '\r') {
        return true;
      }
    }
    return false;
  }
}
