package io.trefoil.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;

/** A key's value cannot be read as the requested type. The cause is Jackson's exception. */
public final class MalformedValueException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String key;

  MalformedValueException(String key, Class<?> type, IOException cause) {
    super(
        "the value of '"
            + key
            + "' cannot be read as "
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
