package io.trefoil.client;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.ResolvableSerializer;
import com.fasterxml.jackson.databind.ser.impl.TypeWrappedSerializer;
import java.io.IOException;

/**
 * Makes an object with {@link JsonTypeInfo} write its type name wherever it is. Jackson asks only
 * the declared type, which Java has erased in a {@code List<Pay>} or a {@code Page<Pay>}, and the
 * value could then not be read.
 */
final class TypeNames extends BeanSerializerModifier {
  private static final long serialVersionUID = 1;

  @Override
  public JsonSerializer<?> modifySerializer(
      SerializationConfig config, BeanDescription bean, JsonSerializer<?> plain) {
    @SuppressWarnings("unchecked") // It gets only objects of its own type.
    var any = (JsonSerializer<Object>) plain;
    return bean.getClassAnnotations().has(JsonTypeInfo.class)
        ? new Named(bean.getType(), any)
        : plain;
  }

  private static final class Named extends JsonSerializer<Object>
      implements ContextualSerializer, ResolvableSerializer {
    private final JavaType type;
    private final JsonSerializer<Object> plain;

    Named(JavaType type, JsonSerializer<Object> plain) {
      this.type = type;
      this.plain = plain;
    }

    @Override
    public void resolve(SerializerProvider provider) throws JsonMappingException {
      if (plain instanceof ResolvableSerializer resolvable) {
        resolvable.resolve(provider);
      }
    }

    @Override
    public JsonSerializer<?> createContextual(SerializerProvider provider, BeanProperty property)
        throws JsonMappingException {
      JsonSerializer<?> inner = provider.handleSecondaryContextualization(plain, property);
      TypeSerializer names = provider.findTypeSerializer(type);
      return names == null || property != null && isDeclared(provider, property)
          ? inner
          : new TypeWrappedSerializer(names, inner);
    }

    private static boolean isDeclared(SerializerProvider provider, BeanProperty property)
        throws JsonMappingException {
      JavaType declared = property.getType();
      while (declared.hasContentType()) {
        declared = declared.getContentType();
      }
      return property.getAnnotation(JsonTypeInfo.class) != null
          || provider.findTypeSerializer(declared) != null;
    }

    @Override
    public void serialize(Object value, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      plain.serialize(value, json, provider);
    }

    @Override
    public void serializeWithType(
        Object value, JsonGenerator json, SerializerProvider provider, TypeSerializer names)
        throws IOException {
      plain.serializeWithType(value, json, provider, names);
    }
  }
}
