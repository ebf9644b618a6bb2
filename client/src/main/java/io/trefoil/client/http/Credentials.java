package io.trefoil.client.http;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The token and the extra headers that go with every request. Error messages never show their
 * values. Thread-safe.
 */
public final class Credentials {

  /** As in RFC 6750. */
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]+=*");

  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Supplier<List<String>> source;
  private volatile List<String> headers;
  private final Optional<Path> file;
  private volatile Optional<String> token;
  private volatile long readAt = System.nanoTime();

  /**
   * Checks the headers and the token.
   *
   * @param headers names and values, alternating
   * @param token the bearer token; empty for none
   * @param file the file that the token came from, if any. While requests are sent, it is read
   *     again once a second
   * @throws IllegalArgumentException if a header cannot be set or is not printable ASCII, or if the
   *     token has characters that RFC 6750 does not allow
   */
  public Credentials(List<String> headers, Optional<String> token, Optional<Path> file) {
    this(() -> headers, token, file);
  }

  /** The same with headers that are asked for again whenever the token's file would be read. */
  public Credentials(Supplier<List<String>> source, Optional<String> token, Optional<Path> file) {
    this.source = source;
    this.headers = List.copyOf(source.get());
    for (int i = 0; i < headers.size(); i += 2) {
      if (!canBeSet(headers.get(i)) || !HttpCall.isPrintable(headers.get(i + 1))) {
        throw new IllegalArgumentException(
            "the header " + headers.get(i) + " cannot be set, or its value is not printable ASCII");
      }
    }
    if (token.isPresent() && !TOKEN.matcher(token.get()).matches()) {
      throw new IllegalArgumentException("the token is empty, or has characters that no token has");
    }

    this.token = token;
    // A pipe can be read only once.
    this.file = file.filter(Files::isRegularFile);
  }

  /**
   * Whether an application may set this header: its name is valid, and the HTTP client does not set
   * it itself.
   */
  public static boolean canBeSet(String name) {
    return name.matches("[-!#$%&'*+.^_`|~A-Za-z0-9]+")
        && !name.matches("(?i)Connection|Content-Length|Expect|Host|Transfer-Encoding|Upgrade");
  }

  /**
   * Reads a token from a file that contains nothing else, apart from white space and a byte order
   * mark.
   *
   * @throws IllegalArgumentException if the file cannot be read or has no token
   */
  public static String readToken(Path file) {
    try {
      String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      return tokenIn(file, text.replace("\uFEFF", ""));
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  /** The same as {@link #readToken} for a file whose text has been read already. */
  public static String tokenIn(Path file, String text) {
    if (!TOKEN.matcher(text.strip()).matches()) {
      throw new IllegalArgumentException(file + " must have one line, with a token, in UTF-8");
    }
    return text.strip();
  }

  static IllegalArgumentException unreadable(Path file, IOException error) {
    return new IllegalArgumentException(file + reason(error), error);
  }

  private static String reason(IOException error) {
    if (error instanceof NoSuchFileException) {
      return " does not exist";
    }
    return error instanceof AccessDeniedException
        ? " cannot be opened: access denied"
        : ": " + error.getMessage();
  }

  /** Whether requests carry a token, or other credentials. */
  public boolean areSecret() {
    return token.isPresent() || has("Authorization") || has("Proxy-Authorization");
  }

  boolean has(String header) {
    return !headers.isEmpty() && headers.stream().anyMatch(header::equalsIgnoreCase);
  }

  /** The headers for the next request, with that of the token: names and values, alternating. */
  List<String> current() {
    if (System.nanoTime() - readAt > FRESH_NANOS) {
      readAgain();
    }
    List<String> all = new ArrayList<>(headers);
    token.ifPresent(text -> Collections.addAll(all, "Authorization", "Bearer " + text));
    return all;
  }

  /**
   * Reads the token and the headers again, and returns whether they differ from those that were
   * sent.
   */
  boolean haveChangedSince(List<String> sent) {
    readAgain();
    return !current().equals(sent);
  }

  private synchronized void readAgain() {
    readAt = System.nanoTime();
    try {
      file.ifPresent(path -> token = Optional.of(readToken(path)));
      headers = List.copyOf(source.get());
    } catch (IllegalArgumentException e) {
      // The file is being replaced. The last token holds until it is back.
    }
  }
}
