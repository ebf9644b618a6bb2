package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.InitialValue;
import io.trefoil.core.register.protocol.RegisterMessage.Ingest;
import io.trefoil.core.register.protocol.RegisterMessage.Ingested;
import io.trefoil.wire.proto.RegisterProto;

/// Encodes and decodes the pages of a restore, and their answers.
final class IngestCodec {

  private IngestCodec() {}

  static void encode(ProtoWriter out, int field, Ingest page) {
    int message = out.begin(field);
    out.fixed64(RegisterProto.Ingest.NUMBER_FIELD_NUMBER, page.number());
    out.fixed64(RegisterProto.Ingest.RESTORE_FIELD_NUMBER, page.restore());
    out.varint(RegisterProto.Ingest.EPOCH_FIELD_NUMBER, page.epoch());
    ModelCodec.encode(out, RegisterProto.Ingest.BALLOT_FIELD_NUMBER, page.ballot());
    for (InitialValue value : page.values()) {
      int each = out.begin(RegisterProto.Ingest.VALUES_FIELD_NUMBER);
      out.key(RegisterProto.InitialValue.KEY_FIELD_NUMBER, value.key());
      ModelCodec.encode(out, RegisterProto.InitialValue.VALUE_FIELD_NUMBER, value.value());
      out.varint(
          RegisterProto.InitialValue.EXPIRES_AT_MILLIS_FIELD_NUMBER, value.expiresAtMillis());
      out.end(each);
    }
    out.end(message);
  }

  static Ingest ingest(ProtoReader in) throws UndecodableException {
    var page =
        new Ingest(
            in.fixed64(RegisterProto.Ingest.NUMBER_FIELD_NUMBER),
            in.fixed64(RegisterProto.Ingest.RESTORE_FIELD_NUMBER),
            ModelCodec.epoch(in.varint(RegisterProto.Ingest.EPOCH_FIELD_NUMBER)),
            ModelCodec.drawn(in.message(RegisterProto.Ingest.BALLOT_FIELD_NUMBER)),
            in.repeated(RegisterProto.Ingest.VALUES_FIELD_NUMBER, IngestCodec::value));
    unless(page.ballot().sharesTermWith(Ballot.initial(page.ballot().draw(), 0)), "ballot");
    return page;
  }

  private static InitialValue value(ProtoReader in) throws UndecodableException {
    var value =
        new InitialValue(
            in.key(RegisterProto.InitialValue.KEY_FIELD_NUMBER),
            ModelCodec.value(in.message(RegisterProto.InitialValue.VALUE_FIELD_NUMBER)),
            in.varint(RegisterProto.InitialValue.EXPIRES_AT_MILLIS_FIELD_NUMBER));
    unless(value.expiresAtMillis() >= 0, "expiry");
    return value;
  }

  static void encode(ProtoWriter out, int field, Ingested answer) {
    int message = out.begin(field);
    out.fixed64(RegisterProto.Ingested.NUMBER_FIELD_NUMBER, answer.number());
    out.bool(RegisterProto.Ingested.IS_STORED_FIELD_NUMBER, answer.isStored());
    out.fixed32(RegisterProto.Ingested.CHECKSUM_FIELD_NUMBER, answer.checksum());
    out.bool(RegisterProto.Ingested.IS_ALONE_FIELD_NUMBER, answer.isAlone());
    out.end(message);
  }

  static Ingested ingested(ProtoReader in) throws UndecodableException {
    return new Ingested(
        in.fixed64(RegisterProto.Ingested.NUMBER_FIELD_NUMBER),
        in.bool(RegisterProto.Ingested.IS_STORED_FIELD_NUMBER),
        in.fixed32(RegisterProto.Ingested.CHECKSUM_FIELD_NUMBER),
        in.bool(RegisterProto.Ingested.IS_ALONE_FIELD_NUMBER));
  }
}
