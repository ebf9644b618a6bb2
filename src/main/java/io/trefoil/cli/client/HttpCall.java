package io.trefoil.cli.client;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.core.model.Key;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// One HTTP request, which can be sent to any node.
///
/// @param method GET, POST, PUT, DELETE
/// @param path raw path and query, percent-encoded
/// @param headers names and values, alternating
/// @param body the body; empty for none
/// @param isRead whether the request changes nothing. Then it can be repeated if there is no answer
public record HttpCall(
    String method, String path, List<String> headers, Optional<byte[]> body, boolean isRead) {

  /// The header that tells a node how long it may try.
  public static final String DEADLINE = "Trefoil-Timeout";

  /// The longest time that a node accepts as [#DEADLINE], in seconds.
  public static final int LONGEST_DEADLINE_SECONDS = 60;

  /// A request that reads.
  public static HttpCall get(String path) {
    return new HttpCall("GET", path, List.of(), Optional.empty(), true);
  }

  /// A POST request.
  ///
  /// @param json its body; empty text for none
  public static HttpCall post(String path, String json) {
    Optional<byte[]> body =
        json.isEmpty() ? Optional.empty() : Optional.of(json.getBytes(StandardCharsets.UTF_8));
    return new HttpCall("POST", path, List.of(), body, false);
  }

  /// A request with many operations on keys.
  ///
  /// @param isRead whether all of them are reads
  public static HttpCall batch(byte[] operations, boolean isRead) {
    return new HttpCall("POST", "/v1/kv:batch", List.of(), Optional.of(operations), isRead);
  }

  /// A request for an action on a member of the cluster.
  ///
  /// @param action such as `decommission`
  /// @throws CommandFailedException if no member can have that name
  public static HttpCall member(String name, String action) {
    if (name.isEmpty() || name.length() > 128 || name.contains("/")) {
      throw new CommandFailedException(
          ExitCode.USAGE, "'" + name + "' cannot be the name of a member");
    }
    return post(KeyPath.of("/v1/cluster/members", new Key(name)) + ":" + action, "");
  }

  /// A request that writes `value`.
  public static HttpCall put(String path, byte[] value) {
    return new HttpCall("PUT", path, List.of(), Optional.of(value), false);
  }

  /// A request that deletes.
  public static HttpCall delete(String path) {
    return new HttpCall("DELETE", path, List.of(), Optional.empty(), false);
  }

  /// The same request with one more header.
  ///
  /// @throws CommandFailedException if the value has characters that would not arrive
  public HttpCall with(String header, String value) {
    if (!value.chars().allMatch(c -> c >= ' ' && c < 0x7f)) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          "the header " + header + " cannot have '" + value + "': only ASCII arrives as it is");
    }
    List<String> more = new ArrayList<>(headers);
    more.add(header);
    more.add(value);
    return new HttpCall(method, path, List.copyOf(more), body, isRead);
  }

  /// The same request with more headers.
  ///
  /// @param more names and values, alternating
  HttpCall withAll(List<String> more) {
    if (more.isEmpty()) {
      return this;
    }
    List<String> all = new ArrayList<>(headers);
    all.addAll(more);
    return new HttpCall(method, path, all, body, isRead);
  }

  /// Makes the request for one node.
  ///
  /// @param endpoint the node
  /// @param timeout how long to wait for its answer
  /// @throws IllegalArgumentException if a header's value is not valid in HTTP
  /// @throws UnknownHostException if the node's name has no address
  HttpRequest to(URI endpoint, Duration timeout) throws UnknownHostException {
    HttpRequest.Builder request =
        Endpoint.request(endpoint, path)
            .timeout(timeout)
            .method(method, body.map(BodyPublishers::ofByteArray).orElse(BodyPublishers.noBody()));
    return headers.isEmpty()
        ? request.build()
        : request.headers(headers.toArray(String[]::new)).build();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof HttpCall(var m, var p, var h, var b, var r)
        && method.equals(m)
        && path.equals(p)
        && headers.equals(h)
        && Arrays.equals(body.orElse(null), b.orElse(null))
        && isRead == r;
  }

  @Override
  public int hashCode() {
    return 31 * path.hashCode() + Arrays.hashCode(body.orElse(null));
  }
}
