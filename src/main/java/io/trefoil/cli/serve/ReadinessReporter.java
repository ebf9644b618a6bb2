package io.trefoil.cli.serve;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.trefoil.cli.console.Console;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.view.ClusterView;
import io.trefoil.runtime.view.ClusterView.Member;
import java.time.Duration;

/// Prints a message when the node is ready. Until then it prints what the node is waiting for.
final class ReadinessReporter {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /// The reason for waiting is checked after this many polls, and printed if it is a new one.
  private static final int POLLS_PER_MESSAGE = 50;

  private final NodeFacade node;
  private final Console console;
  private final boolean json;

  ReadinessReporter(NodeFacade node, Console console, boolean json) {
    this.node = node;
    this.console = console;
    this.json = json;
  }

  /// Waits until the node is ready, then prints that it is.
  void awaitReady() {
    String printed = "";
    try {
      for (int poll = 1; !node.readiness().ready(); poll++) {
        String reason = node.readiness().reason();
        if (poll % POLLS_PER_MESSAGE == 0 && !reason.equals(printed)) {
          console.message(reason);
          printed = reason;
        }
        Thread.sleep(POLL_INTERVAL);
      }
      report(node.cluster().await().indefinitely());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void report(ClusterView view) {
    view.members().stream()
        .filter(member -> member.id().equals(node.id()))
        .findFirst()
        .ifPresent(member -> report(view, member));
  }

  private void report(ClusterView view, Member member) {
    if (json) {
      console.json(
          JsonNodeFactory.instance
              .objectNode()
              .put("name", member.name())
              .put("id", member.id().toString())
              .put("http", member.http())
              .put("peer", member.peer())
              .put("cluster", view.name())
              .put("epoch", view.epoch()));
      return;
    }
    console.print(
        "%s is ready: HTTP %s, peers %s, cluster %s with map %d"
            .formatted(member.name(), member.http(), member.peer(), view.name(), view.epoch()));
  }
}
