package io.trefoil.simulation.transcript;

import io.trefoil.core.machine.Event;
import io.trefoil.core.node.Message;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.StabilizationMessage;
import java.util.Locale;
import java.util.stream.Collectors;

/// Texts for all messages and events.
final class Words {

  private final Names names;
  private final MembershipWords membership;
  private final MapWords maps;
  private final RegisterWords registers;

  Words(Names names) {
    this.names = names;
    this.membership = new MembershipWords(names);
    this.maps = new MapWords(names);
    this.registers = new RegisterWords(names);
  }

  RegisterWords registers() {
    return registers;
  }

  String of(Message message) {
    return switch (message) {
      case Message.OfMembership(var inner) -> membership.of(inner);
      case Message.OfMap(var inner) -> maps.of(inner);
      case Message.OfRegister(var inner) -> registers.of(inner);
      case Message.OfStabilization(var inner) -> stabilization(inner);
      case Message.OfListing(var listing) -> listing.toString();
      case Message.OfBroadcast(var broadcast) -> broadcast.toString();
      case Message.OfSnapshot(var snapshot) -> snapshot.toString();
      case Message.OfWatch(var watch) -> watch.toString();
      case Message.OfReport(var report) -> report.toString();
    };
  }

  String of(Event event) {
    return switch (event) {
      case Event.MemberChanged e ->
          "holds " + names.node(e.node()) + " " + e.state().name().toLowerCase(Locale.ROOT);
      case Event.Isolated(boolean isolated) -> isolated ? "is isolated" : "is no longer isolated";
      case Event.MapAdopted(long epoch) -> "adopts map " + epoch;
      case Event.LeaseHeld() -> "may vote";
      case Event.LeaseLost() -> "may not vote";
      case Event.ReplicaServed e ->
          "served " + e.kind().label() + " " + e.key() + (e.success() ? "" : ", which failed");
      case Event.OtherVersionKept e -> "has kept version " + e.version() + " of " + e.key();
      case Event.CopyFinished e -> "has copied partition " + e.partition();
      case Event.ReplicaDamaged e -> "lost a part of partition " + e.partition();
      case Event.CommandAnswered _,
          Event.CouncilForced _,
          Event.Surveyed _,
          Event.ReportHeard _,
          Event.Thawed _,
          Event.ProgramFailed _,
          Event.OfBroadcast _,
          Event.DiskOutdated _,
          Event.IdentityVoid _,
          Event.OfWatch _,
          Event.DeathRefuted _,
          Event.Replaced _,
          Event.CloneRefused _,
          Event.OtherClusterMet _,
          Event.PacketRejected _,
          Event.ClockSkewed _,
          Event.Step _ ->
          event.toString();
    };
  }

  private String stabilization(StabilizationMessage message) {
    return switch (message) {
      case StabilizationMessage.Compare m ->
          "Compare partition " + m.partition() + " in epoch " + m.epoch() + sums(m.sums());
      case StabilizationMessage.Compared m -> "Compared" + sums(m.sums());
      case StabilizationMessage.CompareMany m -> "CompareMany of " + m.replicas().size();
      case StabilizationMessage.ComparedMany m -> "ComparedMany, equal are " + m.equal();
      case StabilizationMessage.Fetch m ->
          "Fetch partition "
              + m.partition()
              + " in epoch "
              + m.epoch()
              + ", "
              + Long.bitCount(m.mask())
              + " buckets"
              + m.after().map(key -> " after " + key).orElse("");
      case StabilizationMessage.Page m ->
          m.entries().stream()
              .map(e -> e.key() + " at " + names.ballot(e.register().accepted()))
              .collect(Collectors.joining(", ", "Page of ", ""));
      case StabilizationMessage.EpochMismatch m -> "EpochMismatch, here it is epoch " + m.epoch();
    };
  }

  private static String sums(BucketSums sums) {
    return sums.equals(BucketSums.EMPTY) ? ", I hold nothing" : ", I hold something";
  }
}
