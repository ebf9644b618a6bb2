package io.trefoil.api.snapshot;

import com.google.protobuf.UnsafeByteOperations;
import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.kv.ValueJson;
import io.trefoil.api.memory.ListDocument;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.SnapshotId;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.SnapshotRequest;
import io.trefoil.service.AccessLog;
import io.trefoil.service.Caller;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.trefoil.service.proto.BackupProto.Saved;
import io.trefoil.service.proto.BackupProto.SavedPage;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Takes, reads and frees snapshots, as docs/reference/http.md describes.
@Singleton
@Path(SnapshotResource.ROOT)
public class SnapshotResource {

  /// The path before the id of a snapshot.
  public static final String ROOT = "/v1/snapshots";

  private static final String BINARY = "application/x-protobuf";
  private static final String PREFIX = "prefix";
  private static final String FROM = "from";
  private static final String AFTER = "after";
  private static final String TO = "to";

  private static final Problem FAILED =
      Problem.of(
          ProblemKind.SNAPSHOT_FAILED,
          "Too few replicas paused together. Nodes may be slow or without a lease, replicas may be"
              + " damaged, or the cluster map has just changed. Try again.");
  private static final Problem GONE =
      Problem.of(
          ProblemKind.SNAPSHOT_GONE,
          "The snapshot was freed or not read for five minutes, or a node that it needs has"
              + " failed or restarted. Take a new one, and read it from the beginning.");

  private final KeyService service;
  private final AccessLog log;

  @Inject
  SnapshotResource(KeyService service, AccessLog log) {
    this.service = service;
    this.log = log;
  }

  /// Takes a snapshot.
  @POST
  public Uni<Response> take(@Context RoutingContext http) {
    query(http);
    Caller caller = Callers.of(http);
    return log.audit(
        caller,
        "take a snapshot",
        () -> service.snapshot(caller, new SnapshotRequest.Take(), SnapshotResource::taken));
  }

  /// Returns one page of records.
  @GET
  @Path("{id}")
  public Uni<Response> read(@PathParam("id") String id, @Context RoutingContext http) {
    QueryParameters query = query(http, PREFIX, FROM, AFTER, TO);
    var read =
        new SnapshotRequest.Read(
            idOf(id),
            query.prefix(PREFIX),
            partition(query, FROM).orElse(0),
            query.key(AFTER),
            partition(query, TO).orElse(Integer.MAX_VALUE));
    boolean isBinary =
        http.request().headers().getAll(HttpHeaders.ACCEPT).stream()
            .anyMatch(types -> types.startsWith(BINARY));
    return service.snapshot(
        Callers.of(http),
        read,
        outcome -> {
          if (!(outcome instanceof Outcome.SnapshotPage page)) {
            throw failure(outcome, GONE);
          }
          return isBinary ? binary(page) : json(page);
        });
  }

  /// Frees a snapshot, if it exists.
  @DELETE
  @Path("{id}")
  public Uni<Response> free(@PathParam("id") String id, @Context RoutingContext http) {
    query(http);
    return service.snapshot(
        Callers.of(http), new SnapshotRequest.Free(idOf(id)), SnapshotResource::freed);
  }

  private static QueryParameters query(RoutingContext http, String... known) {
    return QueryParameters.parse(RequestTarget.of(http).query(), List.of(known));
  }

  private static SnapshotId idOf(String text) {
    return SnapshotId.parse(text)
        .orElseThrow(
            () -> ProblemException.badRequest("The id of a snapshot has 32 hexadecimal digits."));
  }

  private static Optional<Integer> partition(QueryParameters query, String name) {
    Optional<String> text = query.word(name);
    if (text.isPresent() && !text.get().matches("[0-9]{1,7}")) {
      throw ProblemException.badRequest(
          "The query parameter %s is '%s'; partitions are numbered from 0."
              .formatted(name, text.get()));
    }
    return text.map(Integer::valueOf);
  }

  private static Response taken(Outcome outcome) {
    if (!(outcome instanceof Outcome.SnapshotTaken(SnapshotId id, long wallMillis))) {
      throw failure(outcome, FAILED);
    }
    var json =
        JsonObject.of("id", id.toString(), "time", Instant.ofEpochMilli(wallMillis).toString());
    return Response.ok(json.toBuffer(), MediaType.APPLICATION_JSON).build();
  }

  private static Response binary(Outcome.SnapshotPage page) {
    var body = SavedPage.newBuilder();
    page.records()
        .forEach(
            (key, record) -> {
              Value value = record.value().orElseThrow();
              body.addRecords(
                  Saved.newBuilder()
                      .setKey(key.text())
                      .setContentType(value.contentType())
                      .setValue(UnsafeByteOperations.unsafeWrap(value.bytes()))
                      .setEtag(record.version().tag())
                      .setExpiresAtMillis(ValueJson.shownExpiry(record.expiresAtMillis())));
            });
    page.rest().map(SnapshotRequest.Read::from).ifPresent(body::setNextFrom);
    page.rest().flatMap(SnapshotRequest.Read::after).map(Key::text).ifPresent(body::setNextAfter);
    return Response.ok(body.build().toByteArray(), BINARY).build();
  }

  private static Response json(Outcome.SnapshotPage page) {
    var body = new ListDocument("records");
    page.records().forEach((key, record) -> body.add(json(key, record)));
    JsonObject next = page.rest().map(SnapshotResource::position).orElse(null);
    return Response.ok(body.end(JsonObject.of("next", next)), MediaType.APPLICATION_JSON).build();
  }

  private static JsonObject json(Key key, Record record) {
    return ValueJson.put(
        ValueJson.of(key, record.version(), record.expiresAtMillis()),
        record.value().orElseThrow());
  }

  private static JsonObject position(SnapshotRequest.Read rest) {
    JsonObject json = JsonObject.of(FROM, rest.from());
    rest.after().ifPresent(key -> json.put(AFTER, key.text()));
    return json;
  }

  private static Response freed(Outcome outcome) {
    if (!(outcome instanceof Outcome.NoSnapshot)) {
      throw failure(outcome, GONE);
    }
    return Response.noContent().build();
  }

  private static ProblemException failure(Outcome outcome, Problem noSnapshot) {
    return switch (outcome) {
      case Outcome.NoSnapshot _ -> new ProblemException(noSnapshot);
      case Outcome.NotDone(var reason) -> OutcomeProblems.notDone(reason);
      // The host ends all open requests as unknown when it stops.
      case Outcome _ -> OutcomeProblems.notDone(Outcome.Reason.NotReady.STOPPING);
    };
  }
}
