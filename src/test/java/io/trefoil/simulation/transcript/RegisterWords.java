package io.trefoil.simulation.transcript;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.Receipt;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.RegisterMessage;
import java.util.stream.Collectors;

/// Texts for the messages of the registers.
record RegisterWords(Names names) {

  private String condition(Ballot ifAtMost) {
    return ifAtMost.equals(Ballot.ZERO)
        ? "if empty "
        : "if at most " + names.ballot(ifAtMost) + ", ";
  }

  String of(RegisterMessage message) {
    return switch (message) {
      case RegisterMessage.Read m ->
          (m.isForBallot() ? "Read the ballot of " : "Read ") + location(m.location());
      case RegisterMessage.Prepare m ->
          "Prepare " + names.ballot(m.ballot()) + " for " + location(m.location());
      case RegisterMessage.Accept m ->
          "Accept "
              + m.ifAtMost().map(this::condition).orElse("")
              + names.ballot(m.proposal().ballot())
              + " for "
              + location(m.location())
              + ": "
              + names.record(m.proposal().record())
              + receipts(m.proposal().dedupState());
      case RegisterMessage.StoreOutcomes m ->
          "StoreOutcomes " + m.outcomes().size() + " of " + location(m.location());
      case RegisterMessage.Recall m ->
          "Recall " + m.idempotencies().size() + " outcomes of " + location(m.location());
      case RegisterMessage.Recalled m -> "Recalled " + m.outcomes().size() + " outcomes";
      case RegisterMessage.Submit m -> submit(m);
      case RegisterMessage.Settle m ->
          m.settled().stream()
              .map(s -> s.key() + " at " + names.ballot(s.ballot()))
              .collect(Collectors.joining(", ", "Settle ", ""));
      case RegisterMessage.Reported m ->
          "Reported " + names.ballot(m.accepted()) + ", " + names.record(m.record());
      case RegisterMessage.Promised m ->
          "Promised; accepted "
              + names.ballot(m.accepted())
              + ", "
              + names.record(m.record())
              + receipts(m.dedupState());
      case RegisterMessage.Accepted _ -> "Accepted";
      case RegisterMessage.Outbid m -> "Outbid by " + names.ballot(m.highest());
      case RegisterMessage.TooFarAhead _ -> "TooFarAhead";
      case RegisterMessage.WrongEpoch m -> "WrongEpoch, here it is " + m.epoch();
      case RegisterMessage.Applied m -> applied(m);
      case RegisterMessage.Vote m -> "Vote; " + applied(m.answer());
      case RegisterMessage.Delayed m -> "Delayed by " + m.waitMillis() + " ms";
      case RegisterMessage.Declined _ -> "Declined";
      case RegisterMessage.Inquire m -> m.mustYield() ? "Inquire, and yield" : "Inquire";
      case RegisterMessage.Ingest _ -> "Ingest";
      case RegisterMessage.Ingested _ -> "Ingested";
      case RegisterMessage.Heartbeat m -> m.isRunning() ? "Heartbeat" : "Heartbeat: ended";
    };
  }

  String outcome(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Found(var record, _) -> "found " + names.record(record);
      case Outcome.OfStore snapshot -> snapshot.toString();
      case Outcome.Listed(var keys, _, _) -> "listed " + keys.size() + " keys";
      case Outcome.Inspected(var replicaStates) ->
          "inspected " + replicaStates.size() + " replicas";
      case Outcome.Done(var version, int acknowledgements, var reply) ->
          "done, version "
              + names.version(version)
              + ", "
              + acknowledgements
              + " acknowledged"
              + reply.map(value -> ", " + Names.value(value)).orElse("");
      case Outcome.Refused(var current) ->
          "refused, there is " + current.map(names::version).orElse("no value");
      case Outcome.Unchanged _ -> "unchanged";
      case Outcome.Transacted(_, boolean isCommitted) -> isCommitted ? "committed" : "refused";
      case Outcome.Invalid(var cause) -> "invalid, " + cause;
      case Outcome.NotDone(var reason) -> "not done, " + reason(reason);
      case Outcome.Unknown(var reason) -> "unknown, " + reason(reason);
    };
  }

  private String reason(Outcome.Reason reason) {
    return switch (reason) {
      case Outcome.Reason.NoQuorum(var missing) -> "no quorum without " + names.nodes(missing);
      case Outcome.Reason.TimedOut() -> "timed out";
      case Outcome.Reason.Contended() -> "contended";
      case Outcome.Reason.Locked() -> "locked";
      case Outcome.Reason.ClockOff() -> "a clock is off";
      case Outcome.Reason.NotReady _ -> "not ready";
      case Outcome.Reason.Late() -> "late";
      case Outcome.Reason.Overloaded() -> "overloaded";
      case Outcome.Reason.Forgotten() -> "forgotten";
      case Outcome.Reason.Superseded() -> "superseded";
      case Outcome.Reason.TimeUnknown _ -> "the time is unknown";
      case Outcome.Reason.DiskFull(var full) -> "no space on " + names.nodes(full);
    };
  }

  private static String location(KeyLocation location) {
    return location.key().text() + " in epoch " + location.epoch();
  }

  private static String submit(RegisterMessage.Submit batch) {
    return "Submit for "
        + batch.key()
        + ":"
        + batch.changes().stream()
            .map(change -> " " + change.operation().kind().label() + ",")
            .collect(Collectors.joining())
        + (batch.hasReads() ? " reads, " : " ")
        + batch.timeoutMillis()
        + " ms left";
  }

  private String applied(RegisterMessage.Applied applied) {
    return "Applied in "
        + names.ballot(applied.ballot())
        + ", results: "
        + applied.results().size()
        + applied.found().map(record -> ", found " + names.record(record)).orElse("");
  }

  private String receipts(DedupState dedupState) {
    var coordinators = dedupState.receipts().stream().map(Receipt::coordinator).toList();
    return coordinators.isEmpty() ? "" : "; receipts for " + names.nodes(coordinators);
  }
}
