package io.trefoil.client.http;

import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses the addresses of nodes' HTTP APIs. */
public final class Endpoint {

  private static final int MAX_PORT = 65_535;

  /**
   * A host name that may contain underscores, as in container networks, and an optional port.
   * {@link URI} does not recognize such a name as a host.
   */
  private static final Pattern UNDERSCORED = Pattern.compile("([A-Za-z0-9._-]+)(:(\\d{1,5}))?");

  /** Matches an address that wrongly ends in the path of the API. */
  private static final Pattern API = Pattern.compile("/v1(/kv)?/*$");

  private static final Pattern THIS_MACHINE =
      Pattern.compile("(?i)(localhost|127(\\.\\d{1,3}){3}|\\[::1])(:\\d+)?");

  private Endpoint() {}

  /**
   * Parses addresses that are separated by commas.
   *
   * @throws IllegalArgumentException as {@link #parse}
   */
  public static List<URI> parseAll(String text) {
    return Stream.of(text.split(",")).map(Endpoint::parse).toList();
  }

  /**
   * Parses an address so that a token is not sent unencrypted by mistake. An address without a
   * scheme means https if TLS is set up, or if a token would leave this machine. Otherwise it means
   * http.
   *
   * @param hasTls whether the client was told what to trust, or has a certificate
   * @param hasToken whether requests carry a token or other credentials
   * @throws IllegalArgumentException if it is malformed, or says http although TLS is set up and a
   *     token would leave this machine
   */
  public static URI parse(String text, boolean hasTls, boolean hasToken) {
    URI plain = parse(text);
    boolean isExposed = hasToken && !THIS_MACHINE.matcher(plain.getRawAuthority()).matches();
    if (!text.contains("://")) {
      return hasTls || isExposed ? parse("https://" + text.strip()) : plain;
    }
    if (hasTls && isExposed && plain.getScheme().equals("http")) {
      throw new IllegalArgumentException(
          "'" + plain + "' would get the token in plain text, although TLS is set up; write https");
    }
    return plain;
  }

  /**
   * Reads {@code http://host:port}, {@code https://host}, or {@code host:port} for http; each may
   * end in the path under which a proxy serves the node.
   *
   * @return the same without a slash at the end
   * @throws IllegalArgumentException if it is malformed
   */
  public static URI parse(String text) {
    String trimmed = text.strip();
    String full = trimmed.contains("://") ? trimmed : "http://" + trimmed;
    if (full.contains("?") || full.contains("#")) {
      throw new IllegalArgumentException(
          "an endpoint has no '?' and no '#'; a token belongs into a token file");
    }
    if (full.contains("@")) {
      throw new IllegalArgumentException(
          "an endpoint has no user and no password; send them as a header"
              + " (the command line has --header-file)");
    }
    Matcher api = API.matcher(full);
    if (api.find()) {
      throw new IllegalArgumentException(
          "'" + trimmed + "' has a part of the requests' path; leave out " + api.group());
    }
    try {
      URI uri = new URI(full);
      check(uri, trimmed);
      return new URI(full.replaceFirst("/+$", ""));
    } catch (URISyntaxException e) {
      throw malformed(trimmed);
    }
  }

  /** The endpoint at each address of its host. The addresses of {@code localhost} are one node. */
  static List<URI> nodesOf(URI endpoint) throws UnknownHostException {
    return THIS_MACHINE.matcher(endpoint.getRawAuthority()).matches()
        ? List.of(endpoint)
        : addresses(endpoint).toList();
  }

  /** The endpoint itself, and at each address that its host has. */
  static Set<URI> resolved(URI endpoint) {
    try {
      return Stream.concat(Stream.of(endpoint), addresses(endpoint)).collect(Collectors.toSet());
    } catch (UnknownHostException e) {
      return Set.of(endpoint);
    }
  }

  static boolean hasTls(URI endpoint) {
    return endpoint.getScheme().equals("https");
  }

  /** The host, also if it has an underscore, and without the brackets of IPv6. */
  static String hostOf(URI endpoint) {
    return endpoint.getRawAuthority().replaceAll(":\\d*$|[\\[\\]]", "");
  }

  static int portOf(URI endpoint) {
    String last = endpoint.getRawAuthority().replaceFirst(".*:|.*", "");
    int usual = hasTls(endpoint) ? 443 : 80;
    return last.matches("\\d+") ? Integer.parseInt(last) : usual;
  }

  private static Stream<URI> addresses(URI endpoint) throws UnknownHostException {
    String host = endpoint.getRawAuthority().replaceFirst(":\\d*$", "");
    String rest = endpoint.getRawAuthority().substring(host.length()) + endpoint.getRawPath();
    return Stream.of(InetAddress.getAllByName(host))
        .map(InetAddress::getHostAddress)
        .distinct()
        .map(address -> address.contains(":") ? "[" + address + "]" : address)
        .map(address -> URI.create(endpoint.getScheme() + "://" + address + rest));
  }

  private static void check(URI uri, String text) {
    Matcher underscored = UNDERSCORED.matcher(String.valueOf(uri.getRawAuthority()));
    boolean isUnderscored = uri.getHost() == null && underscored.matches();
    String given = isUnderscored ? underscored.group(3) : null;
    int port = given == null ? uri.getPort() : Integer.parseInt(given);
    if (port == 0 || port > MAX_PORT) {
      throw new IllegalArgumentException(
          "'" + text + "' names port " + port + "; ports are 1 to 65535");
    }
    boolean schemeKnown = uri.getScheme().equals("http") || uri.getScheme().equals("https");
    boolean hasHost = uri.getHost() != null || isUnderscored && text.contains("_");
    if (!schemeKnown || !hasHost) {
      throw malformed(text);
    }
    if (isUnderscored && uri.getScheme().equals("https")) {
      throw new IllegalArgumentException(
          "'"
              + text
              + "': no certificate can be checked for a host name with '_'; use another name");
    }
  }

  private static IllegalArgumentException malformed(String text) {
    return new IllegalArgumentException(
        "'" + text + "' is not an endpoint; an example of one is http://localhost:8080");
  }
}
