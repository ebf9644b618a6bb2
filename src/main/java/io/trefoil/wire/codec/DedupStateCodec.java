package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.because;
import static io.trefoil.wire.codec.UndecodableException.unless;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.ChangeResult.Cause;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.Lane;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Receipt;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Operation;
import io.trefoil.wire.proto.ModelProto;
import io.trefoil.wire.proto.ModelProto.ChangeResult.Kind;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/// Encodes and decodes dedup states and their parts. A dedup state always travels with a ballot. To
/// save space, versions from that ballot's term are encoded relative to it.
final class DedupStateCodec {

  private DedupStateCodec() {}

  static void encode(ProtoWriter out, int field, DedupState dedupState, Ballot ballot) {
    int message = out.begin(field);
    for (Receipt receipt : dedupState.receipts()) {
      encode(out, ModelProto.DedupState.RECEIPTS_FIELD_NUMBER, receipt, ballot);
    }
    out.varint(ModelProto.DedupState.HORIZON_MILLIS_FIELD_NUMBER, dedupState.horizonMillis());
    encodeOutcomes(out, ModelProto.DedupState.OUTCOMES_FIELD_NUMBER, dedupState.outcomes(), ballot);
    out.varint(
        ModelProto.DedupState.TABLE_UNTIL_MILLIS_FIELD_NUMBER, dedupState.tableUntilMillis());
    out.end(message);
  }

  static DedupState dedupState(ProtoReader in, Ballot ballot) throws UndecodableException {
    return new DedupState(
        in.repeated(ModelProto.DedupState.RECEIPTS_FIELD_NUMBER, each -> receipt(each, ballot)),
        ModelCodec.millis(in.varint(ModelProto.DedupState.HORIZON_MILLIS_FIELD_NUMBER)),
        outcomes(in, ModelProto.DedupState.OUTCOMES_FIELD_NUMBER, ballot),
        ModelCodec.millis(in.varint(ModelProto.DedupState.TABLE_UNTIL_MILLIS_FIELD_NUMBER)));
  }

  private static void encode(ProtoWriter out, int field, Receipt receipt, Ballot ballot) {
    int message = out.begin(field);
    out.fixed64(ModelProto.Receipt.COORDINATOR_FIELD_NUMBER, receipt.coordinator().bits());
    out.varint(ModelProto.Receipt.BATCH_FIELD_NUMBER, receipt.batch());
    out.varint(ModelProto.Receipt.UNTIL_MILLIS_FIELD_NUMBER, receipt.untilMillis());
    encodeResults(out, ModelProto.Receipt.RESULTS_FIELD_NUMBER, receipt.results(), ballot);
    out.uint32s(ModelProto.Receipt.KINDS_FIELD_NUMBER, receipt.kinds(), ModelCodec::numberOf);
    out.uint32(ModelProto.Receipt.LANE_FIELD_NUMBER, TransactionCodec.numberOf(receipt.lane()));
    out.end(message);
  }

  private static Receipt receipt(ProtoReader in, Ballot ballot) throws UndecodableException {
    NodeId coordinator = ModelCodec.node(in.fixed64(ModelProto.Receipt.COORDINATOR_FIELD_NUMBER));
    long batch = in.varint(ModelProto.Receipt.BATCH_FIELD_NUMBER);
    long untilMillis = ModelCodec.millis(in.varint(ModelProto.Receipt.UNTIL_MILLIS_FIELD_NUMBER));
    List<ChangeResult> results = results(in, ModelProto.Receipt.RESULTS_FIELD_NUMBER, ballot);
    int[] numbers = in.uint32s(ModelProto.Receipt.KINDS_FIELD_NUMBER);
    unless(numbers.length == results.size(), "kind");
    var kinds = new OperationKind[numbers.length];
    for (int i = 0; i < kinds.length; i++) {
      kinds[i] = ModelCodec.operationKind(numbers[i]);
    }
    Lane lane = TransactionCodec.lane(in.uint32(ModelProto.Receipt.LANE_FIELD_NUMBER));
    return new Receipt(coordinator, lane, batch, untilMillis, results, List.of(kinds));
  }

