package io.trefoil.runtime.health;

import io.trefoil.runtime.NodeStatus;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;

/// Liveness: the node starts or its event loop runs, and neither node nor store has failed. It
/// ignores the state of the cluster: to restart this process would not bring other nodes back.
@Liveness
@Singleton
public class LoopCheck implements HealthCheck {

  private final NodeStatus status;

  /// A check of this process's node.
  @Inject
  public LoopCheck(NodeStatus status) {
    this.status = status;
  }

  @Override
  public HealthCheckResponse call() {
    var response = HealthCheckResponse.named("node-loop").status(status.isLive());
    status.failure().ifPresent(reason -> response.withData("reason", reason));
    return response.build();
  }
}
