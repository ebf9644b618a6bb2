package io.trefoil.api.description;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.trefoil.api.http.ProblemAnswers;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// Serves the OpenAPI description, `META-INF/openapi.yaml`: as it is written, or as JSON. The paths
/// are those of other Quarkus services (decision 0041).
@Singleton
public class ApiDescription {

  private static final String PATH = "/q/openapi";
  private static final String METHODS = "GET, HEAD, OPTIONS";
  private static final String JSON_TYPE = "application/json";
  private static final String YAML_TYPE = "application/yaml";

  void register(@Observes Router router) {
    router.route(PATH).handler(http -> answer(http.request(), wantsJson(http)));
    router.route(PATH + ".json").handler(http -> answer(http.request(), true));
    router.route(PATH + ".yaml").handler(http -> answer(http.request(), false));
    router.route(PATH + ".yml").handler(http -> answer(http.request(), false));
  }

  private static boolean wantsJson(RoutingContext http) {
    String accept = http.request().getHeader(HttpHeaders.ACCEPT);
    return accept != null && accept.contains(JSON_TYPE)
        || "json".equalsIgnoreCase(http.queryParams().get("format"));
  }

  /// Quarkus has paused the request: a body that nobody reads is dropped once it is resumed.
  private static void answer(HttpServerRequest request, boolean asJson) {
    if (!request.isEnded()) {
      request.resume();
    }
    switch (request.method().name()) {
      case "GET", "HEAD" ->
          request
              .response()
              .putHeader(
                  HttpHeaders.CONTENT_TYPE, (asJson ? JSON_TYPE : YAML_TYPE) + ";charset=UTF-8")
              .end(Buffer.buffer(asJson ? Texts.JSON : Texts.YAML));
      case "OPTIONS" -> request.response().putHeader(HttpHeaders.ALLOW, METHODS).end();
      default -> ProblemAnswers.refuseMethod(request, METHODS);
    }
  }

  /// The description as YAML and as JSON. On Java these texts are made at the first request. In a
  /// native executable they are made during the build.
  private static final class Texts {

    static final byte[] YAML;
    static final byte[] JSON;

    static {
      try (InputStream file = Texts.class.getResourceAsStream("/META-INF/openapi.yaml")) {
        YAML = file.readAllBytes();
        JSON = new YAMLMapper().readTree(YAML).toPrettyString().getBytes(StandardCharsets.UTF_8);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
