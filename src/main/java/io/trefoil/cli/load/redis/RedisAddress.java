package io.trefoil.cli.load.redis;

import io.trefoil.client.ListedKey;
import io.trefoil.client.Trefoil;
import io.trefoil.service.StoredKeys;
import java.io.IOException;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A server, as `redis://USER:PASSWORD@HOST:PORT/DATABASE` names it. Only the host is required.
///
/// @param credentials the arguments of AUTH; empty for none
/// @param database empty for all
public record RedisAddress(
    String host, int port, boolean hasTls, List<String> credentials, Optional<Integer> database) {

  private static final int DEFAULT_PORT = 6379;

  /// As a path, an address has lost one of its two slashes.
  private static final String SCHEME = "(?:redis|valkey)(?<tls>s?)://?";

  private static final Pattern URL =
      Pattern.compile(
          SCHEME
              + "(?:(?:(?<user>[^:]*):)?(?<password>.*)@)?(?<host>[\\w.-]+|\\[[\\w:.]+])"
              + "(?::(?<port>\\d{1,5}))?(?:/(?<database>\\d{1,9})?)?");

  /// Whether a text is meant as an address.
  public static boolean isOne(String text) {
    return text.matches(SCHEME + ".*");
  }

  /// Reads an address.
  ///
  /// @param password for an address without one. With it, a single word before `@` is the user;
  ///   without it, that word is the password, as for `redis-cli`
  /// @throws IOException if it is malformed. The message does not repeat it, because of the
  ///   password
  public static RedisAddress parse(String text, Optional<String> password) throws IOException {
    Matcher url = URL.matcher(text);
    int port = url.matches() ? part(url, "port").map(Integer::valueOf).orElse(DEFAULT_PORT) : 0;
    if (port < 1 || port > 0xffff || text.matches(".*%(?!\\p{XDigit}{2}).*")) {
      throw new IOException(
          "the address must be like redis://USER:PASSWORD@HOST:PORT/DATABASE, with %25 for a percent sign; only HOST is required");
    }
    boolean hasOnlyUser = url.group("user") == null && password.isPresent();
    Optional<String> user = part(url, hasOnlyUser ? "password" : "user");
    List<String> credentials =
        (hasOnlyUser ? password : part(url, "password").or(() -> password))
            .map(secret -> Stream.concat(user.stream(), Stream.of(secret)).toList())
            .orElse(List.of());
    return new RedisAddress(
        url.group("host"),
        port,
        part(url, "tls").isPresent(),
        credentials,
        part(url, "database").map(Integer::valueOf));
  }

  /// Lists the keys of a cluster that could be copies from this server.
  ///
  /// @param prefix stands before the name of each key
  public List<Stream<ListedKey>> listingsIn(Trefoil cluster, String prefix) {
    return IntStream.range(0, StoredKeys.DATABASES)
        .filter(number -> database.orElse(number) == number)
        .boxed()
        .flatMap(
            number -> StoredKeys.prefixes(number, prefix.getBytes(StandardCharsets.UTF_8)).stream())
        .map(
            stored -> cluster.list(stored).filter(key -> isEscaped(key.key()) == isEscaped(stored)))
        .toList();
  }

  private static boolean isEscaped(String key) {
    return key.startsWith(StoredKeys.RESERVED);
  }

  private static Optional<String> part(Matcher url, String name) {
    return Optional.ofNullable(url.group(name))
        .filter(text -> !text.isEmpty())
        .map(text -> URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8));
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
