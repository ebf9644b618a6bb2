package io.trefoil.api.http;

import io.netty.buffer.Unpooled;
import io.quarkus.vertx.utils.NoBoundChecksBuffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.codec.digest.DigestUtils;

/// A body that many answers share. It is compressed once for the clients that take gzip, and not
/// sent again to those that name its ETag.
public final class SharedBody {

  private static final Pattern TAKES_GZIP =
      Pattern.compile("(?i)\\bgzip\\b(?! *; *q=0[.0]*+(?![0-9]))");

  private final String type;
  private final byte[] plain;
  private final String tag;
  private volatile byte[] compressed;

  /// @param type the media type
  /// @param plain must not be changed afterwards
  public SharedBody(String type, byte[] plain) {
    this.type = type;
    this.plain = plain;
    this.tag = '"' + DigestUtils.sha256Hex(plain).substring(0, 32) + '"';
  }

  /// The body, read as UTF-8.
  public String text() {
    return new String(plain, StandardCharsets.UTF_8);
  }

  /// Answers a GET or HEAD of a route, with 200 or 304.
  public void send(HttpServerRequest request) {
    HttpServerResponse response = request.response();
    negotiate(request)
        .ifPresentOrElse(
            bytes ->
                response
                    .putHeader(HttpHeaders.CONTENT_TYPE, type)
                    .end(new NoBoundChecksBuffer(Unpooled.wrappedBuffer(bytes))),
            () -> response.setStatusCode(304).end());
  }

  /// The same answer, for a resource of the framework.
  public Response response(HttpServerRequest request) {
    Optional<byte[]> bytes = negotiate(request);
    return (bytes.isPresent() ? Response.ok(bytes.get(), type) : Response.notModified()).build();
  }

  /// Sets the headers, and returns what to send; empty if the client has it. The tag is weak,
  /// because both encodings have it.
  private Optional<byte[]> negotiate(HttpServerRequest request) {
    var answer = request.response().headers();
    answer.set(HttpHeaders.ETAG, "W/" + tag).set(HttpHeaders.CACHE_CONTROL, "no-cache");
    answer.add(HttpHeaders.VARY, "Accept-Encoding");
    String known = header(request, HttpHeaders.IF_NONE_MATCH);
    if (known.contains(tag) || known.equals("*")) {
      return Optional.empty();
    }
    if (!TAKES_GZIP.matcher(header(request, HttpHeaders.ACCEPT_ENCODING)).find()) {
      return Optional.of(plain);
    }
    answer.set(HttpHeaders.CONTENT_ENCODING, "gzip");
    if (compressed == null) {
      compressed = gzip(plain);
    }
    return Optional.of(compressed);
  }

  private static String header(HttpServerRequest request, CharSequence name) {
    return String.join(",", request.headers().getAll(name));
  }

  private static byte[] gzip(byte[] plain) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      out.write(plain);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }
}
