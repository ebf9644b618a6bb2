package io.trefoil.core.map.protocol;

import java.util.Optional;

/// How far a [joining][MapMember#isJoining] member has come. The numbers follow from the cluster
/// map alone, so all nodes show the same ones, and a restart does not change them.
///
/// @param share how many partitions the ring assigns to the member. It changes only when the
///   members or the replication factor change
/// @param left how many of these partitions have not finished moving to the member. At 0 the join
///   still lasts until the replicas have been compared
/// @param obstacle why the join does not advance, as a clause such as "node-4 has a full disk";
///   empty while it advances
public record JoinProgress(MapMember member, int share, int left, Optional<String> obstacle) {}
