package io.trefoil.api.cluster;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.JsonBody;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.view.PreviewView;
import io.trefoil.runtime.view.PreviewView.Change;
import io.trefoil.service.Budget;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import java.util.List;
import java.util.Optional;

/// Computes how much data would move if a member joined or left.
@Singleton
@Path(PreviewResource.ROOT)
public class PreviewResource {

  /// The path of the preview.
  public static final String ROOT = ClusterResource.ROOT + ":preview";

  private static final String JOIN = "join";
  private static final String LEAVE = "leave";
  private static final int MAX_WEIGHT = 100;

  /// How many previews this node computes at the same time, each with a processor of its own.
  static final int MAX_CONCURRENT = 4;

  private final NodeFacade node;
  private final KeyService service;
  private final Budget previews = Budget.ofCount("previews", MAX_CONCURRENT);

  /// Previews from this node's map.
  @Inject
  PreviewResource(NodeFacade node, KeyService service) {
    this.node = node;
    this.service = service;
  }

  /// Computes the result of a change. Nothing is changed.
  @POST
  public Uni<PreviewView> preview(@Context RoutingContext http) {
    Callers.count(http, previews);
    return JsonBody.read(http, service, List.of(JOIN, LEAVE))
        .map(PreviewResource::change)
        .chain(
            change -> node.preview(change).map(view -> view.orElseThrow(() -> impossible(change))))
        .invoke(view -> view.refusal().ifPresent(PreviewResource::refuse));
  }

  private static void refuse(String reason) {
    throw new ProblemException(Problem.because(ProblemKind.MEMBER_NEEDED, reason));
  }

  private static Change change(JsonBody body) {
    Optional<JsonBody> join = body.object(JOIN);
    Optional<String> leave = body.optionalText(LEAVE);
    if (join.isPresent() == leave.isPresent()) {
      throw ProblemException.badRequest(
          "The body must have either 'join', an object, or 'leave', a name.");
    }
    return join.<Change>map(PreviewResource::join)
        .orElseGet(() -> new Change.Leave(body.text(LEAVE)));
  }

  private static Change.Join join(JsonBody join) {
    join.requireKnown(List.of("name", "zone", "weight"));
    int weight = join.number("weight").orElse(1);
    if (weight < 1 || weight > MAX_WEIGHT) {
      throw ProblemException.badRequest(
          "The field 'weight' is " + weight + "; it must be 1 to 100.");
    }
    return new Change.Join(join.text("name"), join.optionalText("zone").orElse(""), weight);
  }

  private ProblemException impossible(Change change) {
    return new ProblemException(
        switch (change) {
          case Change.Leave(String name) when node.epoch() > 0 ->
              Problem.of(
                  ProblemKind.NO_SUCH_MEMBER,
                  "No member with a share of the ring is named '" + name + "'.");
          case Change.Join(String name, _, _) when node.epoch() > 0 ->
              Problem.of(
                  ProblemKind.BAD_REQUEST,
                  "A member is called '"
                      + name
                      + "' already. A new node of that name takes its place.");
          case Change.Leave _, Change.Join _ ->
              Problem.of(ProblemKind.NOT_READY, "This node has no cluster map yet.");
        });
  }
}
