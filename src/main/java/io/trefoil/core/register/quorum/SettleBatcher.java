package io.trefoil.core.register.quorum;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMessage.Holders;
import io.trefoil.core.register.protocol.RegisterMessage.Settle;
import io.trefoil.core.register.protocol.RegisterMessage.Settled;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Tells the voters which ballots a quorum or all of them hold, many keys in one message. If a
/// message is lost, its keys stay pending until they are repaired.
public final class SettleBatcher {

  /// How long keys are collected before a message is sent.
  static final Duration DELAY = Duration.ofMillis(50);

  /// How many keys go into one message. With common keys it fits a datagram.
  private static final int BATCH = 12;

  private final ClusterDirectory directory;
  private final Map<Recipient, List<Settled>> collected = new LinkedHashMap<>();

  private record Recipient(NodeId voter, Holders holders) {}

  public SettleBatcher(ClusterDirectory directory) {
    this.directory = directory;
  }

  /// Notes that these voters hold a ballot. They are told with the next [#flush], which is due
  /// within [#DELAY].
  public void add(Holders holders, Collection<NodeId> voters, Settled settled, RegisterTurn turn) {
    if (collected.isEmpty()) {
      turn.wake(new RegisterAlarm.SettleDue(), DELAY);
    }
    for (NodeId voter : voters) {
      collected.computeIfAbsent(new Recipient(voter, holders), _ -> new ArrayList<>()).add(settled);
    }
  }

  /// Sends what was collected.
  public void flush(RegisterTurn turn) {
    collected.forEach(
        (to, all) -> {
          for (int from = 0; from < all.size(); from += BATCH) {
            List<Settled> batch = all.subList(from, Math.min(from + BATCH, all.size()));
            turn.send(directory.peer(to.voter()), new Settle(to.holders(), List.copyOf(batch)));
          }
        });
    collected.clear();
  }
}
