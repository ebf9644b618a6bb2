package io.trefoil.cli.keys;

import io.trefoil.cli.client.EntityTag;
import io.trefoil.cli.client.HttpCall;
import picocli.CommandLine.Option;

/// The options of every command that changes one key.
final class ChangeOptions {
  @Option(
      names = "--if-match",
      paramLabel = "ETAG",
      description = "Only if the key has this version. With '*': only if it has any value.")
  private String ifMatch;

  @Option(
      names = "--idempotency-key",
      paramLabel = "TEXT",
      description = "A name for this change. Repeated within a minute, it happens once.")
  private String idempotencyKey;

  /// The call with the headers for these options.
  HttpCall addTo(HttpCall call) {
    HttpCall named = idempotencyKey == null ? call : call.with("Idempotency-Key", idempotencyKey);
    return ifMatch == null ? named : named.with("If-Match", EntityTag.quoted(ifMatch));
  }
}
