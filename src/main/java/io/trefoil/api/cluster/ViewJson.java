package io.trefoil.api.cluster;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.quarkus.jackson.ObjectMapperCustomizer;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.PartitionCondition;
import io.trefoil.core.model.RestoreState;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.report.TimelineEntry;
import io.trefoil.service.problem.JsonFormat;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.function.Function;

/// Tells Jackson how to write the ids, keys and constants that the records of `runtime.view`
/// contain. Each becomes one JSON string or number. The rules are here, and not in annotations,
/// because `core` does not depend on Jackson.
@Singleton
public class ViewJson implements ObjectMapperCustomizer {

  @Override
  public void customize(ObjectMapper json) {
    json.registerModule(
        new SimpleModule("views")
            .addSerializer(NodeId.class, as(NodeId::toString))
            .addSerializer(Key.class, as(Key::text))
            .addSerializer(Ballot.class, as(Ballot::toString))
            .addSerializer(Version.class, as(Version::tag))
            .addSerializer(PartitionCondition.class, as(PartitionCondition::ordinal))
            .addSerializer(RestoreState.Phase.class, as(JsonFormat::label))
            .addSerializer(MemberStatus.class, as(JsonFormat::label))
            .addSerializer(TimelineEntry.Severity.class, as(JsonFormat::label)));
  }

  private static <T> JsonSerializer<T> as(Function<T, Object> scalar) {
    return new JsonSerializer<>() {
      @Override
      public void serialize(T value, JsonGenerator out, SerializerProvider provider)
          throws IOException {
        provider.defaultSerializeValue(scalar.apply(value), out);
      }
    };
  }
}
