package io.trefoil.runtime.settings;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.smallrye.config.ConfigMappings;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.WithDefault;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A setting as Quarkus sees it, and what the manual and the chart say about it.
public record DeclaredSetting(String key, Method method) {

  /// What the chart decides by itself, or what cannot differ in a pod.
  public static final Set<String> SET_BY_CHART =
      Set.of(
          "node.name",
          "node.zone",
          "node.data-dir",
          "cluster.name",
          "cluster.seeds",
          "cluster.replication",
          "cluster.max-version",
          "cluster.await-restore",
          "cluster.discovery",
          "health-port",
          "peer.host",
          "peer.port",
          "peer.advertise",
          "peer.keys",
          "peer.keys-file",
          "resp.port",
          "security",
          "security.client-certificates",
          "security.tokens",
          "shutdown-delay",
          "tls.cert",
          "tls.client-ca",
          "tls.key");

  static List<DeclaredSetting> all() {
    return ConfigMappings.getProperties(ConfigClass.configClass(TrefoilSettings.class))
        .entrySet()
        .stream()
        .map(
            each ->
                new DeclaredSetting(each.getKey().replace("[*]", ""), each.getValue().getMethod()))
        .distinct()
        .sorted(Comparator.comparing(DeclaredSetting::key))
        .toList();
  }

  String name() {
    return key.substring("trefoil.".length());
  }

  /// Its row in the manual's table.
  String row() throws IOException {
    WithDefault usual = method.getAnnotation(WithDefault.class);
    return "| `%s` | %s | %s | %s |\n"
        .formatted(
            name(), usual == null ? "not set" : "`" + usual.value() + "`", values(), comment());
  }

  /// Its part of the chart's schema. A schema cannot compare durations, but it can refuse zero.
  ObjectNode schema() {
    ObjectNode schema = JsonNodeFactory.instance.objectNode();
    Class<?> type = method.getReturnType();
    if (key.equals(FixedSettings.PARTITIONS)) {
      int most = Integer.parseInt(bounds().max());
      IntStream.iterate(1, n -> n <= most, n -> 2 * n).forEach(schema.putArray("enum")::add);
    } else if (key.equals(TracingSwitch.ENDPOINT)) {
      schema.put("type", "string").put("pattern", "^https?://[^/]+.*$");
    } else if (type.isEnum()) {
      choices().forEach(schema.putArray("enum")::add);
    } else if (type == Duration.class) {
      String number = bounds().min().startsWith("0") ? "[0-9]+" : "0*[1-9][0-9]*";
      schema.put("type", "string").put("pattern", "^(" + number + "(ms|s|m|h|d)|PT?[0-9A-Z.]+)$");
    } else if (type == double.class) {
      // A share. Helm's --set makes a text of it.
      schema.putArray("type").add("number").add("string");
      addBounds(schema.put("pattern", "^(0(\\.[0-9]+)?|1(\\.0+)?)$"));
    } else if (type == int.class
        || type == long.class
        || type == OptionalInt.class
        || type == OptionalLong.class) {
      addBounds(schema.put("type", "integer"));
    } else {
      schema.put("type", type == boolean.class ? "boolean" : "string");
    }
    return schema;
  }

  private void addBounds(ObjectNode schema) {
    schema.put("minimum", Long.parseLong(bounds().min()));
    if (!bounds().max().isEmpty()) {
      schema.put("maximum", Long.parseLong(bounds().max()));
    }
  }

  private Bounds bounds() {
    assertTrue(method.isAnnotationPresent(Bounds.class), key + " needs @Bounds");
    return method.getAnnotation(Bounds.class);
  }

  private String values() {
    if (method.isAnnotationPresent(Bounds.class)) {
      return bounds().min() + (bounds().max().isEmpty() ? " or more" : " to " + bounds().max());
    }
    if (method.getReturnType().isEnum()) {
      return choices().collect(joining("`, `", "`", "`"));
    }
    if (name().equals("cluster.replication")) {
      return "3, 5";
    }
    return method.getReturnType() == boolean.class ? "`true`, `false`" : "text";
  }

  private Stream<String> choices() {
    return Stream.of(method.getReturnType().getEnumConstants())
        .map(each -> ((Enum<?>) each).name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  private String comment() throws IOException {
    Class<?> group = method.getDeclaringClass();
    String file = group.getNestHost().getName().replace('.', '/') + ".java";
    String source = Files.readString(Path.of("src/main/java", file));
    Matcher found =
        Pattern.compile("((?: +///.*\n)+)(?: +@.*\n)* +\\S+ " + method.getName() + "\\(\\);")
            .matcher(source);
    assertTrue(
        found.find(source.indexOf("interface " + group.getSimpleName() + " {")),
        key + " needs a comment");
    return found.group(1).replaceAll("(\\s*///\\s*)+", " ").strip();
  }
}
