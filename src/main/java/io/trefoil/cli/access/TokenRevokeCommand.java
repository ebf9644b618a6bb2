package io.trefoil.cli.access;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil token revoke`: removes tokens from a file.
@Command(
    name = "revoke",
    header = "Remove the tokens with a name from a token file.",
    description = "A node refuses them two seconds after it has the changed file.",
    footer = {
      "  trefoil token revoke shop --file tokens",
      "  trefoil token revoke shop --hash 9f86d081 --file tokens    # only one of several"
    })
public final class TokenRevokeCommand extends ResultCommand {

  @Parameters(paramLabel = "NAME", description = "The name of the token.")
  private String name;

  @Option(
      names = "--hash",
      paramLabel = "DIGITS",
      description = "Only the token whose hash begins so, as 'trefoil token list' shows it.")
  private String hash = "";

  @Option(names = "--file", required = true, paramLabel = "FILE", description = "The token file.")
  private Path file;

  @Override
  protected void run() {
    var tokens = new TokenFile(file);
    long operators = operatorsIn(tokens);
    long count = tokens.revoke(name, hash);
    if (operatorsIn(tokens) < operators) {
      console.message(
          "that was an operator; %d are left. A node that used it cannot wait for a safe stop"
              .formatted(operatorsIn(tokens)));
    }
    if (count == 0) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          file + " has no token '" + name + "'" + (hash.isEmpty() ? "" : " with that hash"));
    }
    printResult(
        document().put("name", name).put("revoked", count),
        "removed %s of %s; every node must get %s"
            .formatted(count == 1 ? "the token" : count + " tokens", name, file));
  }

  private static long operatorsIn(TokenFile tokens) {
    return tokens.read().byHash().values().stream()
        .filter(rights -> rights.allow(Need.of(Role.OPERATOR)))
        .count();
  }
}
