package io.trefoil.cli.backup.file;

import com.google.protobuf.UnsafeByteOperations;
import io.trefoil.core.model.Key;
import io.trefoil.service.proto.BackupProto.Saved;
import java.util.Arrays;

/// A key and its value in a backup.
///
/// @param contentType the value's media type
/// @param value the bytes of the value; must not be changed
/// @param etag the version of the value, without quotes
/// @param expiresAtMillis when the value expires, in milliseconds since 1970; 0 for never
public record SavedRecord(
    Key key, String contentType, byte[] value, String etag, long expiresAtMillis) {

  /// The record in a message.
  ///
  /// @throws IllegalArgumentException if its key is invalid
  public static SavedRecord of(Saved saved) {
    return new SavedRecord(
        new Key(saved.getKey()),
        saved.getContentType(),
        saved.getValue().toByteArray(),
        saved.getEtag(),
        saved.getExpiresAtMillis());
  }

  /// The record as a message.
  public Saved message() {
    return Saved.newBuilder()
        .setKey(key.text())
        .setContentType(contentType)
        .setValue(UnsafeByteOperations.unsafeWrap(value))
        .setEtag(etag)
        .setExpiresAtMillis(expiresAtMillis)
        .build();
  }

  /// The size of the key and the value.
  public long bytes() {
    return key.bytes() + (long) value.length;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SavedRecord(var k, var type, var v, var tag, var expires)
        && key.equals(k)
        && contentType.equals(type)
        && Arrays.equals(value, v)
        && etag.equals(tag)
        && expiresAtMillis == expires;
  }

  @Override
  public int hashCode() {
    return 31 * key.hashCode() + Arrays.hashCode(value);
  }
}
