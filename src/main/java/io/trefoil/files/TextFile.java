package io.trefoil.files;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.yaml.snakeyaml.reader.UnicodeReader;

/// Reads the text files that users bring. They are in UTF-8, or in UTF-16 with a byte order mark.
/// The mark is no part of the text. Other bytes cause a [CharacterCodingException], which
/// [FileErrors] explains.
public final class TextFile {

  private TextFile() {}

  /// The text of a stream.
  public static BufferedReader open(InputStream bytes) {
    return new BufferedReader(new UnicodeReader(bytes));
  }

  /// The whole text of a file.
  public static String read(Path file) throws IOException {
    try (InputStream bytes = Files.newInputStream(file)) {
      return requireText(open(bytes).readAllAsString());
    }
  }

  /// Refuses zero characters. They are valid UTF-8, but come from a binary file, or from UTF-16
  /// without a mark.
  public static String requireText(String text) throws CharacterCodingException {
    if (text.indexOf(0) >= 0) {
      throw new CharacterCodingException();
    }
    return text;
  }

  /// Adds text to a file in the file's own encoding, and creates the file if it is missing.
  public static void append(Path file, String text) throws IOException {
    try (var out =
            Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        var reader = new UnicodeReader(Files.newInputStream(file))) {
      // The reader knows the encoding only after a read.
      var _ = reader.read();
      out.write(text.getBytes(Charset.forName(reader.getEncoding())));
    }
  }
}
