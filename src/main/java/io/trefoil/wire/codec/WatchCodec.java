package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.watch.protocol.WatchMessage;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchMessage.Follow;
import io.trefoil.wire.proto.WatchProto;
import java.util.List;
import java.util.OptionalLong;

/// Encodes and decodes the messages of watchers.
public final class WatchCodec {

  private WatchCodec() {}

  /// Encodes the fields of a `WatchMessage`.
  public static void encode(ProtoWriter out, WatchMessage message) {
    switch (message) {
      case Follow follow -> encode(out, WatchProto.WatchMessage.FOLLOW_FIELD_NUMBER, follow);
      case Changes changes -> encode(out, WatchProto.WatchMessage.CHANGES_FIELD_NUMBER, changes);
    }
  }

  /// Decodes a message of the watch protocol.
  ///
  /// @throws UndecodableException if it is invalid, or of a kind that only a newer version knows
  public static WatchMessage decode(ProtoReader in) throws UndecodableException {
    int field =
        in.oneof(
            WatchProto.WatchMessage.FOLLOW_FIELD_NUMBER,
            WatchProto.WatchMessage.CHANGES_FIELD_NUMBER);
    return switch (field) {
      case WatchProto.WatchMessage.FOLLOW_FIELD_NUMBER -> follow(in.message(field));
      case WatchProto.WatchMessage.CHANGES_FIELD_NUMBER -> changes(in.message(field));
      default -> throw UndecodableException.newer();
    };
  }

  private static void encode(ProtoWriter out, int field, Follow follow) {
    int message = out.begin(field);
    out.varint(WatchProto.Follow.RUN_FIELD_NUMBER, follow.run());
    out.varint(WatchProto.Follow.AFTER_FIELD_NUMBER, follow.after());
    out.varint(WatchProto.Follow.BARRIER_FIELD_NUMBER, follow.barrier());
    out.end(message);
  }

  private static Follow follow(ProtoReader in) throws UndecodableException {
    long run = in.varint(WatchProto.Follow.RUN_FIELD_NUMBER);
    long after = in.varint(WatchProto.Follow.AFTER_FIELD_NUMBER);
    unless(run >= 0 && after >= 0, "position");
    return new Follow(run, after, in.varint(WatchProto.Follow.BARRIER_FIELD_NUMBER));
  }

  private static void encode(ProtoWriter out, int field, Changes changes) {
    int message = out.begin(field);
    out.varint(WatchProto.Changes.RUN_FIELD_NUMBER, changes.run());
    out.varint(WatchProto.Changes.FIRST_FIELD_NUMBER, changes.first());
    ListingCodec.encodeKeys(out, WatchProto.Changes.CHANGES_FIELD_NUMBER, changes.changes());
    out.varint(WatchProto.Changes.END_FIELD_NUMBER, changes.end());
    out.uint32s(WatchProto.Changes.GAPS_FIELD_NUMBER, changes.gaps(), Integer::intValue);
    out.varint(WatchProto.Changes.EPOCH_FIELD_NUMBER, changes.epoch());
    out.varint(WatchProto.Changes.BARRIER_FIELD_NUMBER, changes.barrier());
    for (EarlierRun earlier : changes.earlier()) {
      int each = out.begin(WatchProto.Changes.EARLIER_FIELD_NUMBER);
      out.varint(WatchProto.EarlierRun.RUN_FIELD_NUMBER, earlier.run());
      out.varint(WatchProto.EarlierRun.END_FIELD_NUMBER, earlier.end());
      out.end(each);
    }
    changes
        .settledMillis()
        .ifPresent(
            millis -> out.optionalVarint(WatchProto.Changes.SETTLED_MILLIS_FIELD_NUMBER, millis));
    out.end(message);
  }

  private static Changes changes(ProtoReader in) throws UndecodableException {
    long run = in.varint(WatchProto.Changes.RUN_FIELD_NUMBER);
    long first = in.varint(WatchProto.Changes.FIRST_FIELD_NUMBER);
    unless(run > 0 && first > 0, "position");
    List<HeldKey> changes =
        in.repeated(WatchProto.Changes.CHANGES_FIELD_NUMBER, ListingCodec::heldKey);
    long end = in.varint(WatchProto.Changes.END_FIELD_NUMBER);
    unless(end >= first + changes.size() - 1, "end");
    return new Changes(
        run,
        first,
        changes,
        end,
        ModelCodec.partitions(in.uint32s(WatchProto.Changes.GAPS_FIELD_NUMBER)),
        in.varint(WatchProto.Changes.EPOCH_FIELD_NUMBER),
        in.varint(WatchProto.Changes.BARRIER_FIELD_NUMBER),
        in.repeated(WatchProto.Changes.EARLIER_FIELD_NUMBER, WatchCodec::earlierRun),
        settledMillis(in));
  }

  private static EarlierRun earlierRun(ProtoReader in) throws UndecodableException {
    return new EarlierRun(
        in.varint(WatchProto.EarlierRun.RUN_FIELD_NUMBER),
        in.varint(WatchProto.EarlierRun.END_FIELD_NUMBER));
  }

  private static OptionalLong settledMillis(ProtoReader in) throws UndecodableException {
    if (!in.has(WatchProto.Changes.SETTLED_MILLIS_FIELD_NUMBER)) {
      return OptionalLong.empty();
    }
    long millis = in.varint(WatchProto.Changes.SETTLED_MILLIS_FIELD_NUMBER);
    unless(millis >= 0, "age");
    return OptionalLong.of(millis);
  }
}
