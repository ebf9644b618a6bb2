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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Merges what voters hold into one page, as exactly as if each key had been read.
///
/// An answer counts for a partition if the voters of the partition had not changed since. If a
/// quorum of them accepted the same ballot last, its record was the key's content at some moment of
/// the listing. If they hold different records, only a read can tell. A key that no member of a
/// quorum holds has no value, because every quorum has a member with each chosen record.
final class PageMerge {

  private final ClusterDirectory directory;
  private final KeyScope scope;
  private final Set<Rule> rules;
  private final Map<NodeId, HeldKeys> answers = new LinkedHashMap<>();

  /// @param all the answers so far; those of nodes with a newer map than this one's are left out
  PageMerge(
      ClusterDirectory directory, KeyScope scope, Map<NodeId, HeldKeys> all, Set<Rule> rules) {
    this.directory = directory;
    this.scope = scope;
    this.rules = rules;
    all.forEach(
        (node, answer) -> {
          if (answer.epoch() <= directory.epoch()) {
            answers.put(node, answer);
          }
        });
  }

  /// Whether a quorum of every partition has answered.
  boolean isComplete() {
    return partitions(directory, scope).allMatch(partition -> isCovered(set(partition), partition));
  }

  /// Whether a quorum of every partition has answered that has enough live voters with a sound
  /// replica.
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

  /// What the page leaves out.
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

  /// Why some partitions are not covered.
  Outcome.Reason failureReason() {
    return TimeoutCause.reason(uncovered().mapToObj(this::set).toList(), this::isAlive);
  }

  private IntStream uncovered() {
    return partitions(directory, scope).filter(partition -> !isCovered(set(partition), partition));
  }

  private boolean isAlive(NodeId voter) {
    return answers.containsKey(voter) || directory.isReachable(voter);
  }

  /// The partitions of a scope.
  static IntStream partitions(ClusterDirectory directory, KeyScope scope) {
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

  /// The merged page. It ends where the first of the answers ends.
  ///
  /// @param most how many keys it may have
  /// @param wallMillis the time, by which values may have expired
  ListedPage page(int most, long wallMillis) {
    Optional<Key> end =
        answers.values().stream().flatMap(answer -> answer.end().stream()).min(Key::compareTo);
    List<ListedKey> keys = new ArrayList<>();
    held(end).forEach((key, held) -> listed(key, held, wallMillis).ifPresent(keys::add));
    Optional<Key> next = Stream.concat(end.stream(), gaps(keys)).min(Key::compareTo);
    next.ifPresent(last -> keys.removeIf(each -> each.key().compareTo(last) > 0));
    return scope.level().fold(new ListedPage(keys, next), most);
  }

  /// The keys behind which a voter has skipped the rest of a folder that is not known to have a
  /// value. What was skipped may have one, so no page goes beyond them.
  private Stream<Key> gaps(List<ListedKey> keys) {
    if (!(scope instanceof KeyScope.WithPrefix(Level level, boolean skips)) || !skips) {
      return Stream.empty();
    }
    Set<Key> shown = level.witnesses(keys).keySet();
    return answers.values().stream()
        .flatMap(answer -> answer.keys().stream())
        .filter(held -> !held.isDeleted())
        .map(HeldKey::key)
        .filter(key -> level.folderOf(key).filter(folder -> !shown.contains(folder)).isPresent());
  }

  private NavigableMap<Key, Map<NodeId, HeldKey>> held(Optional<Key> end) {
    NavigableMap<Key, Map<NodeId, HeldKey>> held = new TreeMap<>();
    answers.forEach(
        (node, answer) -> {
          for (HeldKey each : answer.keys()) {
            if (end.isPresent() && each.key().compareTo(end.get()) > 0) {
              break;
            }
            held.computeIfAbsent(each.key(), _ -> new LinkedHashMap<>(4)).put(node, each);
          }
        });
    return held;
  }

  /// What a page says of a key. A value that has expired may be renewed at this moment, or still be
  /// visible to a node with a slower clock. So such a key is left to a read, which decides whether
  /// it has a value. So is one that a voter of an earlier release has named without a summary.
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

  /// The record that a quorum holds, if there is one.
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
