package io.trefoil.cli.access;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.ResultCommand;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil token`: makes a token for a client, and adds its line to the token file of the nodes.
@Command(
    name = "token",
    subcommands = {TokenListCommand.class, TokenRevokeCommand.class, TokenWhoamiCommand.class},
    header = "Make a token for a client; list and revoke tokens.",
    description = {
      "Adds a line with the token's name, roles and hash to the file, and prints the token.",
      "The file has no secrets. Name it in the setting trefoil.security.tokens of every node."
    },
    footer = {
      "  trefoil token shop --role writer:orders/ --role reader --file tokens",
      "  trefoil token admin --role operator --file tokens",
      "  trefoil token revoke shop --file tokens"
    })
public final class TokenCommand extends ResultCommand {

  @Parameters(paramLabel = "NAME", arity = "0..1", description = "A name for logs, without spaces.")
  private String name;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      description =
          "What the token allows: reader, writer, scripter (Lua at the Redis port), backup or operator."
              + " reader and writer can have a prefix"
              + " of keys, as in writer:orders/. Can be given several times.")
  private List<String> roles;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "The token file. It is created if it does not exist.")
  private Path file;

  @Override
  protected void run() {
    // As required options, picocli would want them for the subcommands, too.
    if (name == null || roles == null || file == null) {
      throw new CommandFailedException(
          ExitCode.USAGE, "a new token needs NAME, --role and --file; see 'trefoil help token'");
    }
    String token = new TokenFile(file).add(name, roles);
    printResult(document().put("token", token), token);
  }
}
