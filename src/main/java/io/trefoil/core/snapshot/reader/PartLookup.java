package io.trefoil.core.snapshot.reader;

import io.trefoil.core.model.Check;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.snapshot.protocol.SnapshotMessage;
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

/// One read of some keys of a partition: it asks the owner for the parts, fetches records from each
/// of them, and merges these.
final class PartLookup {

  /// The wanted keys, as in [Selection.InSnapshot].
  record Range(int partition, String prefix, Optional<Key> after, int most) {}

  /// The record with the highest ballot for each key, as a prepare would find it.
  ///
  /// @param end the range is complete up to this key; empty if all of it is
  /// @param wallMillis the time of the snapshot
  record Merged(NavigableMap<Key, Record> records, Optional<Key> end, long wallMillis) {}

  final long number;
  final PageBuilder page;
  int repeats;

  private final Range range;
  private final Map<NodeId, Records> answers = new LinkedHashMap<>();
  private Optional<Located> located = Optional.empty();

  PartLookup(long number, PageBuilder page, Range range) {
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
    for (SnapshotPart part : located.map(Located::parts).orElse(List.of())) {
      var selection =
          new Selection.InSnapshot(
              part.number(), range.partition, range.prefix, range.after, range.most);
      questions.put(part.holder(), new FetchRecords(number, selection));
    }
    questions.keySet().removeAll(answers.keySet());
    return questions;
  }

  /// Takes the owner's answer, and returns whether it is new.
  boolean locate(Located answer) {
    boolean isNew = located.isEmpty();
    located = located.or(() -> Optional.of(answer));
    return isNew;
  }

  /// Takes a holder's answer, and returns whether all have answered.
  boolean add(NodeId holder, Records answer) {
    if (questions().get(holder) instanceof FetchRecords) {
      answers.put(holder, answer);
    }
    return questions().isEmpty();
  }

  /// Merges the answers up to the end of the shortest one.
  Merged merge() {
    Check.that(questions().isEmpty(), "records are merged only when all parts have answered");
    Optional<Key> end =
        answers.values().stream().flatMap(answer -> answer.end().stream()).min(Key::compareTo);
    NavigableMap<Key, Record> records = new TreeMap<>();
    answers.values().stream()
        .flatMap(answer -> answer.registers().stream())
        .sorted(Comparator.comparing(stored -> stored.register().accepted()))
        .forEach(stored -> records.put(stored.key(), stored.register().record().orElseThrow()));
    end.ifPresent(last -> records.tailMap(last, false).clear());
    return new Merged(records, end, located.orElseThrow().wallMillis());
  }
}
