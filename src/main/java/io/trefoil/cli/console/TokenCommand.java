package io.trefoil.cli.console;

import io.trefoil.files.FileErrors;
import io.trefoil.runtime.access.ClientRights;
import io.trefoil.runtime.access.Grant;
import io.trefoil.runtime.access.TokenTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil token`: makes a token for a client, and adds its line to the token file of the nodes.
@Command(
    name = "token",
    header = "Make a token for a client of a store that needs tokens.",
    description = {
      "Adds a line with the token's name, roles and hash to the file, and prints the token.",
      "The file has no secrets. Name it in the setting trefoil.security.tokens of every node."
    },
    footer = {
      "  trefoil token shop --role writer:orders/ --role reader --file tokens",
      "  trefoil token admin --role operator --file tokens"
    })
public final class TokenCommand extends ResultCommand {

  private static final int RANDOM_BYTES = 32;

  @Parameters(paramLabel = "NAME", description = "A name for logs, without spaces.")
  private String name;

  @Option(
      names = "--role",
      required = true,
      paramLabel = "ROLE",
      description =
          "What the token allows: reader, writer, scripter (Lua at the Redis port) or operator."
              + " reader and writer can have a prefix"
              + " of keys, as in writer:orders/. Can be given several times.")
  private List<String> roles;

  @Option(
      names = "--file",
      required = true,
      paramLabel = "FILE",
      description = "The token file. It is created if it does not exist.")
  private Path file;

  /// 32 random bytes in hexadecimal digits, for tokens and keys.
  public static String newSecret() {
    byte[] random = new byte[RANDOM_BYTES];
    new SecureRandom().nextBytes(random);
    return HexFormat.of().formatHex(random);
  }

  @Override
  protected void run() {
    String token = newSecret();
    String line = name + " " + String.join(",", roles) + " " + TokenTable.hash(token) + "\n";
    try {
      List<Grant> grants = roles.stream().map(Grant::parse).toList();
      ClientRights rights = TokenTable.parse(List.of(line)).byHash().get(TokenTable.hash(token));
      if (rights == null || !rights.grants().equals(grants)) {
        throw new IllegalArgumentException(
            "a name cannot begin with #, and a prefix has its commas and spaces as %2C and %20");
      }
    } catch (IllegalArgumentException error) {
      throw new CommandFailedException(ExitCode.USAGE, error.getMessage());
    }
    try {
      // Somebody may have edited the file and left its last line without an end.
      String before = Files.exists(file) ? Files.readString(file) : "";
      TokenTable.parse(before.lines().toList());
      String end = before.isEmpty() || before.endsWith("\n") ? "" : "\n";
      Files.writeString(file, end + line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IllegalArgumentException error) {
      throw new CommandFailedException(
          ExitCode.USAGE, file + " is no file with tokens: " + error.getMessage());
    } catch (IOException error) {
      throw new CommandFailedException(
          ExitCode.USAGE, file + " cannot be written: " + FileErrors.sentence(error));
    }
    printResult(document().put("token", token), token);
  }
}
