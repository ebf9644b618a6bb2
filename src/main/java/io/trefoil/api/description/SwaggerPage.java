package io.trefoil.api.description;

import io.netty.buffer.Unpooled;
import io.quarkus.vertx.utils.NoBoundChecksBuffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.impl.MimeMapping;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Serves the files of the page `/q/swagger-ui` from the packaged program. Quarkus would copy them
/// to the temporary folder, and a node must start without one. In tests and in Quarkus's
/// development mode they are real files, which Quarkus serves itself.
@Singleton
public class SwaggerPage {

  private static final String ROOT = "/q/swagger-ui/";

  /// It is not part of the route: the router would try it on every request.
  private static final Pattern FILE =
      Pattern.compile(ROOT + "([a-z0-9-]+\\.(?:html|js|css|png|ico))");

  /// Where the build of Quarkus puts them.
  private static final String FOLDER =
      "/META-INF/io.smallrye_smallrye-open-api-ui__jar/META-INF/resources/openapi-ui/";

  /// The files that were asked for, 2 MB in all. Answers share these bytes.
  private final Map<String, byte[]> files = new ConcurrentHashMap<>();

  void register(@Observes Router router) {
    router.route(ROOT + "*").method(HttpMethod.GET).method(HttpMethod.HEAD).handler(this::answer);
  }

  private void answer(RoutingContext http) {
    Matcher path = FILE.matcher(http.normalizedPath());
    byte[] file = path.matches() ? files.computeIfAbsent(path.group(1), SwaggerPage::read) : null;
    if (file == null) {
      http.next();
      return;
    }
    http.response()
        .putHeader(HttpHeaders.CONTENT_TYPE, MimeMapping.getMimeTypeForFilename(path.group(1)))
        .end(new NoBoundChecksBuffer(Unpooled.wrappedBuffer(file)));
  }

  /// Null if there is no such file.
  private static byte[] read(String name) {
    try (InputStream in = SwaggerPage.class.getResourceAsStream(FOLDER + name)) {
      return in == null ? null : in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