  static void encodeOutcomes(
      ProtoWriter out, int field, List<StoredOutcome> outcomes, Ballot ballot) {
    int count = outcomes.size();
    if (count == 0) {
      return;
    }
    var idempotencies = new long[count];
    var fingerprints = new long[count];
    var times = new long[count];
    var sequences = new long[count];
    var written = new long[count];
    List<ChangeResult> results = new ArrayList<>();
    long previousMillis = 0;
    for (int i = 0; i < count; i++) {
      StoredOutcome outcome = outcomes.get(i);
      idempotencies[i] = outcome.idempotency();
      fingerprints[i] = outcome.fingerprint();
      times[i] = CodedOutputStream.encodeZigZag64(outcome.untilMillis() - previousMillis);
      previousMillis = outcome.untilMillis();
      sequences[i] = outcome.sequence();
      if (outcome.result() instanceof ChangeResult.Written(Version version, var reply)
          && reply.isEmpty()
          && isEarlierStep(version.ballot(), ballot)) {
        written[i] = ballot.step() - version.ballot().step() + 1;
      } else {
        results.add(outcome.result());
      }
    }
    int message = out.begin(field);
    out.fixed64s(ModelProto.StoredOutcomes.IDEMPOTENCIES_FIELD_NUMBER, idempotencies);
    out.fixed64s(ModelProto.StoredOutcomes.FINGERPRINTS_FIELD_NUMBER, fingerprints);
    out.varints(ModelProto.StoredOutcomes.UNTIL_MILLIS_FIELD_NUMBER, times);
    out.varints(ModelProto.StoredOutcomes.SEQUENCES_FIELD_NUMBER, sequences);
    out.varints(ModelProto.StoredOutcomes.WRITTEN_FIELD_NUMBER, written);
    encodeResults(out, ModelProto.StoredOutcomes.RESULTS_FIELD_NUMBER, results, ballot);
    out.end(message);
  }

  static List<StoredOutcome> outcomes(ProtoReader in, int field, Ballot ballot)
      throws UndecodableException {
    return in.has(field) ? outcomes(in.message(field), ballot) : List.of();
  }

  private static List<StoredOutcome> outcomes(ProtoReader in, Ballot ballot)
      throws UndecodableException {
    long[] idempotencies = in.fixed64s(ModelProto.StoredOutcomes.IDEMPOTENCIES_FIELD_NUMBER);
    long[] fingerprints = in.fixed64s(ModelProto.StoredOutcomes.FINGERPRINTS_FIELD_NUMBER);
    long[] times = in.varints(ModelProto.StoredOutcomes.UNTIL_MILLIS_FIELD_NUMBER);
    long[] sequences = in.varints(ModelProto.StoredOutcomes.SEQUENCES_FIELD_NUMBER);
    long[] written = in.varints(ModelProto.StoredOutcomes.WRITTEN_FIELD_NUMBER);
    Iterator<ChangeResult> results =
        in.repeated(
                ModelProto.StoredOutcomes.RESULTS_FIELD_NUMBER, each -> result(each, ballot, true))
            .iterator();
    int count = idempotencies.length;
    unless(fingerprints.length == count && times.length == count, "idempotency");
    unless(sequences.length == count && written.length == count, "idempotency");
    var outcomes = new StoredOutcome[count];
    long untilMillis = 0;
    for (int i = 0; i < count; i++) {
      untilMillis = ModelCodec.millis(untilMillis + CodedInputStream.decodeZigZag64(times[i]));
      unless(idempotencies[i] != 0 && untilMillis != 0, "idempotency");
      unless(written[i] != 0 || results.hasNext(), "result");
      ChangeResult result =
          written[i] == 0
              ? results.next()
              : new ChangeResult.Written(stepsBefore(written[i] - 1, ballot), Optional.empty());
      outcomes[i] =
          new StoredOutcome(
              idempotencies[i], sequence(sequences[i]), fingerprints[i], untilMillis, result);
    }
    unless(!results.hasNext(), "result");
    return List.of(outcomes);
  }

  static long sequence(long number) throws UndecodableException {
    unless(number >= 0 && number <= StoredOutcome.MAX_SEQUENCE, "idempotency");
    return number;
  }

  static void encodeResults(ProtoWriter out, int field, List<ChangeResult> results, Ballot ballot) {
    for (ChangeResult result : results) {
      encode(out, field, result, ballot);
    }
  }

  static List<ChangeResult> results(ProtoReader in, int field, Ballot ballot)
      throws UndecodableException {
    return in.repeated(field, each -> result(each, ballot, false));
  }

