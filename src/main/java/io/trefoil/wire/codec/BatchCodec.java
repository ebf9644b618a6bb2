package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;

import com.google.protobuf.UnsafeByteOperations;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage.Applied;
import io.trefoil.core.register.protocol.RegisterMessage.Declined;
import io.trefoil.core.register.protocol.RegisterMessage.Delayed;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.wire.proto.ModelProto;
import io.trefoil.wire.proto.RegisterProto;
import java.util.ArrayList;

/// Encodes and decodes the messages between coordinators and proposers.
final class BatchCodec {

  private BatchCodec() {}

  static RegisterProto.Submit encode(Submit batch) {
    var wire =
        RegisterProto.Submit.newBuilder()
            .setKey(batch.key().text())
            .setNumber(batch.number())
            .setSentMillis(batch.sentMillis())
            .setTimeoutMillis(batch.timeoutMillis())
            .setUntilMillis(batch.untilMillis())
            .setHasReads(batch.hasReads());
    batch.changes().forEach(change -> wire.addChanges(encode(change)));
    return wire.build();
  }

  static Submit decode(RegisterProto.Submit wire) throws UndecodableException {
    Key key = ModelCodec.key(wire.getKey());
    var changes = new ArrayList<Request>(wire.getChangesCount());
    for (ModelProto.Change each : wire.getChangesList()) {
      // Only the coordinator waits for more than a quorum.
      changes.add(
          new Request(
              change(key, each),
              Request.Ack.QUORUM,
              each.getIdempotency(),
              ModelCodec.millis(each.getTtlMillis()),
              timeout(each.getTimeoutMillis()),
              each.getNamesCondition()));
    }
    return new Submit(
        key,
        wire.getNumber(),
        ModelCodec.millis(wire.getSentMillis()),
        timeout(wire.getTimeoutMillis()),
        ModelCodec.millis(wire.getUntilMillis()),
        changes,
        wire.getHasReads());
  }

  private static long timeout(long millis) throws UndecodableException {
    unless(millis > 0 && millis <= Integer.MAX_VALUE, "timeout");
    return millis;
  }

  private static ModelProto.Change encode(Request request) {
    var change = (Operation.Change) request.operation();
    var wire =
        ModelProto.Change.newBuilder()
            .setCondition(encode(change.condition()))
            .setIdempotency(request.idempotency())
            .setNamesCondition(request.namesCondition())
            .setTtlMillis(request.ttlMillis())
            .setTimeoutMillis(request.timeoutMillis());
    switch (change) {
      case Operation.Put put -> wire.setPut(ModelCodec.encode(put.value()));
      case Operation.Delete _ -> wire.setDelete(ModelProto.Change.Delete.getDefaultInstance());
      case Operation.Expire _ -> wire.setExpire(ModelProto.Change.Expire.getDefaultInstance());
      case Operation.Call call -> wire.setCall(UnsafeByteOperations.unsafeWrap(call.program()));
      case Operation.Add add ->
          wire.setAdd(
              ModelProto.Change.Add.newBuilder()
                  .setAmount(add.amount())
                  .setMaxBytes(add.maxBytes()));
    }
    return wire.build();
  }

  private static Operation.Change change(Key key, ModelProto.Change wire)
      throws UndecodableException {
    Condition condition = decode(wire.getCondition());
    return switch (wire.getFunctionCase()) {
      case PUT -> new Operation.Put(key, ModelCodec.decode(wire.getPut()), condition);
      case DELETE -> new Operation.Delete(key, condition);
      case EXPIRE -> new Operation.Expire(key, condition);
      case ADD ->
          new Operation.Add(key, wire.getAdd().getAmount(), wire.getAdd().getMaxBytes(), condition);
      case CALL -> new Operation.Call(key, wire.getCall().toByteArray(), condition);
      case FUNCTION_NOT_SET -> throw UndecodableException.newer();
    };
  }

  static RegisterProto.Applied encode(Applied applied) {
    Ballot ballot = applied.ballot();
    var wire =
        RegisterProto.Applied.newBuilder()
            .setBatch(applied.batch())
            .setBallot(ModelCodec.encode(ballot))
            .setAcknowledgements(applied.acknowledgements());
    applied.results().forEach(result -> wire.addResults(DedupStateCodec.encode(result, ballot)));
    applied.found().ifPresent(record -> wire.setFound(RecordCodec.encode(record, ballot)));
    return wire.build();
  }

  static Applied decode(RegisterProto.Applied wire) throws UndecodableException {
    unless(wire.getAcknowledgements() >= 0, "acknowledgements");
    Ballot ballot = ModelCodec.decode(wire.getBallot());
    return new Applied(
        wire.getBatch(),
        ballot,
        wire.getAcknowledgements(),
        DedupStateCodec.results(wire.getResultsList(), ballot),
        RecordCodec.decode(wire.hasFound(), wire.getFound(), ballot));
  }

  static RegisterProto.Delayed encode(Delayed delayed) {
    return RegisterProto.Delayed.newBuilder()
        .setBatch(delayed.batch())
        .setWaitMillis(delayed.waitMillis())
        .setPostponed(delayed.isPostponed())
        .build();
  }

  static Delayed decode(RegisterProto.Delayed wire) throws UndecodableException {
    unless(wire.getWaitMillis() >= 0, "wait");
    return new Delayed(wire.getBatch(), wire.getWaitMillis(), wire.getPostponed());
  }

  static RegisterProto.Declined encode(Declined declined) {
    return RegisterProto.Declined.newBuilder()
        .setBatch(declined.batch())
        .setHorizonMillis(declined.horizonMillis())
        .setUnappliedMillis(declined.unappliedMillis())
        .build();
  }

  static Declined decode(RegisterProto.Declined wire) throws UndecodableException {
    return new Declined(
        wire.getBatch(),
        ModelCodec.millis(wire.getHorizonMillis()),
        ModelCodec.millis(wire.getUnappliedMillis()));
  }

  private static ModelProto.Condition encode(Condition condition) {
    var wire = ModelProto.Condition.newBuilder();
    switch (condition) {
      case Condition.Always _ -> wire.setAlways(ModelProto.Condition.Always.getDefaultInstance());
      case Condition.Absent _ -> wire.setAbsent(ModelProto.Condition.Absent.getDefaultInstance());
      case Condition.Present _ ->
          wire.setPresent(ModelProto.Condition.Present.getDefaultInstance());
      case Condition.VersionIn versionIn -> wire.setVersionIn(encode(versionIn));
    }
    return wire.build();
  }

  private static ModelProto.Condition.VersionIn encode(Condition.VersionIn condition) {
    var wire = ModelProto.Condition.VersionIn.newBuilder();
    for (Version version : condition.versions()) {
      wire.addVersions(ModelCodec.encode(version));
    }
    return wire.build();
  }

  private static Condition decode(ModelProto.Condition wire) throws UndecodableException {
    return switch (wire.getConditionCase()) {
      case ALWAYS -> new Condition.Always();
      case ABSENT -> new Condition.Absent();
      case PRESENT -> new Condition.Present();
      case VERSION_IN -> decode(wire.getVersionIn());
      case CONDITION_NOT_SET -> throw UndecodableException.newer();
    };
  }

  private static Condition.VersionIn decode(ModelProto.Condition.VersionIn wire)
      throws UndecodableException {
    unless(wire.getVersionsCount() > 0, "condition");
    var versions = new ArrayList<Version>(wire.getVersionsCount());
    for (ModelProto.Ballot version : wire.getVersionsList()) {
      versions.add(ModelCodec.version(version));
    }
    return new Condition.VersionIn(versions);
  }
}
