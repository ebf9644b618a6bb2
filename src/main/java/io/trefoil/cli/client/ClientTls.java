package io.trefoil.cli.client;

import io.trefoil.client.http.Tls;
import io.trefoil.files.FileErrors;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// Which certificates a client trusts for https, and how it identifies itself.
///
/// @param trust the certificates that it trusts
/// @param identity its certificate and private key, if nodes ask for one
public record ClientTls(TrustManagerFactory trust, Optional<KeyManagerFactory> identity) {

  /// Reads PEM files.
  ///
  /// @param authorities certificates to trust in addition to Java's
  /// @param certificate the client's certificate and its private key (RSA or EC)
  /// @throws IllegalArgumentException with a message that names the wrong file
  static ClientTls read(Optional<Path> authorities, Optional<Path> certificate) {
    return new ClientTls(Tls.trust(authorities), certificate.map(ClientTls::readIdentity));
  }

  /// The same as Java's HTTP client takes it.
  SSLContext context() {
    return Tls.context(
        identity.map(KeyManagerFactory::getKeyManagers).orElse(null), trust.getTrustManagers());
  }

  private static KeyManagerFactory readIdentity(Path file) {
    Buffer pem = Buffer.buffer(content(file));
    try {
      // A running Vert.x would be needed only to read files.
      return new PemKeyCertOptions().setCertValue(pem).setKeyValue(pem).getKeyManagerFactory(null);
    } catch (Exception error) {
      throw new IllegalArgumentException(
          file + " has no certificate with an unencrypted RSA or EC key: " + error.getMessage(),
          error);
    }
  }

  private static byte[] content(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException error) {
      throw new IllegalArgumentException(FileErrors.message(file, error), error);
    }
  }
}
