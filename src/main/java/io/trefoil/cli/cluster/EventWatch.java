package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.Failures;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.JsonTable;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.Trefoil;
import io.trefoil.client.http.EventListener;
import io.trefoil.client.http.Transport;
import java.util.Optional;
import java.util.stream.Collectors;

/// Prints the events of the cluster, one per line, as text or as JSON.
final class EventWatch implements EventListener {

  private final Console console;
  private final boolean json;

  EventWatch(Console console, boolean json) {
    this.console = console;
    this.json = json;
  }

  /// Prints the events of the first node that sends any. When its stream ends, it continues with
  /// the next node. Returns when nobody reads the output any more.
  ///
  /// @throws CommandFailedException if a node refuses the request
  void follow(EndpointOptions nodes) throws InterruptedException {
    try (Trefoil store = nodes.client()) {
      Optional<RequestProblem> refusal =
          store.unwrap(Transport.class).follow("/v1/cluster/events", this);
      if (refusal.isPresent()) {
        throw Failures.of(refusal.get());
      }
    }
  }

  @Override
  public void onOutage(RequestProblem cause) {
    console.message(Failures.outage(cause));
  }

  @Override
  public void onRecovery() {
    console.message("the watch goes on");
  }

  @Override
  public boolean onEvent(String name, ObjectNode event) {
    console.print(json ? event.put("event", name).toString() : line(name, event));
    return !console.isOutputClosed();
  }

  private static String line(String name, ObjectNode event) {
    String fields =
        event
            .propertyStream()
            .filter(field -> !field.getKey().equals("at") && !field.getKey().equals("node"))
            .map(field -> field.getKey() + " " + JsonTable.parts(field.getValue(), " "))
            .collect(Collectors.joining(", "));
    return "%s  %s  %s  %s"
        .formatted(event.path("at").asText(), event.path("node").asText(), name, fields)
        .stripTrailing();
  }
}
