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

  /// Reads a key. That there is no value is an answer, too. A failure has its cause as its message.
  Future<Void> read(URI endpoint, Key key) {
    return http.request(options(HttpMethod.GET, endpoint, key))
        .compose(request -> request.send())
        .compose(response -> check(response, response.statusCode() == 404));
  }

  /// Writes a key without a condition.
  Future<Void> write(URI endpoint, Key key, Buffer value) {
    return http.request(options(HttpMethod.PUT, endpoint, key))
        .compose(request -> request.send(value))
        .compose(response -> check(response, false));
  }

  private static Future<Void> check(HttpClientResponse response, boolean isExpected) {
    int status = response.statusCode();
    return response
        .body()
        .compose(
            body -> {
              if (response.getHeader(Answer.COORDINATOR) == null) {
                return Future.failedFuture("status " + status + ", not from a Trefoil node");
              }
              return isExpected || status / 100 == 2
                  ? Future.succeededFuture()
                  : Future.failedFuture(
                      "status " + status + ": " + body.toJsonObject().getString("detail"));
            });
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
