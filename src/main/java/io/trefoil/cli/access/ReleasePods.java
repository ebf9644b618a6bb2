package io.trefoil.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The nodes of a Helm release. Each is asked by itself, unlike with the Java client, which would
/// hide one node's refusal behind another's answer.
///
/// @param plan the JSON that the Helm chart gives to [ChartSecretsCommand]. It has their addresses
///   in `pods`, and with TLS the file of their authority in `ca`
record ReleasePods(JsonNode plan) {

  private static final int TIMEOUT_MILLIS = 3_000;

  /// For each address, the status of a GET as text, or why there is none.
  Map<String, String> ask(String path, Optional<String> token) {
    Map<String, String> answers = new LinkedHashMap<>();
    plan.path("pods").forEach(pod -> answers.put(pod.asText(), status(pod.asText() + path, token)));
    return answers;
  }

  private String status(String address, Optional<String> token) {
    try {
      Optional<Path> authority = plan.optional("ca").map(file -> Path.of(file.asText()));
      HttpURLConnection request =
          KubernetesSecrets.connect(URI.create(address), authority, TIMEOUT_MILLIS);
      token.ifPresent(text -> request.setRequestProperty("Authorization", "Bearer " + text));
      try {
        return String.valueOf(request.getResponseCode());
      } finally {
        request.disconnect();
      }
    } catch (IOException | IllegalArgumentException error) {
      return error.toString();
    }
  }
}
