package io.trefoil.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.client.http.Tls;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;

/// The Secrets of a pod's namespace. All methods throw a [CommandFailedException] with the reason
/// if the API server cannot be reached or refuses. A Kubernetes library would add over 10 MB for
/// these three requests.
///
/// @param server the API server
/// @param account the folder with the files `namespace`, `token` and `ca.crt` of a service account
record KubernetesSecrets(URI server, Path account) {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int TIMEOUT_MILLIS = 20_000;

  /// The Secret with a name; empty if there is none.
  Optional<ObjectNode> find(String name) {
    return send("GET", name, Optional.empty());
  }

  /// Creates a Secret, or replaces one that was found and has not changed since.
  void save(ObjectNode secret) {
    JsonNode metadata = secret.path("metadata");
    send(
        metadata.has("resourceVersion") ? "PUT" : "POST",
        metadata.path("name").asText(),
        Optional.of(secret));
  }

  private Optional<ObjectNode> send(String method, String name, Optional<ObjectNode> body) {
    try {
      HttpURLConnection request = open(method.equals("POST") ? "" : "/" + name);
      request.setRequestMethod(method);
      if (body.isPresent()) {
        request.setRequestProperty("Content-Type", "application/json");
        request.setDoOutput(true);
        try (OutputStream out = request.getOutputStream()) {
          JSON.writeValue(out, body.get());
        }
      }
      int status = request.getResponseCode();
      if (status == HttpURLConnection.HTTP_NOT_FOUND && body.isEmpty()) {
        return Optional.empty();
      }
      if (status / 100 != 2) {
        throw new CommandFailedException(
            ExitCode.REFUSED,
            "Kubernetes answered %s of the Secret %s with %d: %s"
                .formatted(method, name, status, errorOf(request)));
      }
      try (InputStream answer = request.getInputStream()) {
        return Optional.of(JSON.readValue(answer, ObjectNode.class));
      }
    } catch (IOException | IllegalArgumentException error) {
      throw new CommandFailedException(
          ExitCode.NOT_DONE,
          ("the Kubernetes API at %s cannot be used: %s. The job needs its service account's token,"
                  + " and network policies must let it reach the API server")
              .formatted(server, error));
    }
  }

  private HttpURLConnection open(String path) throws IOException {
    String namespace = Files.readString(account.resolve("namespace")).strip();
    URI address = server.resolve("/api/v1/namespaces/" + namespace + "/secrets" + path);
    var request = connect(address, Optional.of(account.resolve("ca.crt")), TIMEOUT_MILLIS);
    request.setRequestProperty("Accept", "application/json");
    request.setRequestProperty(
        "Authorization", "Bearer " + Files.readString(account.resolve("token")).strip());
    return request;
  }

  /// A request inside the Kubernetes cluster, so without a proxy.
  static HttpURLConnection connect(URI address, Optional<Path> authority, int timeoutMillis)
      throws IOException {
    var request = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
    if (request instanceof HttpsURLConnection secure) {
      var trust = Tls.trust(authority);
      secure.setSSLSocketFactory(Tls.context(null, trust.getTrustManagers()).getSocketFactory());
    }
    request.setConnectTimeout(timeoutMillis);
    request.setReadTimeout(timeoutMillis);
    return request;
  }

  private static String errorOf(HttpURLConnection request) throws IOException {
    try (InputStream error = request.getErrorStream()) {
      return error == null ? "" : new String(error.readAllBytes(), StandardCharsets.UTF_8).strip();
    }
  }
}