  private static void encode(ProtoWriter out, int field, ChangeResult result, Ballot ballot) {
    int message = out.begin(field);
    switch (result) {
      case ChangeResult.Written(Version version, var reply) -> {
        out.varint(ModelProto.ChangeResult.KIND_FIELD_NUMBER, Kind.KIND_WRITTEN_VALUE);
        encodeVersion(out, version.ballot(), ballot);
        reply.ifPresent(
            value -> ModelCodec.encode(out, ModelProto.ChangeResult.REPLY_FIELD_NUMBER, value));
      }
      case ChangeResult.Kept(Value reply) -> {
        out.varint(ModelProto.ChangeResult.KIND_FIELD_NUMBER, Kind.KIND_KEPT_VALUE);
        ModelCodec.encode(out, ModelProto.ChangeResult.REPLY_FIELD_NUMBER, reply);
      }
      case ChangeResult.Refused(var current) -> {
        out.varint(ModelProto.ChangeResult.KIND_FIELD_NUMBER, Kind.KIND_REFUSED_VALUE);
        current.ifPresent(version -> encodeVersion(out, version.ballot(), ballot));
      }
      case ChangeResult.Read(var record) -> {
        out.varint(ModelProto.ChangeResult.KIND_FIELD_NUMBER, Kind.KIND_READ_VALUE);
        record.ifPresent(
            read -> TransactionCodec.encode(out, ModelProto.ChangeResult.READ_FIELD_NUMBER, read));
      }
      case ChangeResult.Transacted(var parts) -> {
        out.varint(ModelProto.ChangeResult.KIND_FIELD_NUMBER, Kind.KIND_TRANSACTED_VALUE);
        encodeResults(out, ModelProto.ChangeResult.PARTS_FIELD_NUMBER, parts, ballot);
      }
      case ChangeResult.Invalid(Cause cause) ->
          out.varint(ModelProto.ChangeResult.KIND_FIELD_NUMBER, numberOf(cause));
    }
    out.end(message);
  }

  /// @param mayHaveParts false inside another result, so that a hostile packet cannot nest them
  ///   deeply
  private static ChangeResult result(ProtoReader in, Ballot ballot, boolean mayHaveParts)
      throws UndecodableException {
    int kind = in.uint32(ModelProto.ChangeResult.KIND_FIELD_NUMBER);
    Optional<Version> version = version(in, ballot);
    Optional<Value> reply =
        in.optional(
            ModelProto.ChangeResult.REPLY_FIELD_NUMBER,
            value -> ModelCodec.value(value, Operation.Call.MAX_BYTES));
    Optional<Record> read =
        in.optional(ModelProto.ChangeResult.READ_FIELD_NUMBER, TransactionCodec::plainRecord);
    unless(mayHaveParts || !in.has(ModelProto.ChangeResult.PARTS_FIELD_NUMBER), "result");
    List<ChangeResult> parts = results(in, ModelProto.ChangeResult.PARTS_FIELD_NUMBER, ballot);
    return switch (kind) {
      case Kind.KIND_READ_VALUE -> new ChangeResult.Read(read);
      case Kind.KIND_TRANSACTED_VALUE -> new ChangeResult.Transacted(parts);
      case Kind.KIND_WRITTEN_VALUE ->
          new ChangeResult.Written(version.orElseThrow(() -> because("result")), reply);
      case Kind.KIND_KEPT_VALUE ->
          new ChangeResult.Kept(reply.orElseThrow(() -> because("result")));
      case Kind.KIND_REFUSED_VALUE -> new ChangeResult.Refused(version);
      default -> new ChangeResult.Invalid(cause(kind));
    };
  }

