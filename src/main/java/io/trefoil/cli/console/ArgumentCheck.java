package io.trefoil.cli.console;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks that Java decoded the arguments and the names of folders correctly. It replaces every
/// character that the locale does not have, and a command would use a wrong key or a wrong file.
public final class ArgumentCheck {

  private static final Path TYPED = Path.of("/proc/self/cmdline");

  /// What Java puts in the place of bytes that it cannot decode.
  private static final String REPLACEMENT = "\ufffd";

  private ArgumentCheck() {}

  /// The problem with the arguments and the folders of this process; empty if there is none, or if
  /// it cannot be found out.
  public static Optional<String> problem() {
    String encoding = System.getProperty("sun.jnu.encoding");
    return problem(encoding, TYPED)
        .or(() -> problem(encoding, System.getProperty("user.dir"), System.getenv("HOME")));
  }

  /// The problem with a file that has the arguments as bytes.
  static Optional<String> problem(String encoding, Path typed) {
    try {
      ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(typed));
      var _ = (isUtf8(encoding) ? UTF_8 : US_ASCII).newDecoder().decode(bytes);
      return Optional.empty();
    } catch (CharacterCodingException _) {
      return Optional.of(message(encoding, "the arguments"));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /// The problem with the names of folders, as Java decoded them. A missing one is null.
  static Optional<String> problem(String encoding, String... folders) {
    return Stream.of(folders)
        .filter(Objects::nonNull)
        .filter(folder -> folder.contains(REPLACEMENT))
        .findFirst()
        .map(folder -> message(encoding, "the folder " + folder));
  }

  private static String message(String encoding, String what) {
    return isUtf8(encoding)
        ? "there are characters in " + what + " that are not UTF-8"
        : "the locale cannot represent the characters of "
            + what
            + " (it is "
            + encoding
            + "); set LC_ALL=C.UTF-8 and try again";
  }

  private static boolean isUtf8(String encoding) {
    return UTF_8.name().equals(encoding);
  }
}
