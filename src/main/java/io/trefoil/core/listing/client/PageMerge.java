package io.trefoil.core.listing.client;

import io.trefoil.core.listing.protocol.ListingMessage.HeldKeys;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.Level;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.core.model.table.ListedPage;
import io.trefoil.core.model.table.Unavailable;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.TimeoutCause;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Merges the voters' answers into one page that is as exact as a read of each key. Given the
/// answers of a quorum of a key's partition ([Rule#LIST_BY_QUORUM]), there are three cases:
/// - No voter names the key. Then it has no value, because every quorum includes a voter that has
///   the latest chosen record.
/// - A quorum holds it with the same ballot. Then that record was the key's content at some moment
///   of the listing, and the key is listed, or left out if the record is a tombstone.
/// - The voters disagree. A write may be unfinished, and only a read can settle it. The key is
///   listed as disputed, for the caller to read ([Rule#READ_WHERE_VOTERS_DIFFER]).
final class PageMerge {

  private final ClusterDirectory directory;
  private final KeyScope scope;
  private final Comparator<Key> order;
  private final Set<Rule> rules;
  private final Map<NodeId, HeldKeys> answers = new LinkedHashMap<>();

  /// @param all the answers so far. Those from voters with a newer map are left out: such a voter
  ///   may have erased replicas that this node's map still expects it to hold
  PageMerge(
      ClusterDirectory directory, KeyScope scope, Map<NodeId, HeldKeys> all, Set<Rule> rules) {
    this.directory = directory;
    this.scope = scope;
    this.order = scope.level().range();
    this.rules = rules;
    all.forEach(
        (node, answer) -> {
          if (answer.epoch() <= directory.epoch()) {
            answers.put(node, answer);
          }
        });
  }

  /// Whether a quorum of every partition has answered. Partitions with the same replica set can
  /// differ only where a replica is damaged, so it checks the samples and the damaged partitions.
  ///
  /// @param samples one partition for each distinct replica set of the scope
  boolean isComplete(Collection<Integer> samples) {
    Stream<Integer> damaged =
        scope instanceof KeyScope.OfPartition
            ? Stream.empty()
            : answers.values().stream().flatMap(answer -> answer.damaged().stream());
    return Stream.concat(samples.stream(), damaged.filter(each -> each < directory.partitions()))
        .allMatch(partition -> isCovered(set(partition), partition));
  }

  /// Whether a partial listing is complete: every partition without a quorum of answers also lacks
  /// a quorum of live voters with an undamaged replica, so waiting would not help.
  boolean hasAllAvailable() {
    return uncovered().noneMatch(this::isAvailable);
  }

  private boolean isAvailable(int partition) {
    ReplicaSet set = set(partition);
    return Quorum.isMet(set, set.where(voter -> isAlive(voter) && !isDamaged(voter, partition)));
  }

  private boolean isDamaged(NodeId voter, int partition) {
    return answers.containsKey(voter) && answers.get(voter).damaged().contains(partition);
  }

  /// The partitions that the page leaves out, and those of their voters that are down.
  Unavailable unavailable() {
    BitSet partitions = uncovered().collect(BitSet::new, BitSet::set, BitSet::or);
    List<NodeId> missing =
        partitions.stream()
            .mapToObj(this::set)
            .flatMap(set -> set.where(voter -> !isAlive(voter)).stream())
            .distinct()
            .toList();
    return partitions.isEmpty()
        ? Unavailable.NONE
        : new Unavailable(partitions, directory.partitions(), missing);
  }

  /// Why some partitions have no quorum of answers: the voters that are down, or else a timeout.
  Outcome.Reason failureReason() {
    return TimeoutCause.reason(uncovered().mapToObj(this::set).toList(), this::isAlive);
  }

  private IntStream uncovered() {
    return partitions().filter(partition -> !isCovered(set(partition), partition));
  }

  private boolean isAlive(NodeId voter) {
    return answers.containsKey(voter) || directory.isReachable(voter);
  }

  private IntStream partitions() {
    return switch (scope) {
      case KeyScope.WithPrefix _ -> IntStream.range(0, directory.partitions());
      case KeyScope.OfPartition(int partition) -> IntStream.of(partition);
    };
  }

  private ReplicaSet set(int partition) {
    return directory.replicaSet(partition).orElseThrow();
  }

  private boolean isCovered(ReplicaSet set, int partition) {
    List<NodeId> counting = counting(set, partition);
    return rules.contains(Rule.LIST_BY_QUORUM) ? Quorum.isMet(set, counting) : !counting.isEmpty();
  }

