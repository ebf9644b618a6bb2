package io.trefoil.cli.access;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.files.FileErrors;
import io.trefoil.files.TextFile;
import io.trefoil.runtime.access.ClientRights;
import io.trefoil.runtime.access.Grant;
import io.trefoil.runtime.access.TokenTable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/// A file with the lines of a [TokenTable]. It is changed in place, so that it keeps its owner and
/// its links. All methods throw a [CommandFailedException] if it is wrong or cannot be used.
record TokenFile(Path path) {

  /// The tokens.
  TokenTable read() {
    return tableOf(text());
  }

  /// Adds the line of a new token, and creates the file if it is missing.
  ///
  /// @return the token
  String add(String name, List<String> roles) {
    String token = TokenTable.newSecret();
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
    String before = Files.exists(path) ? text() : "";
    tableOf(before);
    // Somebody may have edited the file and left its last line without an end.
    String end = before.isEmpty() || before.endsWith("\n") ? "" : "\n";
    try {
      TextFile.append(path, end + line);
    } catch (IOException error) {
      throw unwritable(error);
    }
    return token;
  }

  /// Removes the lines with a name whose hashes begin with a text.
  ///
  /// @return how many there were
  long revoke(String name, String hash) {
    String before = text();
    tableOf(before);
    List<String> kept = before.lines().filter(line -> !isOf(line, name, hash)).toList();
    byte[] after =
        kept.stream()
            .map(line -> line + "\n")
            .collect(Collectors.joining())
            .getBytes(StandardCharsets.UTF_8);
    long removed = before.lines().count() - kept.size();
    if (removed > 0) {
      // The file is not emptied first: on a full disk, it might stay empty.
      try (var file = new RandomAccessFile(path.toFile(), "rws")) {
        file.write(after);
        file.setLength(after.length);
      } catch (IOException error) {
        throw unwritable(error);
      }
    }
    return removed;
  }

  private static boolean isOf(String line, String name, String hash) {
    String[] fields = TokenTable.fieldsOf(line);
    return fields.length == 3 && fields[0].equals(name) && fields[2].startsWith(hash);
  }

  private String text() {
    try {
      return TextFile.read(path);
    } catch (IOException error) {
      throw new CommandFailedException(ExitCode.USAGE, FileErrors.message(path, error));
    }
  }

  private TokenTable tableOf(String text) {
    try {
      return TokenTable.parse(text.lines().toList());
    } catch (IllegalArgumentException error) {
      throw new CommandFailedException(
          ExitCode.USAGE, path + " is no file with tokens: " + error.getMessage());
    }
  }

  private CommandFailedException unwritable(IOException error) {
    return new CommandFailedException(
        ExitCode.USAGE, path + " cannot be written: " + FileErrors.message(error));
  }
}
