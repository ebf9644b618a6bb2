package io.trefoil.api;

import io.quarkus.vertx.http.HttpServerOptionsCustomizer;
import io.vertx.core.http.HttpServerOptions;
import jakarta.inject.Singleton;

/// The options of the HTTP servers for which Quarkus has no settings.
@Singleton
public class ServerOptions implements HttpServerOptionsCustomizer {

  /// The port without TLS speaks HTTP/1 only. A client could otherwise change to HTTP/2 on a
  /// connection that a proxy has opened, and so reach what the proxy does not let pass.
  @Override
  public void customizeHttpServer(HttpServerOptions options) {
    options.setHttp2ClearTextEnabled(false);
  }
}
