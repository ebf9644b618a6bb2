package io.trefoil.api;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quarkus.vertx.http.runtime.filters.AbstractResponseWrapper;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.impl.HttpServerRequestInternal;
import io.vertx.core.http.impl.HttpServerRequestWrapper;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/// The answer to a HEAD request over HTTP/2: the headers of the answer to a GET, and no body.
/// Vert.x leaves the body out only in HTTP/1.
final class HeadAnswer extends AbstractResponseWrapper {

  private final HttpServerResponse response;

  HeadAnswer(HttpServerResponse response) {
    super(response);
    this.response = response;
  }

  /// Routes a request again if it needs such an answer.
  ///
  /// @return whether it did
  static boolean route(RoutingContext http, Router router) {
    HttpServerRequest request = http.request();
    boolean isNeeded =
        request.version() == HttpVersion.HTTP_2
            && request.method() == HttpMethod.HEAD
            && !(request.response() instanceof HeadAnswer);
    if (isNeeded) {
      HeadAnswer answer = new HeadAnswer(request.response());
      router.handle(
          new HttpServerRequestWrapper((HttpServerRequestInternal) request) {
            @Override
            public HttpServerResponse response() {
              return answer;
            }
          });
    }
    return isNeeded;
  }

  @Override
  public Future<Void> write(Buffer part) {
    return Future.succeededFuture();
  }

  @Override
  public void write(Buffer part, Handler<AsyncResult<Void>> written) {
    tell(written, Future.succeededFuture());
  }

  @Override
  public Future<Void> write(String part) {
    return Future.succeededFuture();
  }

  @Override
  public void write(String part, Handler<AsyncResult<Void>> written) {
    tell(written, Future.succeededFuture());
  }

  @Override
  public Future<Void> write(String part, String encoding) {
    return Future.succeededFuture();
  }

  @Override
  public void write(String part, String encoding, Handler<AsyncResult<Void>> written) {
    tell(written, Future.succeededFuture());
  }

  @Override
  public Future<Void> end(Buffer body) {
    boolean hasLength = response.getStatusCode() != HttpResponseStatus.NOT_MODIFIED.code();
    if (hasLength
        && !response.headWritten()
        && !response.headers().contains(HttpHeaders.CONTENT_LENGTH)) {
      response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length()));
    }
    return response.end();
  }

  @Override
  public void end(Buffer body, Handler<AsyncResult<Void>> ended) {
    tell(ended, end(body));
  }

  @Override
  public Future<Void> end(String body) {
    return end(Buffer.buffer(body));
  }

  @Override
  public void end(String body, Handler<AsyncResult<Void>> ended) {
    tell(ended, end(body));
  }

  @Override
  public Future<Void> end(String body, String encoding) {
    return end(Buffer.buffer(body, encoding));
  }

  @Override
  public void end(String body, String encoding, Handler<AsyncResult<Void>> ended) {
    tell(ended, end(body, encoding));
  }

  /// Vert.x allows null for the handler.
  private static void tell(Handler<AsyncResult<Void>> handler, Future<Void> result) {
    if (handler != null) {
      result.onComplete(handler);
    }
  }
}
