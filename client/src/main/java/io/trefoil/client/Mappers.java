package io.trefoil.client;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.DateTimeSerializerBase;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;

/** Creates the mappers for typed values, so that a value comes back as it was written. */
final class Mappers {
  private Mappers() {}

  /** The default mapper is created when it is first needed, because that is slow. */
  static final class Default {
    static final ObjectMapper MAPPER =
        adapted(
            new ObjectMapper()
                .registerModule(new SimpleModule().setSerializerModifier(new DatesAsMillis()))
                .findAndRegisterModules()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS));

    private Default() {}
  }

  /**
   * A copy that keeps type names, offsets and zones, and refuses to read 1.5 as an integer. It is
   * made with the constructor, because {@code copy()} fails for a subclass of ObjectMapper.
   */
  static ObjectMapper adapted(ObjectMapper mapper) {
    @SuppressWarnings("serial")
    ObjectMapper copy = new ObjectMapper(mapper) {};
    for (Class<?> time : List.of(OffsetDateTime.class, ZonedDateTime.class)) {
      if (copy.configOverride(time).getFormat() == null) {
        copy.configOverride(time).setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.STRING));
      }
    }
    return copy.registerModule(new SimpleModule().setSerializerModifier(new TypeNames()))
        .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
        .disable(SerializationFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
  }

  /** As text, a {@code java.sql.Date} would be written in the JVM's zone and read in UTC. */
  private static final class DatesAsMillis extends BeanSerializerModifier {
    private static final long serialVersionUID = 1;

    @Override
    public JsonSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription bean, JsonSerializer<?> plain) {
      return plain instanceof DateTimeSerializerBase<?> date ? date.withFormat(true, null) : plain;
    }
  }
}
