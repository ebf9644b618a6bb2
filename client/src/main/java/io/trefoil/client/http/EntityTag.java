package io.trefoil.client.http;

/** Converts version tags between HTTP, where they have quotes, and everything else. */
public final class EntityTag {

  private EntityTag() {}

  /** The tag for HTTP: in quotes, except {@code *}. */
  public static String quoted(String typed) {
    return typed.equals("*") || typed.startsWith("\"") || typed.startsWith("W/")
        ? typed
        : "\"" + typed + "\"";
  }

  /** The tag without quotes, for output that can be typed again. */
  public static String bare(String header) {
    boolean inQuotes = header.length() >= 2 && header.startsWith("\"") && header.endsWith("\"");
    return inQuotes ? header.substring(1, header.length() - 1) : header;
  }
}
