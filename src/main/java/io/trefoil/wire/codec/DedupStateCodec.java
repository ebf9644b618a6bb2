package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.because;
import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.ChangeResult.Cause;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Receipt;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Operation;
import io.trefoil.wire.proto.ModelProto;
import io.trefoil.wire.proto.ModelProto.ChangeResult.Kind;
import java.util.List;
import java.util.Optional;

/// Encodes and decodes dedup states and their parts. A dedup state always travels with a ballot. To
/// save space, versions from that ballot's term are encoded relative to it.
final class DedupStateCodec {

  private DedupStateCodec() {}

  static ModelProto.DedupState encode(DedupState dedupState, Ballot ballot) {
    var wire =
        ModelProto.DedupState.newBuilder()
            .setHorizonMillis(dedupState.horizonMillis())
            .setTableUntilMillis(dedupState.tableUntilMillis());
    for (Receipt receipt : dedupState.receipts()) {
      var each =
          ModelProto.Receipt.newBuilder()
              .setCoordinator(receipt.coordinator().bits())
              .setBatch(receipt.batch())
              .setUntilMillis(receipt.untilMillis());
      receipt.results().forEach(result -> each.addResults(encode(result, ballot)));
      receipt.kinds().forEach(kind -> each.addKinds(ModelCodec.encode(kind)));
      wire.addReceipts(each);
    }
    dedupState.outcomes().forEach(outcome -> wire.addOutcomes(encode(outcome, ballot)));
    return wire.build();
  }

  static DedupState decode(ModelProto.DedupState wire, Ballot ballot) throws UndecodableException {
    var receipts = new Receipt[wire.getReceiptsCount()];
    for (int i = 0; i < receipts.length; i++) {
      ModelProto.Receipt each = wire.getReceipts(i);
      receipts[i] =
          new Receipt(
              ModelCodec.node(each.getCoordinator()),
              each.getBatch(),
              ModelCodec.millis(each.getUntilMillis()),
              results(each.getResultsList(), ballot),
              kinds(each));
    }
    return new DedupState(
        List.of(receipts),
        ModelCodec.millis(wire.getHorizonMillis()),
        outcomes(wire.getOutcomesList(), ballot),
        ModelCodec.millis(wire.getTableUntilMillis()));
  }

  private static List<OperationKind> kinds(ModelProto.Receipt wire) throws UndecodableException {
    unless(wire.getKindsCount() == wire.getResultsCount(), "kind");
    var kinds = new OperationKind[wire.getKindsCount()];
    for (int i = 0; i < kinds.length; i++) {
      kinds[i] = ModelCodec.decode(wire.getKinds(i));
    }
    return List.of(kinds);
  }

  static ModelProto.StoredOutcome encode(StoredOutcome outcome, Ballot ballot) {
    return ModelProto.StoredOutcome.newBuilder()
        .setIdempotency(outcome.idempotency())
        .setFingerprint(outcome.fingerprint())
        .setUntilMillis(outcome.untilMillis())
        .setResult(encode(outcome.result(), ballot))
        .build();
  }

  static List<StoredOutcome> outcomes(List<ModelProto.StoredOutcome> wire, Ballot ballot)
      throws UndecodableException {
    var outcomes = new StoredOutcome[wire.size()];
    for (int i = 0; i < outcomes.length; i++) {
      ModelProto.StoredOutcome each = wire.get(i);
      unless(each.getIdempotency() != 0 && each.getUntilMillis() != 0, "idempotency");
      outcomes[i] =
          new StoredOutcome(
              each.getIdempotency(),
              each.getFingerprint(),
              ModelCodec.millis(each.getUntilMillis()),
              decode(each.getResult(), ballot));
    }
    return List.of(outcomes);
  }

  static ModelProto.ChangeResult encode(ChangeResult result, Ballot ballot) {
    var wire = ModelProto.ChangeResult.newBuilder();
    switch (result) {
      case ChangeResult.Written(Version version, var reply) -> {
        setVersion(wire.setKind(Kind.KIND_WRITTEN), version.ballot(), ballot);
        reply.ifPresent(value -> wire.setReply(ModelCodec.encode(value)));
      }
      case ChangeResult.Kept(var reply) ->
          wire.setKind(Kind.KIND_KEPT).setReply(ModelCodec.encode(reply));
      case ChangeResult.Refused(var current) -> {
        wire.setKind(Kind.KIND_REFUSED);
        current.ifPresent(version -> setVersion(wire, version.ballot(), ballot));
      }
      case ChangeResult.Invalid(Cause cause) -> wire.setKind(encode(cause));
    }
    return wire.build();
  }

