package io.trefoil.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.Subcommand;
import io.trefoil.runtime.access.TokenTable;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil chart-secrets`: the job that the Helm chart runs before each installation, upgrade and
/// rollback (decision 0105). It never replaces a key or token, and writes only what has changed.
///
/// The plan is a JSON object with these fields:
/// - `metadata`: the labels and annotations of new Secrets.
/// - `generated`: the Secrets with a random value. Each has a `name`, and `entries` that all get
///   that value; the first one is the original. It may have a `prefix` for a new value, further
///   `data`, and a `client`, which is the name and roles of its line in the token file.
/// - `tokenFile`: the `name` of the Secret with the token file, and the file's further `lines`.
@Command(
    name = "chart-secrets",
    hidden = true,
    header = "Create the missing Secrets of a Helm release, and write its token file.")
public final class ChartSecretsCommand extends Subcommand {

  @Parameters(paramLabel = "PLAN", description = "The Secrets, as the chart describes them.")
  private String planText;

  @Option(
      names = "--server",
      paramLabel = "URL",
      description = "The Kubernetes API. Default: that of this pod.")
  private URI server;

  @Option(
      names = "--account",
      paramLabel = "DIR",
      defaultValue = "/var/run/secrets/kubernetes.io/serviceaccount",
      description = "The files of the service account. Default: those of this pod.")
  private Path account;

  private KubernetesSecrets secrets;
  private JsonNode plan;

  @Override
  protected void run() throws IOException {
    plan = new ObjectMapper().readTree(planText);
    secrets = new KubernetesSecrets(server == null ? serverOfThisPod() : server, account);
    List<String> lines = new ArrayList<>();
    for (JsonNode wanted : plan.path("generated")) {
      String value = generate(wanted);
      if (wanted.has("client")) {
        lines.add(wanted.get("client").asText() + " " + TokenTable.hash(value));
      }
    }
    if (plan.has("tokenFile")) {
      plan.at("/tokenFile/lines").forEach(line -> lines.add(line.asText()));
      writeTokenFile(plan.at("/tokenFile/name").asText(), lines);
    }
  }

  /// The address does not depend on name servers, unlike `kubernetes.default.svc`.
  private static URI serverOfThisPod() {
    String host = System.getenv("KUBERNETES_SERVICE_HOST");
    if (host == null) {
      throw new CommandFailedException(ExitCode.USAGE, "this command runs only in a pod");
    }
    String authority = host.contains(":") ? "[" + host + "]" : host;
    return URI.create("https://" + authority + ":" + System.getenv("KUBERNETES_SERVICE_PORT"));
  }

  /// Returns the Secret's key or token.
  private String generate(JsonNode wanted) {
    String name = wanted.path("name").asText();
    String original = wanted.at("/entries/0").asText();
    Optional<ObjectNode> found = secrets.find(name);
    String value =
        found
            .map(secret -> decode(secret.path("data").path(original).asText()))
            .orElseGet(() -> wanted.path("prefix").asText() + TokenTable.newSecret());
    if (value.isBlank()) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "the Secret %s exists, but has no entry %s. Add the entry, or delete the Secret to get a new one"
              .formatted(name, original));
    }
    ObjectNode data = JsonNodeFactory.instance.objectNode();
    wanted.path("entries").forEach(entry -> data.put(entry.asText(), value.strip()));
    data.put(original, value);
    data.setAll(wanted.withObjectProperty("data"));
    write(name, found, data);
    return value.strip();
  }

  private void writeTokenFile(String name, List<String> lines) {
    try {
      TokenTable.parse(lines);
    } catch (IllegalArgumentException error) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "the values under access give a wrong token file: " + error.getMessage());
    }
    String file = String.join("\n", lines) + "\n";
    write(name, secrets.find(name), JsonNodeFactory.instance.objectNode().put("tokens", file));
  }

  /// Sets these entries of a Secret, and keeps all else.
  private void write(String name, Optional<ObjectNode> found, ObjectNode entries) {
    ObjectNode secret = found.map(ObjectNode::deepCopy).orElseGet(() -> newSecret(name));
    entries.forEachEntry(
        (key, text) -> secret.withObjectProperty("data").put(key, encode(text.asText())));
    boolean isKept = found.equals(Optional.of(secret));
    if (!isKept) {
      secrets.save(secret);
    }
    console.print(
        (isKept ? "Kept" : found.isPresent() ? "Updated" : "Created")
            + " the Secret "
            + name
            + ".");
  }

  private ObjectNode newSecret(String name) {
    ObjectNode secret =
        JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Secret");
    secret.putObject("metadata").put("name", name).setAll(plan.withObjectProperty("metadata"));
    return secret;
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String decode(String base64) {
    return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
  }
}
