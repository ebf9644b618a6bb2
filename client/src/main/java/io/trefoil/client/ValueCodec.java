package io.trefoil.client;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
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

  /** Keeps all digits of a number, whatever the application's mapper does with them. */
  private static final class Exact {
    static final ObjectMapper MAPPER =
        new ObjectMapper()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);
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

  /**
   * Encodes an object that replaces a stored value which was read as {@code type}. The fields that
   * this class does not know are carried over.
   *
   * @throws MalformedValueException if that is impossible
   */
  Value encodeUpdate(String key, Value stored, Class<?> type, Object object) {
    Value plain = encode(object);
    if (object instanceof Value || object instanceof String || object instanceof byte[]) {
      return plain;
    }
    try {
      Value known = rewritten(key, stored, type);
      if (Arrays.equals(known.bytes(), stored.bytes()) || !tree(stored).isContainerNode()) {
        return plain;
      }
      JsonNode next = tree(plain);
      var unknown = UnknownFields.find(tree(stored), tree(known), next);
      if (unknown.isEmpty()) {
        return plain;
      }
      List<UnknownFields.Field> all = unknown.values().stream().flatMap(List::stream).toList();
      if (!addIfIgnored(all, next, type)) {
        for (List<UnknownFields.Field> fields : unknown.values()) {
          addIfIgnored(fields, next, type);
        }
      }
      return value(next);
    } catch (IOException e) {
      throw new MalformedValueException(key, "updated", type, e);
    }
  }

  /**
   * Adds fields to a document, unless the class would read them. It writes an alias under another
   * name, so the alias only seems unknown, and its old value would override the new one. Fields
   * that differ each time that the class writes them are not compared.
   */
  private boolean addIfIgnored(List<UnknownFields.Field> fields, JsonNode next, Class<?> type)
      throws IOException {
    Value before = value(next);
    Map<String, List<String>> given = JsonLeaves.of(next);
    fields.forEach(field -> field.owner().set(field.name(), field.value()));
    Map<String, List<String>> with = leavesAsRead(value(next), type);
    Map<String, List<String>> without = leavesAsRead(before, type);
    boolean isIgnored =
        with.keySet().equals(without.keySet())
            && without.entrySet().stream()
                .filter(given.entrySet()::contains)
                .allMatch(with.entrySet()::contains);
    if (!isIgnored) {
      fields.forEach(field -> field.owner().remove(field.name()));
    }
    return isIgnored;
  }

  private Map<String, List<String>> leavesAsRead(Value value, Class<?> type) throws IOException {
    try {
      return JsonLeaves.of(tree(rewritten("", value, type)));
    } catch (MalformedValueException | IllegalArgumentException e) {
      return Map.of();
    }
  }

  private Value rewritten(String key, Value value, Class<?> type) {
    return encode(decode(key, value, type));
  }

  private JsonNode tree(Value value) throws IOException {
    try (JsonParser parser = mapper.get().createParser(value.bytes())) {
      return Exact.MAPPER.readTree(parser);
    }
  }

  private Value value(JsonNode tree) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (JsonGenerator generator = mapper.get().createGenerator(bytes)) {
      Exact.MAPPER.writeTree(generator, tree);
    }
    return Value.of(bytes.toByteArray(), "application/json");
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
      throw new MalformedValueException(key, "read", type, e);
    }
  }
}
