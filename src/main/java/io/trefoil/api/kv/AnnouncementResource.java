package io.trefoil.api.kv;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.runtime.view.BulkOperation.Action;
import io.trefoil.service.BulkAnnouncements;
import io.trefoil.service.problem.ProblemException;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.List;

/// Takes a client's announcement of a bulk operation, as docs/reference/http.md describes.
@Singleton
@Path(AnnouncementResource.ROOT)
public class AnnouncementResource {

  /// The path of announcements.
  public static final String ROOT = KeyValueRoute.ROOT + ":announce";

  private static final String ACTION = "action";
  private static final String PREFIX = "prefix";

  private final BulkAnnouncements announcements;

  @Inject
  AnnouncementResource(BulkAnnouncements announcements) {
    this.announcements = announcements;
  }

  /// Writes the audit line and the event, if the client has the right to do what it announces.
  @POST
  public Uni<Response> announce(@Context RoutingContext http) {
    var query = QueryParameters.parse(RequestTarget.of(http).query(), List.of(ACTION, PREFIX));
    Action action =
        switch (query.word(ACTION).orElse("")) {
          case "delete" -> Action.DELETE;
          case "restore" -> Action.RESTORE;
          case "backup" -> Action.BACKUP;
          default ->
              throw ProblemException.badRequest(
                  "The query parameter action must be 'delete', 'restore' or 'backup'.");
        };
    return announcements
        .announce(Callers.of(http), action, query.prefix(PREFIX))
        .map(_ -> Response.noContent().build());
  }
}
