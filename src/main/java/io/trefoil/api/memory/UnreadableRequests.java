package io.trefoil.api.memory;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.ContentLengthNotAllowedException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.ReferenceCountUtil;
import io.trefoil.api.problem.Problem;
import io.trefoil.api.problem.ProblemKind;
import io.trefoil.api.problem.ProblemKind.OperationEffect;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Passes on requests that Netty cannot read, as requests for a target of their own. So they get an
/// answer with an explanation, in their turn. Vert.x would answer without one.
public final class UnreadableRequests extends ChannelInboundHandlerAdapter {

  /// How many headers a request may have, as with Apache and Tomcat.
  public static final int MOST_HEADERS = 100;

  /// What the target begins with. A client that sends this gets the same answer.
  private static final String MARK = "/unreadable/";

  /// The handler of Vert.x that takes requests.
  static final String SERVER = "handler";

  /// Whether the last request does nothing before its body has ended.
  private boolean needsBody;

  /// Why a request cannot be read.
  public enum Reason {
    /// The request line is too long.
    LINE_TOO_LONG,
    /// The headers are too long.
    HEADERS_TOO_LONG,
    /// It has too many headers.
    TOO_MANY_HEADERS,
    /// It has two lengths, which a proxy may see differently.
    TWO_LENGTHS,
    /// It is no HTTP, or of another version.
    MALFORMED
  }

  /// Why a request could not be read; empty if it could.
  ///
  /// @param target the request's target, as it arrived here
  public static Optional<Reason> reason(String target) {
    return target.startsWith(MARK)
        ? Stream.of(Reason.values()).filter(reason -> target.endsWith(reason.name())).findFirst()
        : Optional.empty();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    switch (message) {
      case HttpRequest request when !isReadable(request) -> {
        request.setMethod(HttpMethod.GET);
        request.setUri(MARK + reason(request.decoderResult()));
        request.setProtocolVersion(HttpVersion.HTTP_1_1);
        request.setDecoderResult(DecoderResult.SUCCESS);
        request.headers().clear().set(HttpHeaderNames.HOST, "unknown");
        context.fireChannelRead(message);
      }
      case HttpRequest request -> {
        needsBody = request.method().equals(HttpMethod.PUT);
        context.fireChannelRead(message);
      }
      case HttpContent content when content.decoderResult().isFailure() -> {
        ReferenceCountUtil.release(message);
        end(context);
      }
      default -> context.fireChannelRead(message);
    }
  }

  private static boolean isReadable(HttpRequest request) {
    HttpVersion version = request.protocolVersion();
    return request.decoderResult().isSuccess()
        && !request.headers().contains("")
        && (version.equals(HttpVersion.HTTP_1_1) || version.equals(HttpVersion.HTTP_1_0));
  }

  private static Reason reason(DecoderResult result) {
    return switch (result.cause()) {
      case LimitedDecoder.TooManyHeadersException _ -> Reason.TOO_MANY_HEADERS;
      case TooLongHttpLineException _ -> Reason.LINE_TOO_LONG;
      case TooLongHttpHeaderException _ -> Reason.HEADERS_TOO_LONG;
      case ContentLengthNotAllowedException _ -> Reason.TWO_LENGTHS;
      case null, default -> Reason.MALFORMED;
    };
  }

  /// Ends a request whose body has a malformed chunk. It gets no answer if earlier requests still
  /// wait, because the client would take it for the answer to one of them.
  private void end(ChannelHandlerContext context) {
    if (RequestsAhead.waiting(context.channel()) == 1) {
      Problem problem =
          Problem.of(ProblemKind.BAD_REQUEST, "A chunk of the body is malformed.")
              .effect(needsBody ? OperationEffect.NONE : OperationEffect.UNKNOWN);
      ByteBuf body = Unpooled.wrappedBuffer(problem.json(List.of()).toBuffer().getBytes());
      var answer =
          new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.BAD_REQUEST, body);
      answer
          .headers()
          .set(HttpHeaderNames.CONTENT_TYPE, Problem.MEDIA_TYPE)
          .set(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes())
          .set(HttpHeaderNames.DATE, DateFormatter.format(new Date()))
          .set(HttpHeaderNames.CONNECTION, "close");
      context.writeAndFlush(answer).addListener(ChannelFutureListener.CLOSE);
    } else {
      context.close();
    }
  }
}
