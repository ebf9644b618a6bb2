package io.trefoil.cli.serve;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.runtime.disk.DiskCheck;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `trefoil check-disk`: checks a data directory for damage.
@Command(
    name = "check-disk",
    header = "Check a node's data directory for damage.",
    description =
        "Reads all data, verifies every checksum, and checks that the data is consistent. The node"
            + " must not be running. Nothing is changed. If anything is wrong, the exit code is 1.",
    footer = {"  trefoil check-disk /var/lib/trefoil/data", "  trefoil check-disk data --json"})
public final class CheckDiskCommand extends ResultCommand {

  /// The number of registers is not known in advance; the progress bar extends itself.
  private static final long UNKNOWN = -1;

  @Parameters(paramLabel = "DIR", description = "The node's data directory.")
  private Path directory;

  @Override
  protected void run() {
    DiskCheck check = check();
    if (isJson()) {
      console.json(json(check));
    } else {
      check.messages().forEach(console::print);
      console.print(summary(check));
    }
    setExitCode((check.findings() == 0 ? ExitCode.OK : ExitCode.REFUSED).code());
  }

  private DiskCheck check() {
    try (Progress progress = Progress.of(console, "Checking", UNKNOWN)) {
      return DiskCheck.of(directory, progress::stepTo);
    } catch (IOException e) {
      throw new CommandFailedException(ExitCode.REFUSED, e.getMessage());
    }
  }

  private static String summary(DiskCheck check) {
    return "node %s, run %d, map %d: %d registers, %d bytes, %s"
        .formatted(
            check.node().orElse("unknown"),
            check.run(),
            check.epoch(),
            check.registers(),
            check.bytes(),
            check.findings() == 0 ? "no problems" : check.findings() + " problems");
  }

  private static ObjectNode json(DiskCheck check) {
    ObjectNode json = document();
    json.put("node", check.node().orElse(null))
        .put("run", check.run())
        .put("epoch", check.epoch())
        .put("registers", check.registers())
        .put("bytes", check.bytes())
        .put("findings", check.findings());
    check.damaged().forEach(json.putArray("damagedPartitions")::add);
    check.messages().forEach(json.putArray("told")::add);
    return json;
  }
}
