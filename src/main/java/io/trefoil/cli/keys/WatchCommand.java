package io.trefoil.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.Failures;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.Subcommand;
import io.trefoil.client.Change;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilException;
import io.trefoil.client.Watch;
import io.trefoil.client.WatchListener;
import io.trefoil.core.model.Key;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil watch`: prints the keys that change.
@Command(
    name = "watch",
    header = "Print keys when they change, until Ctrl-C.",
    description =
        "Prints one line for each change: put, delete or expire, the key, and its version. Changes"
            + " that soon follow each other may be one line. If the node stops, the command goes on"
            + " at the next one and misses nothing. The line 'begin' says that changes before it"
            + " were not seen. It outlasts an outage, and says so on standard error.",
    footer = {
      "  trefoil watch",
      "  trefoil watch orders/ --values -e localhost:8080,localhost:8081",
      "  trefoil watch --key leader --json"
    })
public final class WatchCommand extends Subcommand implements WatchListener {

  @Mixin private EndpointOptions nodes;

  @Parameters(
      arity = "0..1",
      paramLabel = "PREFIX",
      defaultValue = "",
      description = "Only keys that begin with this text.")
  private String prefix;

  @Option(names = "--key", paramLabel = "KEY", description = "Only this key.")
  private Key key;

  @Option(names = "--values", description = "Print the new values too.")
  private boolean values;

  @Option(names = "--json", description = "Print one JSON document per line.")
  private boolean json;

  private Trefoil store;

  @Override
  protected void run() throws InterruptedException {
    if (key != null && !prefix.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.USAGE, "both PREFIX and --key are given; use one of them");
    }
    Watch.Option[] options =
        values
            ? new Watch.Option[] {Watch.Option.NO_WAIT}
            : new Watch.Option[] {Watch.Option.NO_WAIT, Watch.Option.KEYS_ONLY};
    store = nodes.client();
    try {
      (key == null
              ? store.watchPrefix(prefix, this, options)
              : store.watch(key.text(), this, options))
          .await();
    } finally {
      store.close();
    }
  }

  @Override
  public void onBegin() {
    print("begin", JsonNodeFactory.instance.objectNode().put("resumed", false));
  }

  @Override
  public void onChange(Change change) {
    print(change.kind().name().toLowerCase(Locale.ROOT), change.json().deepCopy());
  }

  @Override
  public void onOutage(TrefoilException cause) {
    console.message(Failures.outage(cause.problem()));
  }

  @Override
  public void onRecovery() {
    console.message("the watch goes on");
  }

  @Override
  public void onListenerError(Exception cause) {
    throw cause instanceof RuntimeException unchecked
        ? unchecked
        : new IllegalStateException(cause);
  }

  @Override
  public void onError(Throwable cause) {
    // The command ends with it.
  }

  private void print(String name, ObjectNode event) {
    console.print(json ? event.put("event", name).toString() : line(name, event));
    if (console.isOutputClosed()) {
      store.close();
    }
  }

  private static String line(String name, JsonNode event) {
    if (!event.has("key")) {
      return name;
    }
    String change =
        "%s %s %s"
            .formatted(
                name, OneLine.of(event.path("key").asText()), event.path("version").asText());
    boolean hasValue = event.has("value") || event.has("base64");
    return hasValue ? change + "\t" + OneLine.value(event) : change;
  }
}
