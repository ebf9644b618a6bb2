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
import java.util.function.LongSupplier;

/// Answers which keys this node holds, from the index on its disk. A question is dropped if this
/// node may not vote, or is busy with too many others. The listing node repeats its question, so no
/// refusal is needed.
public final class KeyServer {

  /// How many questions may wait for the disk at a time.
  private static final int MAX_READINGS = 32;

  /// About how many bytes are read for one answer, including the values in the registers.
  private static final int MAX_BYTES = 8 << 20;

  /// The maximum number of keys in one answer. This many fit into one packet even with the longest
  /// keys and media types.
  private static final int MAX_KEYS = 2_000;

  private final ClusterDirectory directory;
  private final ReplicaDamage replicas;
  private final Set<Rule> rules;
  private final Map<Long, Reading> readings = new LinkedHashMap<>();
  private final LongSupplier requestIds;

  /// A question that waits for the disk.
  ///
  /// @param epoch the epoch of this node's map when the scan started
  private record Reading(Peer from, ListKeys question, long epoch) {}

  public KeyServer(
      LongSupplier requestIds,
      ClusterDirectory directory,
      ReplicaDamage replicas,
      Set<Rule> rules) {
    this.requestIds = requestIds;
    this.rules = rules;
    this.directory = directory;
    this.replicas = replicas;
  }

  /// Starts the scan for a question, unless a scan for the same question is already running. A
  /// question for one damaged partition is answered at once, so that a partial listing can leave
  /// the partition out.
  public void asked(Peer from, ListKeys question, ListingTurn turn) {
    var reading = new Reading(from, question, directory.epoch());
    if (question.scope() instanceof KeyScope.OfPartition(int partition)
        && replicas.isDamaged(partition)) {
      turn.send(
          from,
          new HeldKeys(
              question.number(), reading.epoch(), List.of(), Optional.empty(), List.of(partition)));
    } else if (directory.mayVote(turn.now())
        && readings.size() < MAX_READINGS
        && !readings.containsValue(reading)) {
      long requestId = requestIds.getAsLong();
      readings.put(requestId, reading);
      int most = Math.min(question.most(), maxKeys(question.scope()));
      var selection = new Selection.ByKey(question.scope(), question.after(), most);
      turn.scan(requestId, selection, MAX_BYTES);
    }
  }

  private static int maxKeys(KeyScope scope) {
    return scope instanceof KeyScope.WithPrefix keys && keys.values()
        ? KeyScope.WithPrefix.MAX_KEYS_WITH_VALUES
        : MAX_KEYS;
  }

  /// Answers a question with the result of its scan. If the map has changed during the scan, this
  /// node may have erased replicas meanwhile, and the result would lack their keys. The scan is
  /// then repeated.
  ///
  /// A tombstone whose deletion may not be chosen is part of the answer
  /// ([Rule#NAME_OPEN_DELETIONS]). The old value may still be the current one, and if the other
  /// voter in the quorum has missed that value, nobody else would name the key.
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

  /// Handles a scan that hit damaged data: marks the replica as damaged, and scans again. The store
  /// skips that partition from now on, and the answer names it as damaged.
  public void unreadable(long requestId, int partition, ListingTurn turn) {
    if (replicas.damage(partition)) {
      turn.announce(new Event.ReplicaDamaged(partition));
    }
    Reading reading = readings.remove(requestId);
    asked(reading.from(), reading.question(), turn);
  }
}
