package io.trefoil.wire.codec;

import io.trefoil.core.model.Value;

/// The largest sizes on the wire. Larger packets and values are rejected before they are decoded.
public final class WireLimits {

  /// The longest datagram. It fits the MTU of every path, including the IPv6 minimum.
  public static final int DATAGRAM_BYTES = 1_200;

  /// More than a TCP segment carries, also with jumbo frames. A longer packet is *large*: it needs
  /// at least one segment of full size.
  public static final int SEGMENT_BYTES = 9_216;

  /// What encryption adds to a packet: key id, sender, run, counter and tag.
  public static final int ENCRYPTION_BYTES = 44;

  /// The longest value, in bytes.
  public static final int VALUE_BYTES = Value.MAX_BYTES;

  /// The longest packet: a value, a transaction's decision, the replies in its dedup state, and
  /// room for all else.
  public static final int PACKET_BYTES = 8 << 20;

  /// The longest packet that holds only map messages: many times the map of ten thousand nodes.
  public static final int MAP_PACKET_BYTES = 16 << 20;

  /// The longest packet of all, with encryption.
  public static final int ENCRYPTED_PACKET_BYTES = MAP_PACKET_BYTES + ENCRYPTION_BYTES;

  /// The longest name, zone or host, in bytes.
  static final int NAME_BYTES = 255;

  /// The most members of a cluster map.
  public static final int MEMBERS = 1 << 16;

  /// The most voters of a replica set.
  public static final int VOTERS = 16;

  /// The most members of a council.
  public static final int COUNCIL = 5;

  private WireLimits() {}
}