  private static Kind encode(Cause cause) {
    return switch (cause) {
      case NOT_A_NUMBER -> Kind.KIND_NOT_A_NUMBER;
      case OVERFLOW -> Kind.KIND_OVERFLOW;
      case TOO_LARGE -> Kind.KIND_TOO_LARGE;
      case IDEMPOTENCY_KEY_REUSED -> Kind.KIND_IDEMPOTENCY_KEY_REUSED;
      case RESERVED_KEY -> Kind.KIND_RESERVED_KEY;
      case PROGRAM_TOO_LARGE -> Kind.KIND_PROGRAM_TOO_LARGE;
      case REPLY_TOO_LARGE -> Kind.KIND_REPLY_TOO_LARGE;
      case PROGRAM_FAILED -> Kind.KIND_PROGRAM_FAILED;
      case DISK_FULL -> Kind.KIND_DISK_FULL;
      case TIME_UNKNOWN -> Kind.KIND_TIME_UNKNOWN;
    };
  }

  private static void setVersion(
      ModelProto.ChangeResult.Builder wire, Ballot version, Ballot ballot) {
    if (version.sharesTermWith(ballot) && version.step() <= ballot.step()) {
      wire.setStepsBefore(ballot.step() - version.step());
    } else {
      wire.setBallot(ModelCodec.encode(version));
    }
  }

  static List<ChangeResult> results(List<ModelProto.ChangeResult> wire, Ballot ballot)
      throws UndecodableException {
    var results = new ChangeResult[wire.size()];
    for (int i = 0; i < results.length; i++) {
      results[i] = decode(wire.get(i), ballot);
    }
    return List.of(results);
  }

  private static ChangeResult decode(ModelProto.ChangeResult wire, Ballot ballot)
      throws UndecodableException {
    return switch (wire.getKind()) {
      case KIND_WRITTEN ->
          new ChangeResult.Written(
              version(wire, ballot).orElseThrow(() -> because("result")),
              wire.hasReply() ? Optional.of(reply(wire)) : Optional.empty());
      case KIND_KEPT -> new ChangeResult.Kept(reply(wire));
      case KIND_REFUSED -> new ChangeResult.Refused(version(wire, ballot));
      case KIND_NOT_A_NUMBER -> new ChangeResult.Invalid(Cause.NOT_A_NUMBER);
      case KIND_OVERFLOW -> new ChangeResult.Invalid(Cause.OVERFLOW);
      case KIND_TOO_LARGE -> new ChangeResult.Invalid(Cause.TOO_LARGE);
      case KIND_IDEMPOTENCY_KEY_REUSED -> new ChangeResult.Invalid(Cause.IDEMPOTENCY_KEY_REUSED);
      case KIND_RESERVED_KEY -> new ChangeResult.Invalid(Cause.RESERVED_KEY);
      case KIND_PROGRAM_TOO_LARGE -> new ChangeResult.Invalid(Cause.PROGRAM_TOO_LARGE);
      case KIND_REPLY_TOO_LARGE -> new ChangeResult.Invalid(Cause.REPLY_TOO_LARGE);
      case KIND_PROGRAM_FAILED -> new ChangeResult.Invalid(Cause.PROGRAM_FAILED);
      case KIND_DISK_FULL -> new ChangeResult.Invalid(Cause.DISK_FULL);
      case KIND_TIME_UNKNOWN -> new ChangeResult.Invalid(Cause.TIME_UNKNOWN);
      case UNRECOGNIZED -> throw UndecodableException.newer();
      case KIND_UNSPECIFIED -> throw because("result");
    };
  }

  private static Value reply(ModelProto.ChangeResult wire) throws UndecodableException {
    return ModelCodec.decode(wire.getReply(), Operation.Call.MAX_BYTES);
  }

  private static Optional<Version> version(ModelProto.ChangeResult wire, Ballot ballot)
      throws UndecodableException {
    unless(wire.getStepsBefore() >= 0 && wire.getStepsBefore() <= ballot.step(), "ballot");
    return switch (wire.getVersionCase()) {
      case BALLOT -> Optional.of(RecordCodec.version(wire.getBallot()));
      case STEPS_BEFORE ->
          Optional.of(new Version(ballot.withStep(ballot.step() - wire.getStepsBefore())));
      case VERSION_NOT_SET -> Optional.empty();
    };
  }
}
