package io.trefoil.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.lang.reflect.Type;

/**
 * A key's value cannot be read as the requested type, or an update as that type would lose a part
 * of it. The cause says why.
 */
public final class MalformedValueException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String key;

  /**
   * @param use {@code read} or {@code updated}
   */
  MalformedValueException(String key, String use, Type type, IOException cause) {
    super(
        (key.isEmpty() ? "a value" : "the value of '" + key + "'")
            + " cannot be "
            + use
            + " as "
            + type.getTypeName()
            + ": "
            + (cause instanceof JsonProcessingException json
                ? json.getOriginalMessage()
                : cause.getMessage()),
        cause);
    this.key = key;
  }

  /** The key that has the value; empty text after {@link Value#text}. */
  public String key() {
    return key;
  }
}
