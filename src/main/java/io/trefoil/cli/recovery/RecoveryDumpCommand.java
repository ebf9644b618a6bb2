package io.trefoil.cli.recovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.http.Json;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.runtime.disk.SetAsideValues;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil recovery dump`: prints the values of a store that a node has set aside.
@Command(
    name = "dump",
    header = "Print the values of a store that a node has set aside.",
    description =
        "A node that others have given up keeps its old store in the folder set-aside of its data directory."
            + " Run this on that machine, as the node's user; the node may be running. Each value is a line of JSON, which"
            + " 'trefoil load' reads. Deleted and expired keys are left out.",
    footer = {
      "  trefoil recovery dump /var/lib/trefoil/data/set-aside/1 > values.jsonl",
      "  trefoil recovery dump data/set-aside/1 --prefix orders/"
    })
public final class RecoveryDumpCommand extends ResultCommand {

  @Parameters(paramLabel = "DIR", description = "A numbered folder in set-aside.")
  private Path folder;

  @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys that begin with this.")
  private String prefix = "";

  @Override
  protected void run() {
    try {
      SetAsideValues.forEach(
          folder,
          (key, record) -> {
            if (key.text().startsWith(prefix)) {
              console.print(OneLine.json(json(key, record)));
            }
          });
    } catch (IOException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage());
    }
  }

  private static ObjectNode json(Key key, Record record) {
    Value value = record.value().orElseThrow();
    ObjectNode json =
        document()
            .put("key", key.text())
            .put("version", record.version().tag())
            .put("contentType", value.contentType());
    if (record.expiresAtMillis() != 0) {
      json.put("expires", Instant.ofEpochMilli(record.expiresAtMillis()).toString());
    }
    return Json.putValue(json, value.bytes());
  }
}
