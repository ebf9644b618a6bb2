package io.trefoil.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.CountedKeys;
import io.trefoil.service.problem.ProblemException;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// Where the keys of the Redis protocol are stored. There, a key is a database and a *name* of any
/// bytes.
///
/// In database 0, a name that is a valid key outside `trefoil/` is that key. Every other name is
/// *escaped*: it is stored under `trefoil/resp/DATABASE/`, with `%XX` for the percent sign and for
/// each byte that is not visible ASCII.
public final class StoredKeys {

  /// The number of databases. The first is 0.
  public static final int DATABASES = 16;

  /// A key with this prefix is never the plain form of a name. A name that begins with it is
  /// escaped.
  public static final String RESERVED = CountedKeys.RESERVED;

  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private StoredKeys() {}

  /// The key under which a name is stored.
  ///
  /// @throws ProblemException if it would be too long
  public static Key of(int database, byte[] name) {
    if (name.length > Key.MAX_BYTES) {
      throw ProblemException.badKey(
          "The key has %d bytes; a key has at most %d.".formatted(name.length, Key.MAX_BYTES));
    }
    Optional<String> plain = plain(database, name);
    String text = plain.orElseGet(() -> escaped(database, name));
    if (text.length() > Key.MAX_BYTES) {
      throw ProblemException.badKey(
          "The key has %d bytes when it is percent-escaped under %s; a key has at most %d."
              .formatted(text.length(), folder(database), Key.MAX_BYTES));
    }
    return new Key(text);
  }

  /// The name whose key this is; empty if no name of that database has it.
  public static Optional<byte[]> nameOf(int database, Key key) {
    String text = key.text();
    if (!text.startsWith(RESERVED)) {
      return database == 0 ? Optional.of(key.utf8()) : Optional.empty();
    }
    return Optional.of(folder(database))
        .filter(text::startsWith)
        .map(folder -> unescape(text.substring(folder.length())))
        .filter(name -> plain(database, name).isEmpty() && escaped(database, name).equals(text));
  }

  /// The key prefixes to list in order to find all names that start with `beginning`: first the
  /// prefix of the plain names, then that of the escaped names. A prefix is left out if no such
  /// name can exist. A listing may also find other keys, so the caller must filter it.
  public static List<String> prefixes(int database, byte[] beginning) {
    List<String> prefixes = new ArrayList<>();
    if (beginning.length > Key.MAX_BYTES) {
      return prefixes;
    }
    // The beginning may end within a character, which has up to four bytes.
    for (int cut = 0; database == 0 && cut <= Math.min(3, beginning.length); cut++) {
      Optional<String> text = text(Arrays.copyOf(beginning, beginning.length - cut));
      if (text.isPresent()) {
        text.filter(each -> !each.startsWith(RESERVED)).ifPresent(prefixes::add);
        break;
      }
    }
    String escaped = escaped(database, beginning);
    if (escaped.length() <= Key.MAX_BYTES) {
      prefixes.add(escaped);
    }
    return prefixes;
  }

  static String escaped(int database, byte[] name) {
    var text = new StringBuilder(folder(database));
    for (byte each : name) {
      if (each > ' ' && each < 0x7f && each != '%') {
        text.append((char) each);
      } else {
        HEX.toHexDigits(text.append('%'), each);
      }
    }
    return text.toString();
  }

  private static String folder(int database) {
    return RESERVED + "resp/" + database + "/";
  }

  private static Optional<String> plain(int database, byte[] name) {
    return database == 0 && name.length > 0
        ? text(name).filter(text -> !text.startsWith(RESERVED))
        : Optional.empty();
  }

  /// Empty unless the bytes are UTF-8.
  private static Optional<String> text(byte[] bytes) {
    String text = new String(bytes, UTF_8);
    boolean isValid = text.indexOf(0xfffd) < 0 || Arrays.equals(text.getBytes(UTF_8), bytes);
    return isValid ? Optional.of(text) : Optional.empty();
  }

  private static byte[] unescape(String text) {
    var name = new ByteArrayOutputStream(text.length());
    for (int at = 0; at < text.length(); ) {
      boolean isEscape =
          text.charAt(at) == '%'
              && at + 2 < text.length()
              && HexFormat.isHexDigit(text.charAt(at + 1))
              && HexFormat.isHexDigit(text.charAt(at + 2));
      name.write(isEscape ? HexFormat.fromHexDigits(text, at + 1, at + 3) : text.charAt(at));
      at += isEscape ? 3 : 1;
    }
    return name.toByteArray();
  }
}
