package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;

import com.google.protobuf.ByteString;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.report.BlockedPeer;
import io.trefoil.core.model.report.BlockedPeer.IpProtocol;
import io.trefoil.core.model.report.IntervalCounts;
import io.trefoil.core.model.report.NodeLoad;
import io.trefoil.core.model.report.ReportMessage;
import io.trefoil.core.model.report.ReportMessage.NodeReport;
import io.trefoil.core.model.report.ReportMessage.PathPadding;
import io.trefoil.core.model.report.ReportMessage.PathQuery;
import io.trefoil.core.model.report.ReportMessage.PathReply;
import io.trefoil.core.model.report.ReportMessage.ReportWanted;
import io.trefoil.core.model.report.TimelineEntry;
import io.trefoil.core.model.report.TimelineEntry.Severity;
import io.trefoil.wire.proto.ReportProto;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/// Encodes and decodes the reports of nodes, and limits their size.
public final class NodeReportCodec {

  private static final int MAX_RELEASE_LENGTH = 64;
  private static final int MAX_FIELDS = 8;

  private NodeReportCodec() {}

  public static ReportProto.ReportMessage encode(ReportMessage message) {
    var wire = ReportProto.ReportMessage.newBuilder();
    switch (message) {
      case ReportWanted(long nonce, long from, long until, long after) ->
          wire.setWanted(
              ReportProto.ReportWanted.newBuilder()
                  .setNonce(nonce)
                  .setFrom(from)
                  .setUntil(until)
                  .setAfter(after));
      case NodeReport report -> wire.setReport(encodeReport(report));
      case PathPadding(int bytes) ->
          wire.setPadding(
              ReportProto.PathPadding.newBuilder()
                  .setContent(ByteString.copyFrom(new byte[bytes])));
      case PathQuery(long nonce) ->
          wire.setQuery(ReportProto.PathQuery.newBuilder().setNonce(nonce));
      case PathReply(long nonce, OptionalLong ageMillis) -> {
        var reply = ReportProto.PathReply.newBuilder().setNonce(nonce);
        ageMillis.ifPresent(reply::setAgeMillis);
        wire.setReply(reply);
      }
    }
    return wire.build();
  }

  /// Decodes a message.
  ///
  /// @throws UndecodableException if it is invalid, or of a kind that only a newer version knows
  public static ReportMessage decode(ReportProto.ReportMessage wire) throws UndecodableException {
    return switch (wire.getBodyCase()) {
      case WANTED -> decode(wire.getWanted());
      case REPORT -> decode(wire.getReport());
      case PADDING -> new PathPadding(wire.getPadding().getContent().size());
      case QUERY -> new PathQuery(wire.getQuery().getNonce());
      case REPLY -> decode(wire.getReply());
      case BODY_NOT_SET -> throw UndecodableException.newer();
    };
  }

  private static ReportProto.NodeReport encodeReport(NodeReport report) {
    var wire = ReportProto.NodeReport.newBuilder();
    report.traffic().map(TrafficCodec::encode).ifPresent(wire::setTraffic);
    report.tokens().ifPresent(wire::setTokens);
    return wire.setDamaged(report.isDamaged())
        .setSetAside(report.hasSetAside())
        .setNonce(report.nonce())
        .setRelease(report.release())
        .setClockOffsetMillis(report.clockOffsetMillis())
        .setUntil(report.until())
        .addAllIntervals(report.intervals().stream().map(NodeReportCodec::encode).toList())
        .addAllEntries(report.entries().stream().map(NodeReportCodec::encode).toList())
        .setLast(report.last())
        .setLoad(encode(report.load()))
        .addAllTcpBlocked(blocked(report, IpProtocol.TCP))
        .addAllUdpBlocked(blocked(report, IpProtocol.UDP))
        .build();
  }

  private static List<Long> blocked(NodeReport report, IpProtocol protocol) {
    return report.blocked().stream()
        .filter(each -> each.protocol() == protocol)
        .map(each -> each.peer().bits())
        .toList();
  }

  private static ReportProto.NodeLoad encode(NodeLoad load) {
    return ReportProto.NodeLoad.newBuilder()
        .setMillis(load.millis())
        .setServed(load.served())
        .setRefused(load.refused())
        .setFailed(load.failed())
        .setCpuMillicores(load.cpuMillicores())
        .setCpuLimitMillicores(load.cpuLimitMillicores())
        .setMemoryBytes(load.memoryBytes())
        .setMemoryLimitBytes(load.memoryLimitBytes())
        .build();
  }

  private static ReportProto.IntervalCounts encode(IntervalCounts counts) {
    return ReportProto.IntervalCounts.newBuilder()
        .setInterval(counts.interval())
        .setReads(counts.reads())
        .setWrites(counts.writes())
        .setFailures(counts.failures())
        .addAllLatencies(counts.latencies())
        .build();
  }

