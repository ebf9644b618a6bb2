package io.trefoil.simulation.transcript;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapDelta;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.ring.ReplicaSet;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// Texts for the messages of the map machine.
record MapWords(Names names) {

  String of(MapMessage message) {
    return switch (message) {
      case MapMessage.GenesisPrepare m -> "GenesisPrepare " + ballot(m.ballot());
      case MapMessage.GenesisPromised m ->
          "GenesisPromised, promised " + ballot(m.ballot()) + proposal(m.proposal());
      case MapMessage.GenesisOutbid m -> "GenesisOutbid by " + ballot(m.promised());
      case MapMessage.GenesisAccept m ->
          "GenesisAccept " + ballot(m.ballot()) + ", " + map(m.map());
      case MapMessage.GenesisAccepted m -> "GenesisAccepted " + ballot(m.ballot());
      case MapMessage.Prepare m -> "Prepare epoch " + m.epoch() + " " + ballot(m.ballot());
      case MapMessage.Promised m ->
          "Promised epoch " + m.epoch() + " " + ballot(m.ballot()) + proposal(m.proposal());
      case MapMessage.Accept m ->
          "Accept epoch " + m.epoch() + " " + ballot(m.ballot()) + ", " + map(m.map());
      case MapMessage.Accepted m -> "Accepted epoch " + m.epoch() + " " + ballot(m.ballot());
      case MapMessage.Outbid m -> "Outbid by " + ballot(m.promised());
      case MapMessage.Pull m -> "Pull, I have epoch " + m.epoch();
      case MapMessage.Decided m -> "Decided " + map(m.map());
      case MapMessage.Advanced m ->
          "Advanced from map " + m.delta().base() + " to " + delta(m.delta());
      case MapMessage.Report m ->
          "Report " + names.number(m.number()) + ": " + progress(m.replicaReport());
      case MapMessage.ReportAnswer m ->
          "ReportAnswer "
              + names.number(m.number())
              + (m.granted() ? ", vote on" : ", do not vote")
              + ", fully replicated "
              + m.health().fullyReplicated()
              + " of "
              + m.health().total()
              + (m.droppable().isEmpty() ? "" : ", may drop " + m.droppable());
      case MapMessage.Outdated m ->
          "Outdated" + (m.isDispensable() ? ", and the others can do without it" : "");
      case MapMessage.ChangeStatus m ->
          "ChangeStatus " + m.number() + ": " + m.name() + " " + m.status();
      case MapMessage.Answered m -> "Answered " + m.number() + m.refusal().orElse("");
      case MapMessage.Replicate m -> "Replicate " + m.number() + ": " + m.replicas();
      case MapMessage.Open m -> "Open " + m.number();
      case MapMessage.Force m -> "Force " + m.number();
      case MapMessage.MayStop m -> "MayStop " + m.number() + ": " + m.name();
      case MapMessage.Survey m -> "Survey " + m.number() + " of " + m.partition();
      case MapMessage.Surveyed m -> "Surveyed " + m.number() + " " + m.nodeUsages() + m.complete();
    };
  }

  private String ballot(MapBallot ballot) {
    return "by " + names.node(ballot.node()) + " in round " + ballot.round();
  }

  private String proposal(Optional<ClusterMap> proposal) {
    return proposal.map(map -> ", accepted " + map(map)).orElse("");
  }

  private String map(ClusterMap map) {
    String members = map.members().stream().map(this::member).collect(Collectors.joining(" "));
    return "map "
        + map.epoch()
        + " of "
        + members
        + ", council "
        + names.nodes(map.council())
        + ", partitions "
        + map.replicaSets().stream().map(this::set).collect(Collectors.joining(" | "));
  }

  private String delta(MapDelta delta) {
    return delta.epoch()
        + " of "
        + delta.members().stream().map(this::member).collect(Collectors.joining(" "))
        + ", council "
        + names.nodes(delta.council())
        + ", changed "
        + delta.changed().entrySet().stream()
            .map(change -> change.getKey() + ": " + set(change.getValue()))
            .collect(Collectors.joining(" | "));
  }

  private String member(MapMember member) {
    return member.name()
        + (member.status() == MemberStatus.ACTIVE
            ? ""
            : "(" + member.status().name().toLowerCase(Locale.ROOT) + ")");
  }

  private String set(ReplicaSet set) {
    return names.nodes(set.old()) + (!set.isMoving() ? "" : " to " + names.nodes(set.target()));
  }

  private static String progress(ReplicaReport replicaReport) {
    return "epoch "
        + replicaReport.epoch()
        + list(", behind ", replicaReport.behind())
        + list(", unequal ", replicaReport.unequal())
        + list(", surplus ", replicaReport.surplus())
        + ", "
        + replicaReport.keys()
        + " keys";
  }

  private static String list(String title, java.util.List<Integer> partitions) {
    return partitions.isEmpty() ? "" : title + partitions;
  }
}
