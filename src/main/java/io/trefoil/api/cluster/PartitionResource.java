package io.trefoil.api.cluster;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.core.operation.Outcome.Reason;
import io.trefoil.runtime.view.KeysView;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.ProblemException;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import java.util.List;
import java.util.Optional;

/// Lists the keys of a partition, for backups.
@Singleton
@Path(PartitionResource.ROOT)
public class PartitionResource {

  /// The path before the number of a partition.
  static final String ROOT = ClusterResource.ROOT + "/partitions";

  private static final String AFTER = "after";
  private static final int MAX_NUMBER_LENGTH = 7;
  private static final int PAGE = 1_000;
  private static final long TIMEOUT_MILLIS = 5_000;

  private final KeyService service;

  /// The partitions, as this node reads them.
  @Inject
  PartitionResource(KeyService service) {
    this.service = service;
  }

  /// One page of the keys of a partition.
  ///
  /// @param partitions how many partitions the cluster has
  /// @param keys in the order of their bytes
  /// @param next the value of `after` for the next page; empty if this is the last page
  public record Page(int partition, int partitions, List<Key> keys, Optional<Key> next) {}

  /// Returns one page of keys, as a quorum of the partition's replicas knows them.
  @GET
  @Path("{partition}/keys")
  public Uni<Page> keys(@PathParam("partition") String partition, @Context RoutingContext http) {
    int number = number(partition);
    RequestTarget target = RequestTarget.of(http);
    Optional<Key> after = QueryParameters.parse(target.query(), List.of(AFTER)).key(AFTER);
    return service
        .partition(Callers.of(http), number, after, PAGE, TIMEOUT_MILLIS)
        .invoke(view -> check(number, view))
        .map(
            view ->
                new Page(
                    number,
                    view.partitions(),
                    view.keys().stream().map(ListedKey::key).toList(),
                    view.next()));
  }

  private static int number(String text) {
    if (text.length() > MAX_NUMBER_LENGTH || !text.matches("[0-9]+")) {
      throw ProblemException.badRequest(
          "'" + text + "' is not a partition; partitions are numbered from 0.");
    }
    return Integer.parseInt(text);
  }

  private static void check(int partition, KeysView view) {
    if (view.partitions() == 0) {
      throw OutcomeProblems.notDone(view.failure().orElse(Reason.NotReady.NO_MAP));
    }
    if (partition >= view.partitions()) {
      throw ProblemException.badRequest(
          "There is no partition %d; partitions are numbered from 0 to %d."
              .formatted(partition, view.partitions() - 1));
    }
    view.failure()
        .ifPresent(
            reason -> {
              throw OutcomeProblems.notDone(reason);
            });
  }
}
