package io.trefoil.cli.client;

import io.trefoil.client.http.Credentials;
import io.trefoil.files.FileErrors;
import io.trefoil.files.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads headers that are sent with every request, such as credentials for a proxy. They come from
/// a file, because other users of a machine can read arguments. No message shows a value.
final class HeaderFile {

  private static final Pattern HEADER =
      Pattern.compile("([!#$%&'*+.^_`|~A-Za-z0-9-]+):[ \\t]*([\\x20-\\x7e]+)");

  private HeaderFile() {}

  /// Reads lines of the form `Name: value`; empty lines and lines that begin with # are skipped.
  ///
  /// @return names and values, alternating
  /// @throws IllegalArgumentException if the file cannot be read or a line is no header
  static List<String> read(Path file) {
    List<String> headers = new ArrayList<>();
    int number = 0;
    for (String line : textOf(file).lines().toList()) {
      number++;
      if (!line.isBlank() && !line.startsWith("#")) {
        Matcher header = HEADER.matcher(line.strip());
        if (!header.matches()) {
          throw new IllegalArgumentException(
              "line " + number + " of " + file + " is not of the form 'Name: value'");
        }
        if (!Credentials.canBeSet(header.group(1))) {
          throw new IllegalArgumentException(
              "line " + number + " of " + file + ": " + header.group(1) + " cannot be set");
        }
        headers.add(header.group(1));
        headers.add(header.group(2));
      }
    }
    return headers;
  }

  /// The header for the token in a file.
  ///
  /// @throws IllegalArgumentException if the file cannot be read or has no token
  static List<String> ofToken(Path file) {
    return List.of("Authorization", "Bearer " + Credentials.tokenIn(file, textOf(file)));
  }

  private static String textOf(Path file) {
    try {
      return TextFile.read(file);
    } catch (IOException e) {
      throw new IllegalArgumentException(FileErrors.message(file, e), e);
    }
  }
}
