package io.trefoil.core.listing.server;

import io.trefoil.core.listing.protocol.ListingMessage.HeldKeys;
import io.trefoil.core.listing.protocol.ListingMessage.ListKeys;
import io.trefoil.core.listing.protocol.ListingTurn;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.ReplicaDamage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reads from this node's disk which keys it holds, and answers. A question that comes while too
/// many others are worked on, or while this node may not vote, is dropped: it will be repeated.
public final class KeyServer {

  private static final int MAX_READINGS = 32;

  /// About how much is read for one answer. The registers are read with their values.
  private static final int MAX_BYTES = 8 << 20;

  /// With the longest keys and media types these still fit into one packet.
  private static final int MAX_KEYS = 2_000;

  private final ClusterDirectory directory;
  private final ReplicaDamage replicas;
  private final Set<Rule> rules;
  private final Map<Long, Reading> readings = new LinkedHashMap<>();
  private long requestIds;

  /// A question that is being worked on.
  private record Reading(Peer from, ListKeys question, long epoch) {}

  public KeyServer(ClusterDirectory directory, ReplicaDamage replicas, Set<Rule> rules) {
    this.rules = rules;
    this.directory = directory;
    this.replicas = replicas;
  }

  /// A node asks for keys.
  public void asked(Peer from, ListKeys question, ListingTurn turn) {
    var reading = new Reading(from, question, directory.epoch());
    if (directory.mayVote(turn.now())
        && readings.size() < MAX_READINGS
        && !readings.containsValue(reading)
        && !isDamaged(question.scope())) {
      readings.put(++requestIds, reading);
      int most = Math.min(question.most(), MAX_KEYS);
      var selection = new Selection.ByKey(question.scope(), question.after(), most);
      turn.scan(requestIds, selection, MAX_BYTES);
    }
  }

  private boolean isDamaged(KeyScope scope) {
    return scope instanceof KeyScope.OfPartition(int partition) && replicas.isDamaged(partition);
  }

  /// The disk has read them. If another map came into force meanwhile, replicas may have been
  /// erased while they were read. Then they are read again.
  public void scanned(
      long requestId, List<StoredRegister> registers, boolean last, ListingTurn turn) {
    Reading reading = readings.remove(requestId);
    if (reading.epoch() != directory.epoch()) {
      asked(reading.from(), reading.question(), turn);
      return;
    }
    List<HeldKey> keys =
        registers.stream()
            .filter(stored -> stored.register().record().isPresent())
            .map(HeldKey::summarizing)
            .filter(held -> !held.isDeleted() || rules.contains(Rule.NAME_OPEN_DELETIONS))
            .toList();
    Optional<Key> end = last ? Optional.empty() : Optional.of(registers.getLast().key());
    List<Integer> damaged = List.copyOf(replicas.damaged());
    long number = reading.question().number();
    turn.send(reading.from(), new HeldKeys(number, reading.epoch(), keys, end, damaged));
  }

  /// Something cannot be read. From now on the disk leaves that partition out.
  public void unreadable(long requestId, int partition, ListingTurn turn) {
    if (replicas.damage(partition)) {
      turn.announce(new Event.ReplicaDamaged(partition));
    }
    Reading reading = readings.remove(requestId);
    asked(reading.from(), reading.question(), turn);
  }
}
