package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.watch.protocol.WatchMessage;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchMessage.Excerpt;
import io.trefoil.core.watch.protocol.WatchMessage.Follow;
import io.trefoil.core.watch.protocol.WatchMessage.Wanted;
import io.trefoil.wire.proto.WatchProto;
import java.util.ArrayList;
import java.util.Arrays;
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
    out.varint(WatchProto.Follow.FROM_FIELD_NUMBER, follow.from());
    Wanted wanted = follow.wanted();
    out.varint(WatchProto.Follow.GENERATION_FIELD_NUMBER, wanted.generation());
    out.varint(WatchProto.Follow.KNOWN_FIELD_NUMBER, wanted.known());
    out.varint(WatchProto.Follow.VERSION_FIELD_NUMBER, wanted.version());
    out.uint32s(WatchProto.Follow.ADDED_FIELD_NUMBER, wanted.added(), Integer::intValue);
    if (wanted.all().isPresent()) {
      int all = out.begin(WatchProto.Follow.ALL_FIELD_NUMBER);
      out.uint32s(
          WatchProto.FilterEntries.ENTRIES_FIELD_NUMBER, wanted.all().get(), Integer::intValue);
      out.end(all);
    }
    out.end(message);
  }

  private static Follow follow(ProtoReader in) throws UndecodableException {
    long run = in.varint(WatchProto.Follow.RUN_FIELD_NUMBER);
    long after = in.varint(WatchProto.Follow.AFTER_FIELD_NUMBER);
    long barrier = in.varint(WatchProto.Follow.BARRIER_FIELD_NUMBER);
    long from = in.varint(WatchProto.Follow.FROM_FIELD_NUMBER);
    unless(run >= 0 && from >= 0 && from <= after, "position");
    var wanted =
        new Wanted(
            in.varint(WatchProto.Follow.GENERATION_FIELD_NUMBER),
            in.varint(WatchProto.Follow.KNOWN_FIELD_NUMBER),
            in.varint(WatchProto.Follow.VERSION_FIELD_NUMBER),
            entries(in, WatchProto.Follow.ADDED_FIELD_NUMBER),
            in.optional(
                WatchProto.Follow.ALL_FIELD_NUMBER,
                all -> entries(all, WatchProto.FilterEntries.ENTRIES_FIELD_NUMBER)));
    return new Follow(run, after, barrier, from, wanted);
  }

  private static List<Integer> entries(ProtoReader in, int field) throws UndecodableException {
    return Arrays.stream(in.uint32s(field)).boxed().toList();
  }

  private static void encode(ProtoWriter out, int field, Changes changes) {
    int message = out.begin(field);
    out.varint(WatchProto.Changes.RUN_FIELD_NUMBER, changes.run());
    out.varint(WatchProto.Changes.FIRST_FIELD_NUMBER, changes.first());
    Excerpt excerpt = changes.excerpt();
    ListingCodec.encodeKeys(out, WatchProto.Changes.CHANGES_FIELD_NUMBER, excerpt.changes());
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
    out.varint(WatchProto.Changes.FROM_FIELD_NUMBER, excerpt.from());
    out.varint(WatchProto.Changes.TO_FIELD_NUMBER, excerpt.to());
    out.uint32s(
        WatchProto.Changes.OFFSETS_FIELD_NUMBER,
        excerpt.numbers(),
        number -> (int) (number - excerpt.from()));
    out.uint32(WatchProto.Changes.BYTES_FIELD_NUMBER, (int) excerpt.bytes());
    out.varint(WatchProto.Changes.GENERATION_FIELD_NUMBER, changes.generation());
    out.varint(WatchProto.Changes.VERSION_FIELD_NUMBER, changes.version());
    out.end(message);
  }

  private static Changes changes(ProtoReader in) throws UndecodableException {
    long run = in.varint(WatchProto.Changes.RUN_FIELD_NUMBER);
    long first = in.varint(WatchProto.Changes.FIRST_FIELD_NUMBER);
    unless(run > 0 && first > 0, "position");
    List<HeldKey> changes =
        in.repeated(WatchProto.Changes.CHANGES_FIELD_NUMBER, ListingCodec::heldKey);
    long end = in.varint(WatchProto.Changes.END_FIELD_NUMBER);
    unless(end >= first - 1 && end < Long.MAX_VALUE, "end");
    List<Integer> gaps = ModelCodec.partitions(in.uint32s(WatchProto.Changes.GAPS_FIELD_NUMBER));
    long epoch = in.varint(WatchProto.Changes.EPOCH_FIELD_NUMBER);
    long barrier = in.varint(WatchProto.Changes.BARRIER_FIELD_NUMBER);
    List<EarlierRun> earlier =
        in.repeated(WatchProto.Changes.EARLIER_FIELD_NUMBER, WatchCodec::earlierRun);
    OptionalLong settledMillis = settledMillis(in);
    Excerpt excerpt = excerpt(in, changes);
    unless(excerpt.from() < first && excerpt.to() <= end, "excerpt");
    return new Changes(
        run,
        first,
        excerpt,
        in.varint(WatchProto.Changes.GENERATION_FIELD_NUMBER),
        in.varint(WatchProto.Changes.VERSION_FIELD_NUMBER),
        end,
        gaps,
        epoch,
        barrier,
        earlier,
        settledMillis);
  }

  private static Excerpt excerpt(ProtoReader in, List<HeldKey> changes)
      throws UndecodableException {
    long from = in.varint(WatchProto.Changes.FROM_FIELD_NUMBER);
    long to = in.varint(WatchProto.Changes.TO_FIELD_NUMBER);
    unless(from >= 0 && from <= to, "excerpt");
    List<Long> numbers = new ArrayList<>(changes.size());
    int last = 0;
    for (int offset : in.uint32s(WatchProto.Changes.OFFSETS_FIELD_NUMBER)) {
      unless(offset > last && offset <= to - from, "excerpt");
      numbers.add(from + offset);
      last = offset;
    }
    unless(numbers.size() == changes.size(), "excerpt");
    long bytes = Integer.toUnsignedLong(in.uint32(WatchProto.Changes.BYTES_FIELD_NUMBER));
    return new Excerpt(from, to, numbers, changes, bytes);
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
