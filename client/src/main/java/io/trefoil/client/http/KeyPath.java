package io.trefoil.client.http;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Writes keys and other texts into URLs. All bytes except the unreserved characters of RFC 3986 are
 * percent-encoded; in a path, slashes and colons are left, too. Clients and proxies remove the path
 * segments "", "." and "..", so a key with one of these is written as a query parameter.
 */
public final class KeyPath {

  private static final String UNRESERVED = "-._~";
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private KeyPath() {}

  /**
   * The path, with a query if the key needs one.
   *
   * @param resource the path before the key, such as {@code /v1/kv}
   */
  public static String of(String resource, String key) {
    return fitsPath(key) ? resource + "/" + encode(key, "/:") : resource + "?key=" + parameter(key);
  }

  /**
   * Like {@link #of(String,String)}, with one more query parameter. Its value is encoded, and its
   * name is not.
   */
  public static String of(String resource, String key, String name, String value) {
    return of(resource, key) + (fitsPath(key) ? "?" : "&") + name + "=" + parameter(value);
  }

  /** Percent-encodes a text as the value of a query parameter. */
  public static String parameter(String text) {
    return encode(text, "");
  }

  /**
   * Encodes a text as UTF-8.
   *
   * @throws IllegalArgumentException if it has half of a surrogate pair, which Java would turn into
   *     a question mark
   */
  public static byte[] utf8(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (!new String(bytes, StandardCharsets.UTF_8).equals(text)) {
      throw new IllegalArgumentException("a text has half of a surrogate pair, so it has no UTF-8");
    }
    return bytes;
  }

  private static boolean fitsPath(String key) {
    String path = "/" + key + "/";
    return !path.contains("//") && !path.contains("/./") && !path.contains("/../");
  }

  private static String encode(String text, String alsoPlain) {
    StringBuilder encoded = new StringBuilder();
    for (byte b : utf8(text)) {
      if (isPlain((char) (b & 0xff), alsoPlain)) {
        encoded.append((char) b);
      } else {
        HEX.toHexDigits(encoded.append('%'), b);
      }
    }
    return encoded.toString();
  }

  private static boolean isPlain(char c, String alsoPlain) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || (c >= '0' && c <= '9')
        || UNRESERVED.indexOf(c) >= 0
        || alsoPlain.indexOf(c) >= 0;
  }
}
