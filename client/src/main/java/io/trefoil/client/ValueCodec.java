package io.trefoil.client;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Converts between values and the application's objects; see "Typed values" in {@link Trefoil}. */
final class ValueCodec {
  private final Supplier<ObjectMapper> mapper;

  /** The default mapper is created when it is first needed, because that is slow. */
  private static final class Default {
    static final ObjectMapper MAPPER =
        new ObjectMapper()
            .findAndRegisterModules()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT);
  }

  ValueCodec(Optional<ObjectMapper> own) {
    mapper = () -> own.orElseGet(() -> Default.MAPPER);
  }

  Value encode(Object object) {
    Objects.requireNonNull(object, "a value cannot be null; delete the key instead");
    if (object instanceof Value value) {
      return value;
    }
    if (object instanceof String text) {
      return Value.of(text);
    }
    if (object instanceof byte[] bytes) {
      return Value.of(bytes);
    }
    try {
      return Value.of(mapper.get().writeValueAsBytes(object), "application/json");
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "a " + object.getClass().getName() + " cannot be written as JSON: " + e.getMessage(), e);
    }
  }

  <T> T decode(String key, Value value, Class<T> type) {
    if (type == Value.class) {
      return type.cast(value);
    }
    if (type == String.class) {
      return type.cast(value.text());
    }
    if (type == byte[].class) {
      return type.cast(value.bytes());
    }
    try {
      T object =
          mapper
              .get()
              .readerFor(type)
              .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
              .readValue(value.bytes());
      if (object == null) {
        throw new IOException("it is null");
      }
      return object;
    } catch (InvalidDefinitionException e) {
      throw new IllegalArgumentException(
          "Jackson cannot create a "
              + type.getTypeName()
              + " for '"
              + key
              + "': "
              + e.getOriginalMessage(),
          e);
    } catch (IOException e) {
      throw new MalformedValueException(key, type, e);
    }
  }
}
