package io.trefoil.core.map.protocol;

import io.trefoil.core.model.Address;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.NodeUsage;
import io.trefoil.core.model.PartitionCondition;
import java.util.List;
import java.util.Optional;

/// The messages about the cluster map.
public sealed interface MapMessage {

  /// The map that this message proposes, or reports as accepted. It may not be decided yet.
  default Optional<ClusterMap> proposal() {
    return Optional.empty();
  }

  /// The decision of the first map: single-decree Paxos among the seeds. Every seed must promise
  /// and a majority must accept.
  sealed interface OfGenesis extends MapMessage {}

  /// The decision of a later map: single-decree Paxos among the council of the map before it. A
  /// majority must promise and a majority must accept.
  sealed interface OfCouncil extends MapMessage {

    /// The epoch of the map to be decided.
    long epoch();

    /// The ballot of the attempt.
    MapBallot ballot();
  }

  /// To every seed: if you have the same seeds, promise this ballot, and report what you have
  /// accepted. A seed that has a map tells its epoch instead ([Pull#tell]).
  ///
  /// @param candidate the sender, as the first map would list it
  /// @param seeds the seeds of the sender, in order of address
  record GenesisPrepare(MapBallot ballot, MapMember candidate, List<Address> seeds)
      implements OfGenesis {}

  /// Answers [GenesisPrepare]: there is no map here, and the ballot is promised. Also answers
  /// [Pull] if there is no map, and a [GenesisPrepare] of a node with other seeds; then the ballot
  /// is [MapBallot#ZERO] and nothing is promised.
  ///
  /// @param self the sender, as the first map would list it
  /// @param seeds the seeds of the sender, in order of address
  /// @param accepted the ballot of `proposal`; [MapBallot#ZERO] without one
  /// @param proposal the map that the sender has accepted; it must be proposed again
  /// @param maxVersion the newest cluster version that the sender allows
  /// @param awaitsRestore whether the sender wants the cluster to begin closed
  record GenesisPromised(
      MapBallot ballot,
      MapMember self,
      List<Address> seeds,
      MapBallot accepted,
      Optional<ClusterMap> proposal,
      int maxVersion,
      boolean awaitsRestore)
      implements OfGenesis {}

  /// Answers [GenesisPrepare] and [GenesisAccept]: a higher ballot was promised.
  record GenesisOutbid(MapBallot ballot, MapBallot promised) implements OfGenesis {}

  /// To every seed: accept this first map.
  record GenesisAccept(MapBallot ballot, ClusterMap map) implements OfGenesis {

    @Override
    public Optional<ClusterMap> proposal() {
      return Optional.of(map);
    }
  }

  /// Answers [GenesisAccept].
  record GenesisAccepted(MapBallot ballot, NodeId by) implements OfGenesis {}

  /// To the council: promise this ballot, and report what you have accepted.
  record Prepare(long epoch, MapBallot ballot) implements OfCouncil {}

  /// Answers [Prepare].
  ///
  /// @param accepted the ballot of `proposal`; [MapBallot#ZERO] without one
  /// @param proposal the map that the sender has accepted
  /// @param nonce a random number of the sender. A node that shows it has received a promise
  record Promised(
      long epoch, MapBallot ballot, MapBallot accepted, Optional<ClusterMap> proposal, long nonce)
      implements OfCouncil {}

  /// To the council: accept this map.
  ///
  /// @param nonces those of all promises. A member accepts only if its own is among them
  record Accept(long epoch, MapBallot ballot, ClusterMap map, List<Long> nonces)
      implements OfCouncil {

    @Override
    public Optional<ClusterMap> proposal() {
      return Optional.of(map);
    }
  }

  /// Answers [Accept].
  record Accepted(long epoch, MapBallot ballot) implements OfCouncil {}

  /// Answers [Prepare] and [Accept]: a higher ballot was promised.
  record Outbid(long epoch, MapBallot ballot, MapBallot promised) implements OfCouncil {}

  /// Asks for the map if it is newer than this epoch; 0 without a map.
  ///
  /// @param number only the nodes that the sender asks know it; the answer contains it
  record Pull(long epoch, long number) implements MapMessage {

    /// Tells a node the sender's epoch, like every packet, and asks for nothing. A receiver with an
    /// older map, or without one, then asks for the new one. Sent to the council as soon as a map
    /// is decided, to the other seeds after the first map, and as the answer to a node that still
    /// asks for votes about a map that is already decided.
    public static Pull tell(long epoch) {
      return new Pull(epoch, 0);
    }
  }

  /// The map. Answers [Pull] if the changes since the receiver's map are not known here.
  ///
  /// @param number the question's
  record Decided(ClusterMap map, long number) implements MapMessage {}

  /// The changes since the receiver's map. Answers [Pull] if they are known here.
  ///
  /// @param number the question's
  record Advanced(MapDelta delta, long number) implements MapMessage {}

