package io.trefoil.api.access;

import io.trefoil.service.Budget;
import io.trefoil.service.Caller;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/// Keeps the [Caller] of a request in the request's context.
public final class Callers {

  private static final String CALLER = "trefoil.caller";

  private Callers() {}

  /// The request is authenticated.
  public static void set(RoutingContext http, Caller caller) {
    http.put(CALLER, caller);
  }

  /// Empty if the request needs no token, or has no valid one.
  public static Optional<Caller> find(RoutingContext http) {
    return Optional.ofNullable(http.get(CALLER));
  }

  /// The caller of a request that is authenticated.
  public static Caller of(RoutingContext http) {
    return find(http).orElseThrow();
  }

  /// Counts a request in a budget until its answer ends.
  ///
  /// @throws ProblemException if there is no room, or if the client has left: the end of that
  ///   request would never be reported
  public static void count(RoutingContext http, Budget budget) {
    if (http.response().closed()) {
      throw new ProblemException(Problem.of(ProblemKind.REQUEST_TIMEOUT, "The client broke off."));
    }
    Budget.Hold hold = budget.take(of(http).client(), 1);
    http.addEndHandler(_ -> hold.close());
  }
}
