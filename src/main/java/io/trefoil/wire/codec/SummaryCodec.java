package io.trefoil.wire.codec;

import io.trefoil.core.listing.protocol.ListingMessage.Count;
import io.trefoil.core.listing.protocol.ListingMessage.Summaries;
import io.trefoil.core.listing.protocol.ListingMessage.Summarize;
import io.trefoil.core.listing.protocol.ListingMessage.Summary;
import io.trefoil.core.model.table.CountedKeys;
import io.trefoil.core.model.table.KeyRange;
import io.trefoil.wire.proto.ListingProto;

/// Encodes and decodes the messages by which keys are counted.
final class SummaryCodec {

  private SummaryCodec() {}

  static void encode(ProtoWriter out, int field, Count question) {
    int message = out.begin(field);
    out.varint(ListingProto.Count.EPOCH_FIELD_NUMBER, question.epoch());
    out.bool(ListingProto.Count.HAS_PLAIN_FIELD_NUMBER, question.keys().hasPlain());
    out.string(ListingProto.Count.LOWER_FIELD_NUMBER, question.keys().scanned().lower());
    out.string(ListingProto.Count.UPPER_FIELD_NUMBER, question.keys().scanned().upper());
    out.varint(ListingProto.Count.WALL_MILLIS_FIELD_NUMBER, question.wallMillis());
    out.end(message);
  }

  static Count count(ProtoReader in, long number) throws UndecodableException {
    return new Count(
        number,
        ModelCodec.epoch(in.varint(ListingProto.Count.EPOCH_FIELD_NUMBER)),
        new CountedKeys(
            in.bool(ListingProto.Count.HAS_PLAIN_FIELD_NUMBER),
            new KeyRange.Interval(
                in.string(ListingProto.Count.LOWER_FIELD_NUMBER),
                in.string(ListingProto.Count.UPPER_FIELD_NUMBER))),
        ModelCodec.millis(in.varint(ListingProto.Count.WALL_MILLIS_FIELD_NUMBER)));
  }

  static void encode(ProtoWriter out, int field, Summarize question) {
    int message = out.begin(field);
    out.varint(ListingProto.Summarize.EPOCH_FIELD_NUMBER, question.epoch());
    out.uint32s(
        ListingProto.Summarize.PARTITIONS_FIELD_NUMBER, question.partitions(), Integer::intValue);
    out.key(ListingProto.Summarize.AFTER_FIELD_NUMBER, question.after());
    out.string(ListingProto.Summarize.END_FIELD_NUMBER, question.end());
    out.end(message);
  }

  static Summarize summarize(ProtoReader in, long number) throws UndecodableException {
    return new Summarize(
        number,
        ModelCodec.epoch(in.varint(ListingProto.Summarize.EPOCH_FIELD_NUMBER)),
        ModelCodec.partitions(in.uint32s(ListingProto.Summarize.PARTITIONS_FIELD_NUMBER)),
        in.key(ListingProto.Summarize.AFTER_FIELD_NUMBER),
        in.string(ListingProto.Summarize.END_FIELD_NUMBER));
  }

  static void encode(ProtoWriter out, int field, Summaries answer) {
    int message = out.begin(field);
    for (Summary summary : answer.summaries()) {
      int each = out.begin(ListingProto.Summaries.SUMMARIES_FIELD_NUMBER);
      out.uint32(ListingProto.Summary.PARTITION_FIELD_NUMBER, summary.partition());
      out.varint(ListingProto.Summary.KEYS_FIELD_NUMBER, summary.keys());
      out.varint(ListingProto.Summary.BYTES_FIELD_NUMBER, summary.bytes());
      out.fixed64(ListingProto.Summary.HASH_FIELD_NUMBER, summary.hash());
      out.end(each);
    }
    answer.expired().forEach(key -> out.key(ListingProto.Summaries.EXPIRED_FIELD_NUMBER, key));
    out.end(message);
  }

  static Summaries summaries(ProtoReader in, long number) throws UndecodableException {
    return new Summaries(
        number,
        in.repeated(ListingProto.Summaries.SUMMARIES_FIELD_NUMBER, SummaryCodec::summary),
        StabilizationCodec.keys(
            in, ListingProto.Summaries.EXPIRED_FIELD_NUMBER, Integer.MAX_VALUE));
  }

  private static Summary summary(ProtoReader in) throws UndecodableException {
    return new Summary(
        ModelCodec.partition(in.uint32(ListingProto.Summary.PARTITION_FIELD_NUMBER)),
        in.varint(ListingProto.Summary.KEYS_FIELD_NUMBER),
        in.varint(ListingProto.Summary.BYTES_FIELD_NUMBER),
        in.fixed64(ListingProto.Summary.HASH_FIELD_NUMBER));
  }
}
