package io.trefoil.transport;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Peer;
import io.trefoil.transport.message.PacketReceiver;
import io.trefoil.transport.message.TransportCounters.SocketKind;
import io.trefoil.wire.packet.DecodedPacket;
import io.trefoil.wire.packet.PacketCodec;
import io.vertx.core.Handler;
import io.vertx.core.impl.ContextInternal;

/// Takes packets from the datagram socket, before Vert.x would copy them twice.
final class DatagramReceiver extends SimpleChannelInboundHandler<DatagramPacket> {

  private final ContextInternal context;
  private final PacketReceiver packets;
  private final DatagramSender sender;
  private final Handler<DatagramPacket> handler = this::received;

  /// @param sender answers packets of another version
  DatagramReceiver(ContextInternal context, PacketReceiver packets, DatagramSender sender) {
    super(DatagramPacket.class);
    this.context = context;
    this.packets = packets;
    this.sender = sender;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext socket, DatagramPacket datagram) {
    context.dispatch(datagram, handler);
  }

  private void received(DatagramPacket datagram) {
    byte[] bytes = ByteBufUtil.getBytes(datagram.content());
    var source =
        new Address(datagram.sender().getAddress().getHostAddress(), datagram.sender().getPort());
    switch (packets.decode(SocketKind.DATAGRAM, bytes)) {
      case DecodedPacket.Rejected(String reason) -> {
        packets.reject(reason, source.host());
        if (PacketCodec.isVersionMismatch(reason) && source.port() > 0) {
          PacketCodec.refusalOf(bytes.length).ifPresent(refusal -> sender.send(source, refusal));
        }
      }
      case DecodedPacket.Packet packet ->
          packets.deliver(new Peer(packet.header().from(), source), packet);
    }
  }
}
