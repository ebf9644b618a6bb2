package io.trefoil.resp.server;

import io.smallrye.mutiny.Uni;
import io.trefoil.redis.Reply;
import io.trefoil.resp.AllowedCommand;
import io.trefoil.resp.CommandPlan;
import io.trefoil.resp.PlanRun;
import io.trefoil.resp.Session;
import java.util.function.Supplier;

/// What is left to do for a command that was accepted.
sealed interface CommandWork {

  /// It needs one key, and can share an operation with its neighbours.
  record OnKey(AllowedCommand command, CommandPlan plan) implements CommandWork {}

  /// It runs when all earlier commands have ended, and later ones wait for it.
  record Alone(Supplier<Uni<Reply>> run) implements CommandWork {}

  static CommandWork of(Session session, CommandPlan plan) {
    return plan.parts().size() == 1
        ? new OnKey(session.allow(plan.parts().getFirst()), plan)
        : new Alone(() -> PlanRun.of(session, plan));
  }
}