  /// To every council member, regularly: the state of the sender's replicas, and a request for a
  /// lease.
  ///
  /// @param number counts the reports of one process, from a random number on
  /// @param store how far the sender's store has come
  /// @param nonces the nonces that the council members gave to the sender
  /// @param machine as in [MapMember]. Membership does not carry it, because older nodes would drop
  ///   it from the claims that they pass on
  record Report(
      long number,
      ReplicaReport replicaReport,
      StoreProgress store,
      List<Long> nonces,
      String machine)
      implements MapMessage {}

  /// How far a node's store has come.
  ///
  /// @param start a random number drawn at the start of the process
  /// @param run the number of this start
  /// @param begun how many writes the store held then
  /// @param writes how many durable writes it holds now
  record StoreProgress(long start, long run, long begun, long writes) {

    /// Whether a start can have come after another one on the same disk.
    public boolean follows(StoreProgress earlier) {
      return run > earlier.run && begun >= earlier.writes;
    }
  }

  /// Answers [Report]: the reporter's disk is an earlier copy, or another process has its identity.
  /// It must not vote.
  ///
  /// @param start the start that this is about
  /// @param isDispensable whether the others can do without what is on its disk, so that the
  ///   process can start over with an empty one
  /// @param isDuplicate whether another process with the reporter's identity runs
  record Outdated(long start, boolean isDispensable, boolean isDuplicate) implements MapMessage {

    /// The answer to a process that runs beside another one with its identity.
    public static Outdated duplicate(Report report) {
      return new Outdated(report.store().start(), false, true);
    }
  }

  /// Answers [Report].
  ///
  /// @param number the report's number
  /// @param granted whether the reporter may vote for one lease time, counted from when it sent the
  ///   report
  /// @param health the state of all replicas
  /// @param droppable surplus replicas that the reporter can delete, in rising order: it does not
  ///   vote for these partitions, and the replicas of all voters are complete
  /// @param steward the steward, as far as the sender knows
  /// @param nonce a random number of the sender, for the next reports: they show that the reporter
  ///   gets its answers
  record ReportAnswer(
      long number,
      boolean granted,
      ReplicationHealth health,
      List<Integer> droppable,
      NodeId steward,
      long nonce)
      implements MapMessage {}

  /// To the steward, for an operator: take a member out, or let it stay.
  ///
  /// @param number counts the sender's commands
  /// @param name the member's name
  /// @param status [MemberStatus#LEAVING], [MemberStatus#ACTIVE] or [MemberStatus#LOST]
  /// @param nonce the steward's nonce from its last [ReportAnswer] to the sender; 0 if there was
  ///   none. It shows that the sender is a node that gets its answers
  record ChangeStatus(long number, String name, MemberStatus status, long nonce)
      implements MapMessage {}

  /// To the steward, for an operator: keep so many replicas of each key.
  ///
  /// @param number counts the sender's commands
  /// @param nonce as in [ChangeStatus]
  record Replicate(long number, int replicas, long nonce) implements MapMessage {}

  /// To the steward, for an operator: serve clients.
  ///
  /// @param number counts the sender's commands
  /// @param replaces as in [RestoreState#opened]
  /// @param nonce as in [ChangeStatus]
  /// @param descent as in [RestoreState#opened]
  record Open(long number, long replaces, long nonce, List<String> descent) implements MapMessage {}

  /// For an operator: replace the council. A member sends this to itself, any other node to the
  /// steward.
  ///
  /// @param number counts the sender's commands
  /// @param givenUp the members whose disks are lost
  /// @param nonce as in [ChangeStatus]
  record Force(long number, List<NodeId> givenUp, long nonce) implements MapMessage {}

  /// To the steward, for an operator: may this member be stopped for a while?
  ///
  /// @param number counts the sender's commands
  /// @param name the member's name
  /// @param nonce as in [ChangeStatus]
  /// @param isDryRun whether a yes reserves nothing
  record MayStop(long number, String name, long nonce, boolean isDryRun) implements MapMessage {}

  /// To the steward, for an operator: how much does every node store, and which nodes have a
  /// complete replica of this partition?
  ///
  /// @param number counts the sender's commands
  /// @param partition below 0 for none
  /// @param withConditions also asks for the condition of each partition
  record Survey(long number, int partition, boolean withConditions) implements MapMessage {}

  /// Answers [Survey].
  ///
  /// @param nodeUsages the nodes that have reported, in order of node id
  /// @param complete in ring order
  /// @param outdated the nodes that came back with an earlier copy of their disk
  /// @param conditions of each partition; empty unless they were asked for and are known
  record Surveyed(
      long number,
      List<NodeUsage> nodeUsages,
      List<NodeId> complete,
      List<NodeId> outdated,
      List<PartitionCondition> conditions)
      implements MapMessage {}

  /// Answers [ChangeStatus], [Replicate], [Open], [Force] and [MayStop].
  ///
  /// @param refusal the message of a refusal; empty when a map has fulfilled the admin command
  record Answered(long number, Optional<String> refusal) implements MapMessage {}
}