  private static int numberOf(Cause cause) {
    return switch (cause) {
      case NOT_A_NUMBER -> Kind.KIND_NOT_A_NUMBER_VALUE;
      case OVERFLOW -> Kind.KIND_OVERFLOW_VALUE;
      case OUT_OF_BOUNDS -> Kind.KIND_OUT_OF_BOUNDS_VALUE;
      case TRANSACTION_TOO_LARGE -> Kind.KIND_TRANSACTION_TOO_LARGE_VALUE;
      case TOO_LARGE -> Kind.KIND_TOO_LARGE_VALUE;
      case IDEMPOTENCY_KEY_REUSED -> Kind.KIND_IDEMPOTENCY_KEY_REUSED_VALUE;
      case SUPERSEDED -> Kind.KIND_SUPERSEDED_VALUE;
      case ALREADY_OPEN -> Kind.KIND_ALREADY_OPEN_VALUE;
      case RESERVED_KEY -> Kind.KIND_RESERVED_KEY_VALUE;
      case PROGRAM_TOO_LARGE -> Kind.KIND_PROGRAM_TOO_LARGE_VALUE;
      case REPLY_TOO_LARGE -> Kind.KIND_REPLY_TOO_LARGE_VALUE;
      case PROGRAM_FAILED -> Kind.KIND_PROGRAM_FAILED_VALUE;
      case DISK_FULL -> Kind.KIND_DISK_FULL_VALUE;
      case TIME_UNKNOWN -> Kind.KIND_TIME_UNKNOWN_VALUE;
    };
  }

  private static Cause cause(int kind) throws UndecodableException {
    return switch (kind) {
      case Kind.KIND_NOT_A_NUMBER_VALUE -> Cause.NOT_A_NUMBER;
      case Kind.KIND_OVERFLOW_VALUE -> Cause.OVERFLOW;
      case Kind.KIND_OUT_OF_BOUNDS_VALUE -> Cause.OUT_OF_BOUNDS;
      case Kind.KIND_TRANSACTION_TOO_LARGE_VALUE -> Cause.TRANSACTION_TOO_LARGE;
      case Kind.KIND_TOO_LARGE_VALUE -> Cause.TOO_LARGE;
      case Kind.KIND_IDEMPOTENCY_KEY_REUSED_VALUE -> Cause.IDEMPOTENCY_KEY_REUSED;
      case Kind.KIND_SUPERSEDED_VALUE -> Cause.SUPERSEDED;
      case Kind.KIND_ALREADY_OPEN_VALUE -> Cause.ALREADY_OPEN;
      case Kind.KIND_RESERVED_KEY_VALUE -> Cause.RESERVED_KEY;
      case Kind.KIND_PROGRAM_TOO_LARGE_VALUE -> Cause.PROGRAM_TOO_LARGE;
      case Kind.KIND_REPLY_TOO_LARGE_VALUE -> Cause.REPLY_TOO_LARGE;
      case Kind.KIND_PROGRAM_FAILED_VALUE -> Cause.PROGRAM_FAILED;
      case Kind.KIND_DISK_FULL_VALUE -> Cause.DISK_FULL;
      case Kind.KIND_TIME_UNKNOWN_VALUE -> Cause.TIME_UNKNOWN;
      case Kind.KIND_UNSPECIFIED_VALUE -> throw because("result");
      default -> throw UndecodableException.newer();
    };
  }

  private static void encodeVersion(ProtoWriter out, Ballot version, Ballot ballot) {
    if (isEarlierStep(version, ballot)) {
      out.optionalVarint(
          ModelProto.ChangeResult.STEPS_BEFORE_FIELD_NUMBER, ballot.step() - version.step());
    } else {
      ModelCodec.encode(out, ModelProto.ChangeResult.BALLOT_FIELD_NUMBER, version);
    }
  }

  private static Optional<Version> version(ProtoReader in, Ballot ballot)
      throws UndecodableException {
    int field =
        in.oneof(
            ModelProto.ChangeResult.BALLOT_FIELD_NUMBER,
            ModelProto.ChangeResult.STEPS_BEFORE_FIELD_NUMBER);
    return switch (field) {
      case ModelProto.ChangeResult.BALLOT_FIELD_NUMBER ->
          Optional.of(ModelCodec.version(in.message(field)));
      case ModelProto.ChangeResult.STEPS_BEFORE_FIELD_NUMBER ->
          Optional.of(stepsBefore(in.varint(field), ballot));
      default -> Optional.empty();
    };
  }

  /// Whether a version is the ballot itself, or lies some steps before it in the same term.
  private static boolean isEarlierStep(Ballot version, Ballot ballot) {
    return version.sharesTermWith(ballot) && version.step() <= ballot.step();
  }

  private static Version stepsBefore(long steps, Ballot ballot) throws UndecodableException {
    unless(steps >= 0 && steps <= ballot.step(), "ballot");
    return new Version(ballot.withStep(ballot.step() - steps));
  }
}
