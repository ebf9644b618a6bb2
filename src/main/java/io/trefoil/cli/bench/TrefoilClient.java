package io.trefoil.cli.bench;

import io.trefoil.cli.client.ClientTls;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.KeyPath;
import io.trefoil.core.model.Key;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.net.URI;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;

/// Trefoil by its HTTP API.
final class TrefoilClient {

  private final HttpClient http;
  private final long timeoutMillis;
  private final MultiMap headers = MultiMap.caseInsensitiveMultiMap();

  TrefoilClient(BenchPlan plan, Vertx vertx) {
    var options = new HttpClientOptions().setKeepAlive(true).setMaxPoolSize(plan.load().clients());
    plan.tls()
        .ifPresent(
            tls -> {
              options.setTrustOptions(TrustOptions.wrap(trusted(tls)));
              tls.identity()
                  .ifPresent(
                      own ->
                          options.setKeyCertOptions(
                              KeyCertOptions.wrap((X509KeyManager) own.getKeyManagers()[0])));
            });
    this.http = vertx.createHttpClient(options);
    this.timeoutMillis = plan.timeout().toMillis();
    for (int i = 0; i < plan.headers().size(); i += 2) {
      headers.add(plan.headers().get(i), plan.headers().get(i + 1));
    }
  }

  private static TrustManager trusted(ClientTls tls) {
    return tls.trust().getTrustManagers()[0];
  }

  /// Reads a key, and tells whether a node answered. That there is no value is an answer, too.
  Future<Boolean> read(URI endpoint, Key key) {
    return http.request(options(HttpMethod.GET, endpoint, key))
        .compose(request -> request.send())
        .compose(TrefoilClient::status)
        .map(status -> status / 100 == 2 || status == 404);
  }

  /// Writes a key without a condition, and tells whether it was done.
  Future<Boolean> write(URI endpoint, Key key, Buffer value) {
    return http.request(options(HttpMethod.PUT, endpoint, key))
        .compose(request -> request.send(value))
        .compose(TrefoilClient::status)
        .map(status -> status / 100 == 2);
  }

  /// The status of an answer; 0 if it is not from a node.
  private static Future<Integer> status(HttpClientResponse response) {
    boolean isFromNode = response.getHeader(Answer.COORDINATOR) != null;
    return response.body().map(_ -> isFromNode ? response.statusCode() : 0);
  }

  private RequestOptions options(HttpMethod method, URI endpoint, Key key) {
    boolean isHttps = "https".equals(endpoint.getScheme());
    int port = isHttps ? 443 : 80;
    return new RequestOptions()
        .setSsl(isHttps)
        .setHeaders(headers)
        .setHost(endpoint.getHost())
        .setPort(endpoint.getPort() < 0 ? port : endpoint.getPort())
        .setTimeout(timeoutMillis)
        .setMethod(method)
        .setURI(KeyPath.of(endpoint.getRawPath() + "/v1/kv", key.text()));
  }
}
