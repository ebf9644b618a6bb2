package io.trefoil.wire.codec;

import com.google.protobuf.UnsafeByteOperations;
import io.trefoil.core.broadcast.protocol.BroadcastMessage;
import io.trefoil.core.model.Value;
import io.trefoil.wire.proto.BroadcastProto;
import java.util.List;

/// Encodes and decodes the messages of broadcasts.
public final class BroadcastCodec {

  private BroadcastCodec() {}

  /// Encodes a message, without copying its items.
  public static BroadcastProto.BroadcastMessage encode(BroadcastMessage message) {
    var wire =
        BroadcastProto.BroadcastMessage.newBuilder()
            .setRun(message.run())
            .setBatch(message.batch())
            .setIsAnswer(message instanceof BroadcastMessage.Answers);
    message.items().forEach(item -> wire.addItems(UnsafeByteOperations.unsafeWrap(item.bytes())));
    return wire.build();
  }

  /// Decodes a message.
  ///
  /// @throws UndecodableException if it has too many items
  public static BroadcastMessage decode(BroadcastProto.BroadcastMessage wire)
      throws UndecodableException {
    UndecodableException.unless(wire.getItemsCount() <= BroadcastMessage.MAX_ITEMS, "too-large");
    List<Value> items =
        wire.getItemsList().stream().map(item -> Value.of(item.toByteArray())).toList();
    return wire.getIsAnswer()
        ? new BroadcastMessage.Answers(wire.getRun(), wire.getBatch(), items)
        : new BroadcastMessage.Requests(wire.getRun(), wire.getBatch(), items);
  }
}
