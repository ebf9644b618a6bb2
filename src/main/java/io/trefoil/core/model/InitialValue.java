package io.trefoil.core.model;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/// The value with which a key begins in a restored cluster.
///
/// @param expiresAtMillis as in [Record]
public record InitialValue(Key key, Value value, long expiresAtMillis) {

  /// The register of a voter that has taken this value in a page with that ballot. Each key gets a
  /// draw of its own, so that no two have the same ETag.
  public Register acceptedIn(Ballot page) {
    Ballot ballot = Ballot.initial(page.draw() ^ key.hash(), page.millis());
    return Register.accepting(
        ballot, new Record(new Version(ballot), Optional.of(value), expiresAtMillis));
  }

  /// A checksum of all that these values consist of, in their order.
  public static int checksum(List<InitialValue> values) {
    var checksum = new CRC32C();
    var sizes = ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES);
    for (InitialValue each : values) {
      byte[] bytes = each.value.bytes();
      sizes.clear().putInt(each.key.bytes()).putInt(bytes.length).putLong(each.expiresAtMillis);
      checksum.update(sizes.array());
      checksum.update(each.key.utf8());
      checksum.update(bytes);
      checksum.update(each.value.contentType().getBytes(StandardCharsets.UTF_8));
    }
    return (int) checksum.getValue();
  }
}
