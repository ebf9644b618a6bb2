package io.trefoil.redis;

/// A write that has brought a collection near the size limit, or was refused for that limit.
///
/// @param bytes the size that the value has, or would have had
public record LargeValue(KeyName key, long bytes) {
  /// A collection is reported from this share of the limit on, in per cent.
  public static final int NEARLY_FULL = 80;
}
