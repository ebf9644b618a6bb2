package io.trefoil.api.snapshot;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.WireFormat;
import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.KeyEncoding;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.http.ValueBody;
import io.trefoil.core.model.InitialValue;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.IngestRequest;
import io.trefoil.core.operation.Outcome;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.proto.BackupProto.Saved;
import io.trefoil.service.proto.BackupProto.SavedPage;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Takes the pages of a restore into a closed cluster, as docs/reference/http.md describes.
@Singleton
@Path(IngestResource.ROOT)
public class IngestResource {

  /// The path of pages.
  public static final String ROOT = "/v1/kv:ingest";

  private static final String RESTORE = "restore";

  /// Enough for the largest value behind 512 KiB of others.
  private static final int MAX_BYTES = 2 << 20;

  private final KeyService service;
  private final int valueBytes;

  @Inject
  IngestResource(KeyService service, TrefoilSettings settings) {
    this.service = service;
    this.valueBytes = settings.limits().valueBytes();
  }

  /// Stores the records in the body, and tells whether all voters have them.
  @POST
  public Uni<Response> ingest(@Context RoutingContext http) {
    long restore =
        QueryParameters.parse(RequestTarget.of(http).query(), List.of(RESTORE))
            .word(RESTORE)
            .filter(text -> text.matches("[0-9]{1,18}"))
            .map(Long::valueOf)
            .orElseThrow(
                () ->
                    ProblemException.badRequest(
                        "The query parameter restore must be a number of 1 to 18 digits."));
    return ValueBody.useInTurn(
        http,
        service,
        MAX_BYTES,
        IngestRequest.TIMEOUT_MILLIS,
        body -> {
          List<InitialValue> values = valuesOf(body.bytes());
          return service
              .ingest(Callers.of(http), new IngestRequest(restore, values))
              .map(outcome -> answer(outcome, values));
        });
  }

  /// Reads one record after the other, so that a body of countless tiny ones takes no memory.
  private List<InitialValue> valuesOf(byte[] body) {
    List<InitialValue> values = new ArrayList<>();
    var in = CodedInputStream.newInstance(body);
    try {
      while (!in.isAtEnd()) {
        if (WireFormat.getTagFieldNumber(in.readTag()) != SavedPage.RECORDS_FIELD_NUMBER
            || values.size() == IngestRequest.MAX_VALUES) {
          throw ProblemException.badRequest(
              "A page has only records, and %d at most.".formatted(IngestRequest.MAX_VALUES));
        }
        values.add(
            checked(in.readMessage(Saved.parser(), ExtensionRegistryLite.getEmptyRegistry())));
      }
    } catch (IOException malformed) {
      throw ProblemException.badRequest("The body is not a SavedPage: " + malformed.getMessage());
    }
    return values;
  }

  private InitialValue checked(Saved record) {
    if (record.getValue().size() > valueBytes) {
      throw ValueBody.tooLarge(valueBytes);
    }
    if (record.getContentType().isBlank() || record.getExpiresAtMillis() < 0) {
      throw ProblemException.badRequest("A record has no media type, or an expiry above 2^63 - 1.");
    }
    String type = ValueBody.requireMediaType("A record's media type", record.getContentType());
    return new InitialValue(
        KeyEncoding.key(record::getKey),
        new Value(record.getValue().toByteArray(), type),
        record.getExpiresAtMillis());
  }

  private static Response answer(Outcome outcome, List<InitialValue> values) {
    var json = JsonObject.of("stored", false);
    if (outcome instanceof Outcome.PageStored(boolean isAlone)) {
      json.put("stored", true).put("alone", isAlone).put("checksum", InitialValue.checksum(values));
    }
    return Response.ok(json.toBuffer(), MediaType.APPLICATION_JSON).build();
  }
}
