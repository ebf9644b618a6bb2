package io.trefoil.core.register.ingest;

import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.InitialValue;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMessage.Ingest;
import io.trefoil.core.register.protocol.RegisterMessage.Ingested;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.register.protocol.RegisterWrite.Changed;
import io.trefoil.core.register.replica.Marks;
import io.trefoil.core.register.replica.PendingKeys;
import io.trefoil.core.register.replica.RegisterStore;
import io.trefoil.core.register.replica.ReplicaTable;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/// A voter's side of a restore by pages (docs/internals/transactions.md#restoring-by-pages).
///
/// It takes a page only if it has never had a register for any of its keys ([Marks]). So a page
/// replaces nothing and breaks no promise, and its ballot loses to every ordinary write.
///
/// Nobody tells a voter whether the others have a page too. So its partitions count as overflowed,
/// and are compared. That waits until pages have stopped: a comparison would copy the keys of a
/// page that is on its way, and the page would then be refused.
public final class PageReceiver {

  /// After this time without a page, the restore has ended or broken off.
  private static final Duration QUIET = Duration.ofSeconds(5);

  /// How many pages are recognized when they are sent again. An earlier one is refused.
  private static final int REMEMBERED = 64;

  private final ClusterDirectory directory;
  private final ReplicaTable replicas;
  private final RegisterStore store;
  private final PendingKeys pending;
  private final Set<Rule> rules;
  private final Marks marks;

  /// Whether each of the last pages is durable, by the number of its message.
  private final SequencedMap<Long, Boolean> taken = new LinkedHashMap<>();

  /// The partitions that have got pages, and are not [overflowed][#pagesEnded] yet.
  private final BitSet filling = new BitSet();

  /// The restore that has sent the last page.
  private long restore;

  /// How many values it has stored in a row.
  private long storedValues;

  private boolean isDiskFull;

  public PageReceiver(
      ClusterDirectory directory,
      ReplicaTable replicas,
      RegisterStore store,
      PendingKeys pending,
      Marks marks,
      Set<Rule> rules) {
    this.directory = directory;
    this.replicas = replicas;
    this.store = store;
    this.pending = pending;
    this.rules = rules;
    this.marks = marks;
  }

  /// Stores a page, or refuses it. There is no answer while the page has to wait for a lease, for
  /// the sender's map or for the disk. The sender repeats it.
  public void asked(Peer from, Ingest page, RegisterTurn turn) {
    boolean isCurrent =
        directory.epoch() == page.epoch() && directory.isClosed()
            || !rules.contains(Rule.INGEST_UNDER_ONE_MAP);
    if (!directory.mayVote(turn.now()) || directory.epoch() < page.epoch()) {
      return;
    }
    if (!isCurrent || isDiskFull || !replicas.damaged().isEmpty()) {
      answer(from, page, false, turn);
    } else if (page.values().isEmpty() || taken.getOrDefault(page.number(), false)) {
      answer(from, page, true, turn);
    } else if (!taken.containsKey(page.number())
        && !store.isBehind()
        && page.values().stream().noneMatch(value -> store.isLoading(value.key()))) {
      take(from, page, turn);
    }
  }

  private void take(Peer from, Ingest page, RegisterTurn turn) {
    List<Changed> registers =
        page.values().stream()
            .map(
                value ->
                    new Changed(
                        directory.partitionOf(value.key()),
                        value.key(),
                        value.acceptedIn(page.ballot())))
            .toList();
    if (!areNew(registers) && rules.contains(Rule.INGEST_ABOVE_MARKS)) {
      answer(from, page, false, turn);
      return;
    }
    storedValues = storedBy(page.restore()) + registers.size();
    restore = page.restore();
    taken.put(page.number(), false);
    if (taken.size() > REMEMBERED) {
      taken.pollFirstEntry();
    }
    for (int partition : registers.stream().mapToInt(Changed::partition).distinct().toArray()) {
      filling.set(partition);
      pending.doubt(partition, turn.nanos());
    }
    turn.wake(new RegisterAlarm.PagesEnded(), QUIET);
    store.ingest(
        new RegisterWrite.Page(registers),
        later -> {
          taken.replace(page.number(), true);
          answer(from, page, true, later);
        },
        turn);
  }

  /// Whether all keys are above their marks, and none occurs twice.
  private boolean areNew(List<Changed> registers) {
    Set<Key> seen = new LinkedHashSet<>();
    return registers.stream()
        .allMatch(each -> marks.isNew(each.partition(), each.key()) && seen.add(each.key()));
  }

  private long storedBy(long id) {
    return id == restore ? storedValues : 0;
  }

  private void answer(Peer to, Ingest page, boolean isStored, RegisterTurn turn) {
    int checksum = isStored ? InitialValue.checksum(page.values()) : 0;
    boolean isAlone = marks.hasOnly(storedBy(page.restore()));
    turn.send(to, new Ingested(page.number(), isStored, checksum, isAlone));
  }

  /// The partitions whose pages may be missing at other voters, and that are not being compared
  /// yet. The caller must not change the set.
  public BitSet filling() {
    return filling;
  }

  /// Has stabilization compare the partitions that have got pages, if this node still votes there.
  public void pagesEnded(RegisterTurn turn) {
    filling.stream()
        .filter(replicas::votesIn)
        .forEach(partition -> pending.overflow(partition, turn.nanos()));
    filling.clear();
  }

  /// The opening ends the pages, so their partitions are compared at once.
  public void mapAdopted(RegisterTurn turn) {
    if (!directory.isClosed()) {
      pagesEnded(turn);
    }
  }

  /// A full disk takes no page.
  public void diskMeasured(Notice.DiskMeasured disk) {
    isDiskFull = disk.isFull();
  }
}
