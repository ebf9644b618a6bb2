package io.trefoil.transport.stream;

import io.trefoil.core.model.Address;
import io.trefoil.transport.message.TransportSettings;
import io.trefoil.wire.packet.PacketCodec;
import io.trefoil.wire.packet.PacketEncryptor;
import io.trefoil.wire.packet.PacketHeader;
import java.security.SecureRandom;

/// Makes the first packet of a node's streams. It also holds the node's only packet encryptor: with
/// a single one, no nonce can be used twice.
///
/// @param encryptor encrypts packets
/// @param header the header of the first packet
/// @param address the address for answers to this node
public record StreamHello(PacketEncryptor encryptor, PacketHeader header, Address address) {

  /// The hello of a node whose sockets are bound.
  ///
  /// @param address the address at which peers reach the node
  public static StreamHello of(TransportSettings settings, Address address) {
    long first = new SecureRandom().nextLong();
    var header = PacketHeader.of(settings.cluster(), settings.self(), settings.run());
    return new StreamHello(
        new PacketEncryptor(
            settings.cipher(), settings.keys(), settings.self(), settings.run(), first),
        header,
        address);
  }

  /// The first packet of a stream. If it is encrypted, it is different each time.
  byte[] packet() {
    return PacketCodec.encodeHello(encryptor, header, address);
  }
}