  /// The voters whose answers count for a partition. An answer does not count if the voter's
  /// replica is damaged, or if it is from before the partition's voters last changed: the new
  /// voters may since have chosen records that the answer lacks.
  private List<NodeId> counting(ReplicaSet set, int partition) {
    List<NodeId> counting = new ArrayList<>(answers.size());
    for (NodeId voter : set.all()) {
      HeldKeys answer = answers.get(voter);
      if (answer != null
          && answer.epoch() >= set.epoch()
          && !answer.damaged().contains(partition)) {
        counting.add(voter);
      }
    }
    return counting;
  }

  /// The merged page. It ends where the shortest answer ends, because beyond that key it is unknown
  /// what that voter holds.
  ///
  /// @param most the maximum number of keys
  /// @param wallMillis the cluster's time in milliseconds since 1970, which decides what has
  ///   expired
  ListedPage page(int most, long wallMillis) {
    Optional<Key> end =
        answers.values().stream().flatMap(answer -> answer.end().stream()).min(order);
    List<ListedKey> keys = new ArrayList<>();
    held(end).forEach((key, held) -> listed(key, held, wallMillis).ifPresent(keys::add));
    Optional<Key> next = Stream.concat(end.stream(), gaps(keys)).min(order);
    next.ifPresent(last -> keys.removeIf(each -> order.compare(each.key(), last) > 0));
    return scope.level().fold(new ListedPage(keys, next), most);
  }

  /// The keys at which the page must end, because a voter skipped keys that may matter.
  ///
  /// A voter skips the rest of a folder after the first value that it holds there. If the voters
  /// agree on no value in that folder, the named key may turn out to be deleted, while a skipped
  /// key has a value. Going on would then lose the folder.
  private Stream<Key> gaps(List<ListedKey> keys) {
    if (!(scope instanceof KeyScope.WithPrefix(Level level, boolean skips, _)) || !skips) {
      return Stream.empty();
    }
    Set<Key> shown = level.witnesses(keys).keySet();
    return answers.values().stream()
        .flatMap(answer -> answer.keys().stream())
        .filter(held -> !held.isDeleted())
        .map(HeldKey::key)
        .filter(key -> level.folderOf(key).filter(folder -> !shown.contains(folder)).isPresent());
  }

  /// What each voter holds for each key up to `end`.
  private NavigableMap<Key, Map<NodeId, HeldKey>> held(Optional<Key> end) {
    NavigableMap<Key, Map<NodeId, HeldKey>> held = new TreeMap<>(order);
    answers.forEach(
        (node, answer) -> {
          for (HeldKey each : answer.keys()) {
            if (end.isPresent() && order.compare(each.key(), end.get()) > 0) {
              break;
            }
            held.computeIfAbsent(each.key(), _ -> new LinkedHashMap<>(4)).put(node, each);
          }
        });
    return held;
  }

  /// The page's entry for a key; empty if the key is left out.
  ///
  /// Two kinds of key are disputed although the voters agree. A value that has expired by this
  /// node's clock may be being renewed, or still be visible to a node with a slower clock, so a
  /// read must decide. And a key without a summary is locked by a transaction, for which a read
  /// waits.
  private Optional<ListedKey> listed(Key key, Map<NodeId, HeldKey> held, long wallMillis) {
    int partition = directory.partitionOf(key);
    ReplicaSet set = set(partition);
    List<NodeId> counting = counting(set, partition);
    held.keySet().retainAll(counting);
    if (held.isEmpty() || !isCovered(set, partition) || HiddenKeys.contains(key)) {
      return Optional.empty();
    }
    Optional<HeldKey> agreed =
        agreed(set, held)
            .filter(
                one -> one.isDeleted() || one.isVisibleAt(wallMillis) && one.summary().isPresent());
    return agreed.isPresent()
        ? agreed
            .filter(one -> !one.isDeleted())
            .map(
                one ->
                    new ListedKey(
                        key, Optional.of(one.version()), one.expiresAtMillis(), one.summary()))
        : Optional.of(ListedKey.disputed(key));
  }

  /// The record that a quorum holds with the same ballot, if there is one. In tests that switch off
  /// one of the rules, the record with the highest ballot is taken instead.
  private Optional<HeldKey> agreed(ReplicaSet set, Map<NodeId, HeldKey> held) {
    if (!rules.contains(Rule.READ_WHERE_VOTERS_DIFFER) || !rules.contains(Rule.LIST_BY_QUORUM)) {
      return held.values().stream().max((one, other) -> one.accepted().compareTo(other.accepted()));
    }
    return held.values().stream().filter(one -> Quorum.isMet(set, holders(one, held))).findFirst();
  }

  private static List<NodeId> holders(HeldKey one, Map<NodeId, HeldKey> held) {
    List<NodeId> holders = new ArrayList<>(held.size());
    held.forEach(
        (node, other) -> {
          if (other.accepted().equals(one.accepted())) {
            holders.add(node);
          }
        });
    return holders;
  }
}
