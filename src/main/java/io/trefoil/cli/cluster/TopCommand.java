package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.JsonTable;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.cli.console.Table;
import io.trefoil.cli.console.TextWidth;
import io.trefoil.client.http.HttpCall;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `trefoil top`: shows what the clients of the whole cluster ask for.
@Command(
    name = "top",
    header = "Show the busiest keys and clients, and slow and refused requests.",
    description =
        "Covers all nodes and both protocols. The amounts are those of the last minute, estimated"
            + " from samples. TIME is the sum of the times from request to answer. A name is hidden"
            + " if the token may not read the key, or is not an operator's.",
    footer = {"  trefoil top", "  trefoil top --by bytes", "  trefoil top --json"})
public final class TopCommand extends ResultCommand {

  private static final int ROWS = 10;

  /// What the busiest have most of.
  enum Measure {
    REQUESTS("requests"),
    BYTES("bytes"),
    TIME("seconds");

    final String field;

    Measure(String field) {
      this.field = field;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Mixin private EndpointOptions nodes;

  @Option(
      names = "--by",
      paramLabel = "MEASURE",
      defaultValue = "time",
      description = "The order: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
  private Measure by;

  @Override
  protected void run() {
    JsonNode view = nodes.json(HttpCall.get("/v1/cluster/traffic"), "total");
    if (isJson()) {
      console.json(view);
      return;
    }
    JsonNode total = view.path("total");
    long requests = total.path("requests").asLong();
    console.print(
        requests == 0
            ? "No requests in the last minute."
            : String.format(
                Locale.ROOT,
                "%,d requests with %s in the last %.0f s.",
                requests,
                Table.size(total.path("bytes").asLong()),
                Math.ceil(view.path("seconds").asDouble())));
    if (!view.path("missing").isEmpty()) {
      console.print("Not included: " + JsonTable.text(view.path("missing")));
    }
    if (requests > 0) {
      printRanking("key", view.path("keys"), total);
      printRanking("client", view.path("clients"), total);
    }
    printRequests("Latest slow requests", view.path("slow"));
    printRequests("Latest requests that were refused for a limit", view.path("refused"));
  }

  private void printRanking(String kind, JsonNode loads, JsonNode total) {
    console.print("");
    if (loads.isEmpty()) {
      console.print("No " + kind + " stands out.");
      return;
    }
    var table =
        new Table(List.of("SHARE", "REQUESTS", "BYTES", "TIME", kind.toUpperCase(Locale.ROOT)));
    double whole = total.path(by.field).asDouble();
    loads
        .valueStream()
        .sorted(Comparator.comparingDouble(load -> -load.path(by.field).asDouble()))
        .limit(ROWS)
        .map(
            load ->
                List.of(
                    Math.round(100 * load.path(by.field).asDouble() / whole) + " %",
                    String.format(Locale.ROOT, "%,d", load.path("requests").asLong()),
                    Table.size(load.path("bytes").asLong()),
                    seconds(load),
                    nameOf(load.path("name"))))
        .forEach(table::row);
    table.lines().forEach(console::print);
  }

  private void printRequests(String title, JsonNode requests) {
    console.print("");
    console.print(title + (requests.isEmpty() ? ": none" : ":"));
    for (JsonNode each : requests.valueStream().limit(ROWS).toList()) {
      long count = each.path("count").asLong();
      console.print(
          each.path("time").asText().replaceFirst("\\.[0-9]+", "")
              + "  "
              + JsonTable.text(each.path("request"))
              + (each.hasNonNull("key") ? " " + JsonTable.text(each.path("key")) : "")
              + (" by " + nameOf(each.path("client")))
              + (", on " + JsonTable.text(each.path("node")))
              + (each.hasNonNull("seconds") ? ", " + seconds(each) : "")
              + (count > 1 ? " (" + count + " times)" : ""));
      TextWidth.wrap("  ", JsonTable.text(each.path("cause"))).forEach(console::print);
    }
  }

  private static String nameOf(JsonNode name) {
    return name.isTextual() ? JsonTable.text(name) : "(hidden)";
  }

  private static String seconds(JsonNode json) {
    return String.format(Locale.ROOT, "%,.2f s", json.path("seconds").asDouble());
  }
}
