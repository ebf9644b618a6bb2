package io.trefoil.core.membership.protocol;

import java.time.Duration;

/// The settings of the membership protocol; docs/internals/membership.md has the reasons for the
/// defaults. N is the number of live members, h the local health score.
///
/// @param period T: each member probes one other every T*(1+h). Default 500 ms. Higher: less
///   traffic (bytes/s fall as 1/T), slower detection (first suspicion after about T/2 + T)
/// @param probe how members are probed
/// @param suspicion how long a suspect may refute
/// @param gossip how claims spread
/// @param repair how missed claims and lost members are found again
public record MembershipSettings(
    Duration period,
    ProbeSettings probe,
    SuspicionSettings suspicion,
    GossipSettings gossip,
    RepairSettings repair) {

  /// The defaults.
  public static final MembershipSettings DEFAULT =
      new MembershipSettings(
          Duration.ofMillis(500),
          new ProbeSettings(Duration.ofMillis(30), Duration.ofMillis(300), 4, 7),
          new SuspicionSettings(Duration.ofMillis(750), 6, 2, 4),
          new GossipSettings(Duration.ofMillis(100), 3, 5, 1_000),
          new RepairSettings(
              Duration.ofSeconds(10),
              Duration.ofSeconds(5),
              Duration.ofHours(1),
              Duration.ofMinutes(10)));

  /// Refuses settings that cannot work, as the nested records do.
  ///
  /// @throws IllegalArgumentException with an explanation that names the setting
  public MembershipSettings {
    refuseUnless(
        probe.relayAfter().compareTo(period) < 0, "relayAfter must be shorter than period");
  }

  /// How members are probed.
  ///
  /// @param pingEvery how long a probe waits for an answer before it pings again, times (1+h); it
  ///   ends after T*(1+h). Default 30 ms. Higher: fewer packets to members that are dead or farther
  ///   away than that, more false suspicions under loss
  /// @param relayAfter the time from a probe's start until relays are asked, times (1+h). Default
  ///   300 ms. Higher: fewer relayed probes, less time for relays, which have T - relayAfter
  /// @param relays the number of members asked to relay. Default 4. Higher: fewer false suspicions,
  ///   more packets for each dead member
  /// @param localHealthMax the worst local health score; 0 is good. Default 7. Higher: a node with
  ///   problems of its own accuses others even more slowly
  public record ProbeSettings(
      Duration pingEvery, Duration relayAfter, int relays, int localHealthMax) {

    /// Refuses settings that cannot work.
    public ProbeSettings {
      refuseUnless(pingEvery.isPositive(), "pingEvery must be above 0");
      refuseUnless(
          relays >= 0 && localHealthMax >= 0, "relays and localHealthMax must not be negative");
    }
  }

  /// How long a suspect may refute.
  ///
  /// @param min the shortest time between suspect and dead, reached after `confirmations`. Default
  ///   750 ms. Higher: fewer false deaths of paused nodes, later detection by about as much
  /// @param spread the longest time between suspect and dead, as a multiple of `min`. Default 6.
  ///   Higher: safer while unconfirmed, slower when confirmations get lost
  /// @param confirmations k = min(confirmations, N-2): the number of further accusers that shorten
  ///   the time to `min`. Default 2. Higher: safer, slower
  /// @param secondProbes the average number of members that probe a suspect out of turn when they
  ///   first receive the suspicion, each with probability secondProbes/(N-2). Default 4. Higher:
  ///   earlier confirmation and refutation, that many more probes for each suspicion
  public record SuspicionSettings(Duration min, int spread, int confirmations, int secondProbes) {

    /// Refuses settings that cannot work.
    public SuspicionSettings {
      refuseUnless(min.isPositive(), "suspicionMin must be above 0");
      refuseUnless(spread >= 1, "suspicionSpread must be at least 1");
      refuseUnless(
          confirmations >= 0 && secondProbes >= 0,
          "confirmations and secondProbes must not be negative");
    }
  }

  /// How claims spread.
  ///
  /// @param every the time between rounds of gossip while there are claims to spread. Default 100
  ///   ms. Higher: slower spread (about log2(N)/2 rounds), fewer packets
  /// @param peers the number of members that get each round. Default 3. Higher: faster spread, more
  ///   packets
  /// @param retransmit each member sends a new claim retransmit*ceil(log2(N+1)) times. Default 5.
  ///   Higher: fewer members missed, more bytes for each change
  /// @param payloadBytes the space for claims in one packet. Default 1,000: a datagram of 1,200
  ///   less frame, envelope and fixed fields. Higher: more claims per packet, until packets no
  ///   longer fit
  public record GossipSettings(Duration every, int peers, int retransmit, int payloadBytes) {

    /// Refuses settings that cannot work.
    public GossipSettings {
      refuseUnless(every.isPositive(), "gossipEvery must be above 0");
      refuseUnless(peers >= 1, "gossipPeers must be at least 1");
      refuseUnless(retransmit >= 1, "retransmit must be at least 1");
    }
  }

  /// How missed claims and lost members are found again.
  ///
  /// @param compareEvery the time between comparisons of digests with a random member. Default 10
  ///   s. Higher: about 2.3 kB less for each, later repair of what gossip missed
  /// @param healEvery the time between attempts to contact a dead member or an unknown seed, each
  ///   made with probability min(1, lost/N). Default 5 s. Higher: a healed split is noticed later
  /// @param retention how long dead and left members are remembered at least; at most twice that.
  ///   Default 1 h. Higher: more memory, longer protection from old claims, and healing after
  ///   longer splits
  /// @param absenceMax the longest absence that a restarting member is granted. Default 10 min.
  ///   Higher: a member that never returns is noticed later
  public record RepairSettings(
      Duration compareEvery, Duration healEvery, Duration retention, Duration absenceMax) {

    /// Refuses settings that cannot work.
    public RepairSettings {
      refuseUnless(compareEvery.isPositive(), "compareEvery must be above 0");
      refuseUnless(healEvery.isPositive(), "healEvery must be above 0");
      refuseUnless(retention.compareTo(healEvery) > 0, "retention must be longer than healEvery");
    }
  }

  /// The same with another probe period.
  ///
  /// @throws IllegalArgumentException if relays would have no time left
  public MembershipSettings withPeriod(Duration newPeriod) {
    return new MembershipSettings(newPeriod, probe, suspicion, gossip, repair);
  }

  /// The same with another shortest suspicion.
  public MembershipSettings withSuspicionMin(Duration newMin) {
    var newSuspicion =
        new SuspicionSettings(
            newMin, suspicion.spread, suspicion.confirmations, suspicion.secondProbes);
    return new MembershipSettings(period, probe, newSuspicion, gossip, repair);
  }

  private static void refuseUnless(boolean holds, String rule) {
    if (!holds) {
      throw new IllegalArgumentException("membership: " + rule);
    }
  }
}
