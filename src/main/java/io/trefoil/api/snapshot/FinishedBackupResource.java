package io.trefoil.api.snapshot;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.OutcomeProblems;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.nio.ByteBuffer;

/// Takes a client's word that a backup of all keys has finished.
@Singleton
@Path(FinishedBackupResource.PATH)
public class FinishedBackupResource {

  /// The path of the request.
  public static final String PATH = "/v1/cluster/last-backup";

  private final NodeFacade node;
  private final KeyService service;

  @Inject
  FinishedBackupResource(NodeFacade node, KeyService service) {
    this.node = node;
    this.service = service;
  }

  /// Records the cluster's time as that of the last backup.
  @POST
  public Uni<Response> finished(@Context RoutingContext http) {
    byte[] now = ByteBuffer.allocate(Long.BYTES).putLong(node.clusterMillis()).array();
    var put = new Operation.Put(HiddenKeys.LAST_BACKUP, Value.of(now), new Condition.Always());
    return service
        .executeHidden(Callers.of(http), Request.of(put))
        .invoke(outcome -> OutcomeProblems.definite(outcome, true))
        .invoke(() -> node.noteBackup(Callers.of(http).publicName()))
        .map(_ -> Response.noContent().build());
  }
}
