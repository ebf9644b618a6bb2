package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.listing.protocol.ListingMessage;
import io.trefoil.core.listing.protocol.ListingMessage.HeldKeys;
import io.trefoil.core.listing.protocol.ListingMessage.ListKeys;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.Level;
import io.trefoil.core.model.table.ValueSummary;
import io.trefoil.wire.proto.ListingProto;
import java.util.ArrayList;
import java.util.Optional;

/// Encodes and decodes the messages of listings.
public final class ListingCodec {

  private ListingCodec() {}

  public static ListingProto.ListingMessage encode(ListingMessage message) {
    var wire = ListingProto.ListingMessage.newBuilder().setNumber(message.number());
    switch (message) {
      case ListKeys question -> wire.setList(encode(question));
      case HeldKeys answer -> wire.setHeld(encode(answer));
    }
    return wire.build();
  }

  /// Decodes a message of the listing protocol.
  ///
  /// @throws UndecodableException if it is invalid, or of a kind that only a newer version knows
  public static ListingMessage decode(ListingProto.ListingMessage wire)
      throws UndecodableException {
    return switch (wire.getBodyCase()) {
      case LIST -> decode(wire.getNumber(), wire.getList());
      case HELD -> decode(wire.getNumber(), wire.getHeld());
      case BODY_NOT_SET -> throw UndecodableException.newer();
    };
  }

  private static ListingProto.ListKeys encode(ListKeys question) {
    var wire = ListingProto.ListKeys.newBuilder().setMost(question.most());
    switch (question.scope()) {
      case KeyScope.WithPrefix(Level(String prefix, String delimiter), boolean skips) ->
          wire.setPrefix(prefix).setDelimiter(delimiter).setSkips(skips);
      case KeyScope.OfPartition(int partition) -> wire.setPartition(partition);
    }
    question.after().ifPresent(key -> wire.setAfter(key.text()));
    return wire.build();
  }

  private static ListKeys decode(long number, ListingProto.ListKeys wire)
      throws UndecodableException {
    unless(wire.getMost() > 0, "most");
    return new ListKeys(
        number, scope(wire), ModelCodec.key(wire.hasAfter(), wire.getAfter()), wire.getMost());
  }

  private static KeyScope scope(ListingProto.ListKeys wire) throws UndecodableException {
    return switch (wire.getScopeCase()) {
      case PREFIX ->
          new KeyScope.WithPrefix(
              new Level(partOfKey(wire.getPrefix()), partOfKey(wire.getDelimiter())),
              wire.getSkips());
      case PARTITION -> new KeyScope.OfPartition(ModelCodec.partition(wire.getPartition()));
      case SCOPE_NOT_SET -> throw UndecodableException.newer();
    };
  }

  private static String partOfKey(String text) throws UndecodableException {
    return text.isEmpty() ? text : ModelCodec.key(text).text();
  }

  private static ListingProto.HeldKeys encode(HeldKeys answer) {
    var wire = ListingProto.HeldKeys.newBuilder().setEpoch(answer.epoch());
    for (HeldKey each : answer.keys()) {
      wire.addKeys(encode(each));
    }
    answer.end().ifPresent(key -> wire.setEnd(key.text()));
    return wire.addAllDamaged(answer.damaged()).build();
  }

  private static HeldKeys decode(long number, ListingProto.HeldKeys wire)
      throws UndecodableException {
    var keys = new ArrayList<HeldKey>(wire.getKeysCount());
    for (ListingProto.HeldKey each : wire.getKeysList()) {
      keys.add(decode(each));
    }
    return new HeldKeys(
        number,
        ModelCodec.epoch(wire.getEpoch()),
        keys,
        ModelCodec.key(wire.hasEnd(), wire.getEnd()),
        ModelCodec.partitions(wire.getDamagedList()));
  }

  /// Encodes what a voter holds for a key.
  public static ListingProto.HeldKey encode(HeldKey held) {
    var wire =
        ListingProto.HeldKey.newBuilder()
            .setKey(held.key().text())
            .setAccepted(ModelCodec.encode(held.accepted()))
            .setDeleted(held.isDeleted())
            .setExpiresAtMillis(held.expiresAtMillis());
    held.summary().map(ValueSummary::size).ifPresent(wire::setSize);
    held.summary()
        .map(ValueSummary::contentType)
        .filter(type -> !type.equals(Value.OCTETS))
        .ifPresent(wire::setContentType);
    if (!held.version().ballot().equals(held.accepted())) {
      wire.setVersion(ModelCodec.encode(held.version()));
    }
    return wire.build();
  }

  /// Decodes what a voter holds for a key.
  ///
  /// @throws UndecodableException if it is invalid
  public static HeldKey decode(ListingProto.HeldKey wire) throws UndecodableException {
    unless(wire.getExpiresAtMillis() >= 0, "expiry");
    unless(wire.getSize() >= 0, "size");
    String type = wire.hasContentType() ? wire.getContentType() : Value.OCTETS;
    Ballot accepted = ModelCodec.drawn(wire.getAccepted());
    return new HeldKey(
        ModelCodec.key(wire.getKey()),
        accepted,
        wire.hasVersion() ? RecordCodec.version(wire.getVersion()) : new Version(accepted),
        wire.getDeleted(),
        wire.getExpiresAtMillis(),
        wire.hasSize() ? Optional.of(new ValueSummary(wire.getSize(), type)) : Optional.empty());
  }
}
