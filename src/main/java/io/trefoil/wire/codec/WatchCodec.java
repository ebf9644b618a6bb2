package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.watch.protocol.WatchMessage;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchMessage.Follow;
import io.trefoil.wire.proto.ListingProto;
import io.trefoil.wire.proto.WatchProto;
import java.util.ArrayList;
import java.util.OptionalLong;

/// Encodes and decodes the messages of watchers.
public final class WatchCodec {

  private WatchCodec() {}

  public static WatchProto.WatchMessage encode(WatchMessage message) {
    var wire = WatchProto.WatchMessage.newBuilder();
    switch (message) {
      case Follow(long run, long after, long barrier) ->
          wire.setFollow(
              WatchProto.Follow.newBuilder().setRun(run).setAfter(after).setBarrier(barrier));
      case Changes changes -> wire.setChanges(encode(changes));
    }
    return wire.build();
  }

  /// Decodes a message of the watch protocol.
  ///
  /// @throws UndecodableException if it is invalid, or of a kind that only a newer version knows
  public static WatchMessage decode(WatchProto.WatchMessage wire) throws UndecodableException {
    return switch (wire.getBodyCase()) {
      case FOLLOW -> decode(wire.getFollow());
      case CHANGES -> decode(wire.getChanges());
      case BODY_NOT_SET -> throw UndecodableException.newer();
    };
  }

  private static Follow decode(WatchProto.Follow wire) throws UndecodableException {
    unless(wire.getRun() >= 0 && wire.getAfter() >= 0, "position");
    return new Follow(wire.getRun(), wire.getAfter(), wire.getBarrier());
  }

  private static WatchProto.Changes encode(Changes changes) {
    var wire =
        WatchProto.Changes.newBuilder()
            .setRun(changes.run())
            .setFirst(changes.first())
            .setEnd(changes.end())
            .setEpoch(changes.epoch())
            .setBarrier(changes.barrier())
            .addAllGaps(changes.gaps());
    changes.changes().forEach(held -> wire.addChanges(ListingCodec.encode(held)));
    for (EarlierRun each : changes.earlier()) {
      wire.addEarlier(WatchProto.EarlierRun.newBuilder().setRun(each.run()).setEnd(each.end()));
    }
    changes.settledMillis().ifPresent(wire::setSettledMillis);
    return wire.build();
  }

  private static Changes decode(WatchProto.Changes wire) throws UndecodableException {
    unless(wire.getRun() > 0 && wire.getFirst() > 0, "position");
    unless(wire.getEnd() >= wire.getFirst() + wire.getChangesCount() - 1, "end");
    unless(wire.getSettledMillis() >= 0, "age");
    var changes = new ArrayList<HeldKey>(wire.getChangesCount());
    for (ListingProto.HeldKey each : wire.getChangesList()) {
      changes.add(ListingCodec.decode(each));
    }
    return new Changes(
        wire.getRun(),
        wire.getFirst(),
        changes,
        wire.getEnd(),
        ModelCodec.partitions(wire.getGapsList()),
        wire.getEpoch(),
        wire.getBarrier(),
        wire.getEarlierList().stream()
            .map(each -> new EarlierRun(each.getRun(), each.getEnd()))
            .toList(),
        wire.hasSettledMillis() ? OptionalLong.of(wire.getSettledMillis()) : OptionalLong.empty());
  }
}
