package io.trefoil.core.snapshot.reader;

import io.trefoil.core.model.Check;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.snapshot.protocol.SnapshotMessage;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Digest;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.FetchRecords;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Locate;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Located;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Records;
import io.trefoil.core.snapshot.protocol.SnapshotPart;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/// One read of some keys of a partition: it asks the owner for the parts, fetches records from each
/// of them, and merges these.
///
/// Usually the owner knows from their checksums that all parts are equal. Then only the first is
/// read, whose holder verifies its disk against the checksum. That needs all keys of the partition,
/// so it does not work for a prefix. Otherwise one holder sends its records, and the others a
/// digest. A holder whose digest differs is asked for its records too.
final class PartLookup {

  /// The wanted keys, as in [Selection.InSnapshot].
  record Range(int partition, String prefix, Optional<Key> after, int most) {}

  /// The record with the highest ballot for each key, as a prepare would find it.
  ///
  /// @param end the range is complete up to this key; empty if all of it is
  /// @param wallMillis the time of the snapshot
  record Merged(NavigableMap<Key, Register> records, Optional<Key> end, long wallMillis) {}

  private static final BinaryOperator<Register> LATER =
      BinaryOperator.maxBy(Comparator.comparing(Register::accepted));

  final long number;
  final PageBuilder page;
  final Range range;
  int repeats;

  private final NodeId self;
  private final Map<NodeId, Digest> digests = new LinkedHashMap<>();

  private final Map<NodeId, Records> answers = new LinkedHashMap<>();
  private Optional<Located> located = Optional.empty();

  /// @param self this node, which sends the records if it is a holder
  PartLookup(long number, PageBuilder page, Range range, NodeId self) {
    this.self = self;
    this.number = number;
    this.page = page;
    this.range = range;
  }

  /// The questions without an answer, by the node that must answer.
  Map<NodeId, SnapshotMessage> questions() {
    Map<NodeId, SnapshotMessage> questions = new LinkedHashMap<>();
    if (located.isEmpty()) {
      questions.put(page.id().owner(), new Locate(number, page.id().number(), range.partition));
    }
    List<SnapshotPart> parts = located.map(this::toRead).orElse(List.of());
    for (SnapshotPart part : parts) {
      NodeId holder = part.holder();
      var selection =
          new Selection.InSnapshot(
              part.number(), range.partition, range.prefix, range.after, range.most);
      if (!answers.containsKey(holder) && (!digests.containsKey(holder) || differs(holder))) {
        boolean isForDigest = !digests.containsKey(holder) && !holder.equals(senderOf(parts));
        questions.put(holder, new FetchRecords(number, selection, isForDigest));
      }
    }
    return questions;
  }

  private List<SnapshotPart> toRead(Located answer) {
    return answer.areEqual() && range.prefix.isEmpty()
        ? answer.parts().subList(0, 1)
        : answer.parts();
  }

  private NodeId senderOf(List<SnapshotPart> parts) {
    return parts.stream().anyMatch(part -> part.holder().equals(self))
        ? self
        : parts.get(range.partition % parts.size()).holder();
  }

  /// Whether a holder's digest stands for other records than those that have come.
  private boolean differs(NodeId holder) {
    return !answers.isEmpty()
        && answers.values().stream().noneMatch(each -> each.digest().equals(digests.get(holder)));
  }

  /// Takes the owner's answer, and returns whether it is new.
  boolean locate(Located answer) {
    boolean isNew = located.isEmpty();
    located = located.or(() -> Optional.of(answer));
    return isNew;
  }

  /// Takes a holder's [Records] or [Digest], and returns the questions that follow from it.
  Map<NodeId, SnapshotMessage> add(NodeId holder, SnapshotMessage answer) {
    Map<NodeId, SnapshotMessage> before = questions();
    if (before.get(holder) instanceof FetchRecords question) {
      if (answer instanceof Records records) {
        answers.put(holder, records);
      } else if (answer instanceof Digest digest && question.isForDigest()) {
        digests.put(holder, digest);
      }
    }
    Map<NodeId, SnapshotMessage> further = questions();
    further.entrySet().removeAll(before.entrySet());
    return further;
  }

  /// Merges the answers up to the end of the shortest one.
  Merged merge() {
    Check.that(questions().isEmpty(), "records are merged only when all parts have answered");
    Optional<Key> end =
        answers.values().stream().flatMap(answer -> answer.end().stream()).min(Key::compareTo);
    NavigableMap<Key, Register> records = new TreeMap<>();
    for (Records answer : answers.values()) {
      for (StoredRegister stored : answer.registers()) {
        records.merge(stored.key(), stored.register(), LATER);
      }
    }
    end.ifPresent(last -> records.tailMap(last, false).clear());
    return new Merged(records, end, located.orElseThrow().wallMillis());
  }
}
