package io.trefoil.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;

/**
 * A key's value cannot be read as the requested type, or an update as that type would lose some of
 * its fields. The cause says why.
 */
public final class MalformedValueException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String key;

  /**
   * @param use {@code read} or {@code updated}
   */
  MalformedValueException(String key, String use, Class<?> type, IOException cause) {
    super(
        "the value of '"
            + key
            + "' cannot be "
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

  /** The key that has the value. */
  public String key() {
    return key;
  }
}
