package io.trefoil.api.cluster;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.JsonBody;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.RestoreState;
import io.trefoil.runtime.CommandResult;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.settings.Replication;
import io.trefoil.runtime.view.AdminCommand;
import io.trefoil.runtime.view.ClusterView;
import io.trefoil.service.AccessLog;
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
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Admin commands about members, replicas, the council, and the opening of a cluster. Every node
/// takes them.
@Singleton
@Path(ClusterResource.ROOT)
public class OperatorResource {

  /// The path before a member's name.
  public static final String MEMBERS = ClusterResource.ROOT + "/members";

  private static final String GIVE_UP = "giveUp";
  private static final String REPLICATION = "replication";
  private static final String REPLACES = "replaces";
  private static final String DESCENT = "descent";

  private final NodeFacade node;
  private final KeyService service;
  private final AccessLog log;

  /// Admin commands that this node passes on to the steward or the council.
  @Inject
  OperatorResource(NodeFacade node, KeyService service, AccessLog log) {
    this.log = log;
    this.node = node;
    this.service = service;
  }

  /// Carries out an admin command about a member.
  @POST
  @Path("members{rest: (/.*)?}")
  public Uni<Response> memberCommand(@Context RoutingContext http) {
    MemberCommand request = MemberCommand.parse(RequestTarget.of(http));
    String wish = request.givenBy(Callers.of(http).publicName()).wish();
    return log.audit(
        Callers.of(http),
        request.isDryRun() ? "only check: " + wish : wish,
        () ->
            node.cluster()
                .invoke(view -> requireMember(view, request))
                .chain(() -> carryOut(request, http)));
  }

  private Uni<Response> carryOut(MemberCommand request, RoutingContext http) {
    Uni<CommandResult> command =
        request.isDryRun()
            ? node.checkStop(request.name(), request.timeoutMillis())
            : node.noted(request.givenBy(Callers.of(http).publicName()), commandOf(request));
    return switch (request.verb()) {
      case DECOMMISSION, RECOMMISSION ->
          requireDone(command, ProblemKind.MEMBER_NEEDED)
              .chain(node::cluster)
              .map(view -> member(view, request));
      case GIVE_UP ->
          requireDone(command, ProblemKind.MEMBER_NEEDED).map(_ -> Response.noContent().build());
      case PREPARE_STOP ->
          requireDone(command, ProblemKind.NOT_SAFE_TO_STOP).map(_ -> Response.noContent().build());
    };
  }

  private Uni<CommandResult> commandOf(MemberCommand request) {
    String name = request.name();
    long millis = request.timeoutMillis();
    return switch (request.verb()) {
      case DECOMMISSION -> node.decommission(name, millis);
      case RECOMMISSION -> node.recommission(name, millis);
      case GIVE_UP -> node.giveUp(name, millis);
      case PREPARE_STOP -> node.prepareStop(name, millis);
    };
  }

  /// Changes the number of replicas of each key.
  @POST
  @Path("replication")
  public Uni<Response> replicate(@Context RoutingContext http) {
    return JsonBody.read(http, service, List.of(REPLICATION))
        .map(OperatorResource::replicas)
        .chain(
            replicas ->
                carryOut(
                    REPLICATION,
                    "keep " + replicas + " replicas of each key",
                    node.setReplication(replicas, MemberCommand.DEFAULT_MILLIS),
                    ProblemKind.REPLICATION_REFUSED,
                    http));
  }

  /// Lets a cluster that waits for its restore serve clients.
  @POST
  @Path("open")
  public Uni<Response> open(@Context RoutingContext http) {
    return JsonBody.read(http, service, List.of(REPLACES, DESCENT))
        .chain(
            body -> {
              Optional<String> id = body.optionalText(REPLACES);
              long replaces = id.map(OperatorResource::clusterId).orElse(0L);
              return carryOut(
                  "open",
                  "open the cluster" + id.map(" in place of cluster "::concat).orElse(""),
                  node.open(replaces, descent(body), MemberCommand.DEFAULT_MILLIS),
                  ProblemKind.OPEN_REFUSED,
                  http);
            });
  }

  private static List<String> descent(JsonBody body) {
    List<String> descent = body.fields().containsKey(DESCENT) ? body.texts(DESCENT) : List.of();
    if (!RestoreState.isDescent(descent)) {
      throw ProblemException.badRequest(
          "The field '%s' must have at most %d names of backups or ids of clusters."
              .formatted(DESCENT, RestoreState.MAX_DESCENT));
    }
    return descent;
  }

