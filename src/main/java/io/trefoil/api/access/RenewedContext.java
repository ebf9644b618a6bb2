package io.trefoil.api.access;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;

/// A server's TLS context that is rebuilt when its source has changed. A session of the earlier one
/// cannot be resumed, so a client whose issuer is no longer trusted does not return that way.
final class RenewedContext<T> extends SslContext {

  private final Supplier<T> source;
  private final Function<T, SslContext> maker;

  @GuardedBy("this")
  private T madeOf;

  @GuardedBy("this")
  private SslContext made;

  RenewedContext(Supplier<T> source, Function<T, SslContext> maker) {
    this.source = source;
    this.maker = maker;
  }

  private synchronized SslContext current() {
    T now = source.get();
    if (!now.equals(madeOf)) {
      made = maker.apply(now);
      madeOf = now;
    }
    return made;
  }

  @Override
  public boolean isClient() {
    return false;
  }

  @Override
  public List<String> cipherSuites() {
    return current().cipherSuites();
  }

  @Override
  @SuppressWarnings("deprecation") // The method is abstract all the same.
  public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
    return current().applicationProtocolNegotiator();
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator buffers) {
    return current().newEngine(buffers);
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator buffers, String host, int port) {
    return current().newEngine(buffers, host, port);
  }

  @Override
  public SSLSessionContext sessionContext() {
    return current().sessionContext();
  }
}