  private static ReportProto.TimelineEntry encode(TimelineEntry entry) {
    return ReportProto.TimelineEntry.newBuilder()
        .setMillis(entry.millis())
        .setKind(entry.kind())
        .setSeverityValue(entry.severity().ordinal())
        .setMessage(entry.message())
        .putAllFields(entry.fields())
        .build();
  }

  private static ReportWanted decode(ReportProto.ReportWanted wire) {
    return new ReportWanted(wire.getNonce(), wire.getFrom(), wire.getUntil(), wire.getAfter());
  }

  private static PathReply decode(ReportProto.PathReply wire) throws UndecodableException {
    unless(wire.getAgeMillis() >= 0, "age");
    return new PathReply(
        wire.getNonce(),
        wire.hasAgeMillis() ? OptionalLong.of(wire.getAgeMillis()) : OptionalLong.empty());
  }

  private static NodeReport decode(ReportProto.NodeReport wire) throws UndecodableException {
    unless(wire.getRelease().length() <= MAX_RELEASE_LENGTH, "release");
    unless(wire.getIntervalsCount() <= IntervalCounts.KEPT, "intervals");
    unless(wire.getEntriesCount() <= NodeReport.MAX_ENTRIES, "entries");
    unless(
        wire.getTcpBlockedCount() + wire.getUdpBlockedCount() <= BlockedPeer.MAX_REPORTED,
        "blocked");
    var blocked = new ArrayList<BlockedPeer>();
    wire.getTcpBlockedList()
        .forEach(id -> blocked.add(new BlockedPeer(new NodeId(id), IpProtocol.TCP)));
    wire.getUdpBlockedList()
        .forEach(id -> blocked.add(new BlockedPeer(new NodeId(id), IpProtocol.UDP)));
    var intervals = new ArrayList<IntervalCounts>();
    for (var each : wire.getIntervalsList()) {
      intervals.add(decode(each));
    }
    var entries = new ArrayList<TimelineEntry>();
    for (var each : wire.getEntriesList()) {
      entries.add(decode(each));
    }
    return new NodeReport(
        wire.getNonce(),
        wire.getRelease(),
        wire.getClockOffsetMillis(),
        wire.getUntil(),
        intervals,
        entries,
        wire.getLast(),
        decode(wire.getLoad()),
        blocked,
        wire.getDamaged(),
        wire.getSetAside(),
        Optional.of(wire.getTokens()).filter(_ -> wire.hasTokens()),
        wire.hasTraffic() ? Optional.of(TrafficCodec.decode(wire.getTraffic())) : Optional.empty());
  }

  private static NodeLoad decode(ReportProto.NodeLoad wire) throws UndecodableException {
    LongStream numbers =
        LongStream.of(
            wire.getMillis(),
            wire.getServed(),
            wire.getRefused(),
            wire.getFailed(),
            wire.getCpuMillicores(),
            wire.getCpuLimitMillicores(),
            wire.getMemoryBytes(),
            wire.getMemoryLimitBytes());
    unless(numbers.allMatch(number -> number >= 0), "load");
    return new NodeLoad(
        wire.getMillis(),
        wire.getServed(),
        wire.getRefused(),
        wire.getFailed(),
        wire.getCpuMillicores(),
        wire.getCpuLimitMillicores(),
        wire.getMemoryBytes(),
        wire.getMemoryLimitBytes());
  }

  private static IntervalCounts decode(ReportProto.IntervalCounts wire)
      throws UndecodableException {
    List<Integer> latencies = wire.getLatenciesList();
    unless(wire.getReads() >= 0 && wire.getWrites() >= 0 && wire.getFailures() >= 0, "count");
    unless(latencies.size() <= IntervalCounts.BUCKETS, "latencies");
    unless(latencies.stream().allMatch(count -> count >= 0), "count");
    return new IntervalCounts(
        wire.getInterval(), wire.getReads(), wire.getWrites(), wire.getFailures(), latencies);
  }

  private static TimelineEntry decode(ReportProto.TimelineEntry wire) throws UndecodableException {
    unless(wire.getMillis() >= 0 && wire.getMillis() <= HybridTimestamp.LAST_MILLIS, "time");
    unless(wire.getFieldsCount() <= MAX_FIELDS, "fields");
    Severity severity =
        switch (wire.getSeverity()) {
          case INFO, UNRECOGNIZED -> Severity.INFO;
          case WARNING -> Severity.WARNING;
          case ERROR -> Severity.ERROR;
        };
    return new TimelineEntry(
        wire.getMillis(), wire.getKind(), severity, wire.getMessage(), wire.getFieldsMap());
  }
}
