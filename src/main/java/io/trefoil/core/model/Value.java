package io.trefoil.core.model;

import java.util.Arrays;

/// What a client has stored: bytes and their media type. The array is shared and never copied, so
/// it must not be modified.
///
/// @param bytes 0 to 1 MiB
/// @param contentType the media type, exactly as the client sent it
public record Value(byte[] bytes, String contentType) {

  /// The media type of a value without one.
  public static final String OCTETS = "application/octet-stream";

  /// The longest value of a key, in bytes.
  public static final int MAX_BYTES = 1 << 20;

  private static final int BYTES_PER_MILLI = 1_024;

  /// How long `bytes` bytes may take to reach another node when both nodes are busy: about one
  /// second per MiB. Timeouts are extended by this time, so that a large value is not sent again
  /// while it is still on its way.
  public static long transferMillis(long bytes) {
    return bytes / BYTES_PER_MILLI;
  }

  /// A value with the media type [#OCTETS]. The array is not copied.
  public static Value of(byte[] bytes) {
    return new Value(bytes, OCTETS);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Value(byte[] theirs, String type)
        && type.equals(contentType)
        && Arrays.equals(theirs, bytes);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(bytes) + contentType.hashCode();
  }

  @Override
  public String toString() {
    return bytes.length + " bytes of " + contentType;
  }
}
