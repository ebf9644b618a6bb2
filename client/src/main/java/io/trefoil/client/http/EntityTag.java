package io.trefoil.client.http;

/**
 * Converts between a version and its form in the headers {@code ETag} and {@code If-Match}, where
 * it has quotes (RFC 9110, section 8.8.3).
 */
public final class EntityTag {

  private EntityTag() {}

  /**
   * Puts a version in quotes. {@code *} and tags that are already quoted or weak stay unchanged.
   */
  public static String quoted(String typed) {
    return typed.equals("*") || typed.startsWith("\"") || typed.startsWith("W/")
        ? typed
        : "\"" + typed + "\"";
  }

  /** Removes the quotes around a tag, if it has any. */
  public static String bare(String header) {
    boolean inQuotes = header.length() >= 2 && header.startsWith("\"") && header.endsWith("\"");
    return inQuotes ? header.substring(1, header.length() - 1) : header;
  }
}
