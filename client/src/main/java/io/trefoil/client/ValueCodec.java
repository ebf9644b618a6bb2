package io.trefoil.client;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Converts between values and the application's objects; see "Typed values" in {@link Trefoil}. */
final class ValueCodec {
  private final Supplier<ObjectMapper> mapper;
  private final Map<Class<?>, Map<String, String>> names = new ConcurrentHashMap<>();

  /** JSON, and the Java objects in it by the position behind their opening bracket. */
  record Traced(byte[] json, Map<Integer, Object> sources) {}

  ValueCodec(Optional<ObjectMapper> own) {
    Optional<ObjectMapper> adapted = own.map(Mappers::adapted);
    mapper = () -> adapted.orElseGet(() -> Mappers.Default.MAPPER);
  }

  /** Whether this class is stored without JSON. */
  static boolean isPlain(Class<?> type) {
    return type == Value.class || type == String.class || type == byte[].class;
  }

  /** The class itself, or the generic type that a class from {@link Trefoil#typeOf} stands for. */
  static Type typeOf(Class<?> type) {
    return type.getSuperclass() == TypeReference.class
            && type.getGenericSuperclass() instanceof ParameterizedType reference
        ? reference.getActualTypeArguments()[0]
        : type;
  }

  Class<?> rawClass(Class<?> type) {
    return typeOf(type) instanceof Class<?> plain
        ? plain
        : mapper.get().constructType(typeOf(type)).getRawClass();
  }

  Value encode(Object object) {
    Objects.requireNonNull(object, "a value cannot be null; delete the key instead");
    try {
      return switch (object) {
        case Value value -> value;
        case String text -> Value.of(text);
        case byte[] bytes -> Value.of(bytes);
        default -> Value.of(mapper.get().writeValueAsBytes(object), "application/json");
      };
    } catch (IOException e) {
      throw unwritable(object, e);
    }
  }

  Traced trace(Object object) {
    var bytes = new ByteArrayOutputStream();
    Map<Integer, Object> sources = new HashMap<>();
    try (JsonGenerator json =
        new JsonGeneratorDelegate(mapper.get().createGenerator(bytes), false) {
          @Override
          public void writeStartObject(Object source) throws IOException {
            super.writeStartObject(source);
            sources.put(bytes.size() + getOutputBuffered(), source);
          }

          @Override
          public void writeStartObject(Object source, int size) throws IOException {
            writeStartObject(source);
          }

          @Override
          public void writeStartArray(Object source) throws IOException {
            super.writeStartArray(source);
            sources.put(bytes.size() + getOutputBuffered(), source);
          }

          @Override
          public void writeStartArray(Object source, int size) throws IOException {
            writeStartArray(source);
          }
        }) {
      mapper.get().writeValue(json, object);
    } catch (IOException e) {
      throw unwritable(object, e);
    }
    return new Traced(bytes.toByteArray(), sources);
  }

  private static IllegalArgumentException unwritable(Object object, IOException cause) {
    return new IllegalArgumentException(
        "a " + object.getClass().getName() + " cannot be written as JSON: " + cause.getMessage(),
        cause);
  }

  @SuppressWarnings("unchecked") // The type may stand for a generic one, so it cannot cast.
  <T> T decode(String key, Value value, Class<T> type) {
    Type wanted = typeOf(type);
    try {
      return (T)
          (wanted == Value.class
              ? value
              : wanted == byte[].class
                  ? value.bytes()
                  : wanted == String.class ? value.decoded() : read(value.bytes(), wanted));
    } catch (InvalidDefinitionException e) {
      throw new IllegalArgumentException(
          "Jackson cannot create a %s for '%s': %s"
              .formatted(wanted.getTypeName(), key, e.getOriginalMessage()),
          e);
    } catch (IOException e) {
      throw new MalformedValueException(key, "read", wanted, e);
    }
  }

  private Object read(byte[] json, Type type) throws IOException {
    try {
      Object object =
          mapper
              .get()
              .readerFor(mapper.get().constructType(type))
              .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
              .readValue(json);
      if (object == null) {
        throw new IOException("it is null");
      }
      return object;
    } catch (JsonParseException e) {
      throw new IOException(
          "it is not JSON, in which a text needs double quotes: " + e.getOriginalMessage(), e);
    }
  }

  JsonPart parse(byte[] json) throws IOException {
    return parse(new Traced(json, Map.of()));
  }

  JsonPart parse(Traced traced) throws IOException {
    return JsonPart.parse(mapper.get(), traced.json, traced.sources);
  }

  /** What a class writes after it has read the text of a {@link JsonPart}. */
  JsonPart viewOf(String text, Class<?> type) throws IOException {
    Object object = read(text.getBytes(StandardCharsets.ISO_8859_1), typeOf(type));
    return parse(mapper.get().writeValueAsBytes(object));
  }

  /** The fields that a class writes, by each name under which it reads them. */
  Map<String, String> namesOf(Class<?> type) {
    return names.computeIfAbsent(type, this::findNames);
  }

  private Map<String, String> findNames(Class<?> type) {
    SerializationConfig config = mapper.get().getSerializationConfig();
    Map<String, String> found =
        config.isEnabled(MapperFeature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)
            ? new TreeMap<>(String.CASE_INSENSITIVE_ORDER)
            : new HashMap<>();
    for (BeanPropertyDefinition field :
        config.introspect(config.constructType(type)).findProperties()) {
      if (field.couldSerialize()) {
        found.put(field.getName(), field.getName());
        Optional.ofNullable(
                config.getAnnotationIntrospector().findPropertyAliases(field.getAccessor()))
            .orElse(List.of())
            .forEach(alias -> found.putIfAbsent(alias.getSimpleName(), field.getName()));
      }
    }
    return found;
  }
}