  private static long clusterId(String text) {
    if (!text.matches("\\p{XDigit}{16}") || text.matches("0+")) {
      throw ProblemException.badRequest(
          "The field '" + REPLACES + "' must be the id of a cluster: 16 hexadecimal digits.");
    }
    return HexFormat.fromHexDigitsToLong(text);
  }

  /// Carries out an admin command about the whole cluster.
  private Uni<Response> carryOut(
      String name,
      String wish,
      Uni<CommandResult> command,
      ProblemKind refused,
      RoutingContext http) {
    var request = new AdminCommand(name, Optional.empty(), wish, Callers.of(http).publicName());
    return log.audit(
            Callers.of(http), wish, () -> requireDone(node.noted(request, command), refused))
        .map(_ -> Response.noContent().build());
  }

  private static int replicas(JsonBody body) {
    Optional<Integer> replicas = body.number(REPLICATION);
    Optional<String> refusal =
        replicas.map(Replication::refusalOf).orElse(Optional.of("is missing"));
    if (refusal.isPresent()) {
      throw ProblemException.badRequest("The field '" + REPLICATION + "' " + refusal.get() + ".");
    }
    return replicas.orElseThrow();
  }

  /// Lets the remaining members of a council continue without the lost ones.
  @POST
  @Path("council:force")
  public Uni<ClusterView> force(@Context RoutingContext http) {
    return JsonBody.read(http, service, List.of(GIVE_UP))
        .map(body -> body.texts(GIVE_UP))
        .chain(
            names ->
                log.audit(
                    Callers.of(http),
                    "force the council, giving up " + names.stream().distinct().toList(),
                    () -> forceWithout(names, http)))
        .chain(node::cluster);
  }

  private Uni<CommandResult> forceWithout(List<String> names, RoutingContext http) {
    var request =
        new AdminCommand(
            "council-force", Optional.empty(), "force the council", Callers.of(http).publicName());
    return node.cluster()
        .map(view -> membersToGiveUp(view, names))
        .chain(
            lost ->
                requireDone(
                    node.noted(request, node.forceCouncil(lost)), ProblemKind.COUNCIL_NOT_LOST));
  }

  private static Response member(ClusterView view, MemberCommand request) {
    for (ClusterView.Member member : view.members()) {
      if (member.name().equals(request.name()) && isListed(member)) {
        return Response.accepted(member).build();
      }
    }
    if (request.verb() != MemberCommand.Verb.RECOMMISSION) {
      throw unknownMember(request.name());
    }
    // It had left the map, and is no member yet.
    return Response.ok(Map.of("name", request.name(), "replicas", 0)).build();
  }

  private static Uni<CommandResult> requireDone(Uni<CommandResult> command, ProblemKind refused) {
    return command.invoke(
        result -> {
          switch (result.kind()) {
            case DONE -> {
              // As asked.
            }
            case REFUSED -> throw exception(refused, result);
            case UNANSWERED -> throw exception(ProblemKind.STEWARD_SILENT, result);
          }
        });
  }

  private static ProblemException exception(ProblemKind kind, CommandResult result) {
    return new ProblemException(Problem.because(kind, result.reason()));
  }

  /// A member that is given up may have been evicted before.
  private static void requireMember(ClusterView view, MemberCommand request) {
    boolean givesUp = request.verb() == MemberCommand.Verb.GIVE_UP;
    boolean bringsBack =
        request.verb() == MemberCommand.Verb.RECOMMISSION
            && view.decommissioned().contains(request.name());
    if (!bringsBack
        && view.members().stream()
            .filter(m -> m.name().equals(request.name()))
            .noneMatch(m -> isListed(m) || givesUp && m.status().isPresent())) {
      throw unknownMember(request.name());
    }
  }

  private static boolean isListed(ClusterView.Member member) {
    return member.status().filter(status -> !status.isGone()).isPresent();
  }

  /// Of several members with one name, those that are away are meant.
  private static List<NodeId> membersToGiveUp(ClusterView view, List<String> names) {
    List<NodeId> ids = new ArrayList<>();
    for (String name : names) {
      var named =
          view.members().stream()
              .filter(m -> m.name().equals(name) && m.status().isPresent())
              .toList();
      if (named.isEmpty()) {
        throw unknownMember(name);
      }
      var away = named.stream().filter(m -> !m.stateLabel().equals("alive")).toList();
      (away.isEmpty() ? named : away).forEach(member -> ids.add(member.id()));
    }
    return ids;
  }

  private static ProblemException unknownMember(String name) {
    return new ProblemException(
        Problem.of(ProblemKind.NO_SUCH_MEMBER, "No member is named '" + name + "'."));
  }
}
