package io.trefoil.api;

import io.quarkus.vertx.http.HttpServerOptionsCustomizer;
import io.vertx.core.http.HttpServerOptions;
import jakarta.inject.Singleton;

/// Has the port without TLS speak HTTP/1 only. A client could otherwise change to HTTP/2 on a
/// connection that a proxy has opened, and so reach what the proxy does not let pass.
@Singleton
public class PlainHttp implements HttpServerOptionsCustomizer {

  @Override
  public void customizeHttpServer(HttpServerOptions options) {
    options.setHttp2ClearTextEnabled(false);
  }
}
