package io.trefoil.simulation.workload;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.SnapshotId;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.SnapshotRequest;
import io.trefoil.simulation.history.CallTime;
import io.trefoil.simulation.history.SnapshotRead;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.World;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;

/// A client that takes a snapshot, reads some keys from it, and frees it. It reads slowly and at
/// any nodes, so that writes and faults come in between.
final class PendingSnapshot {

  private static final int MAX_PAUSE_MILLIS = 200;

  /// How many requests may fail before the client gives up.
  private static final int MAX_FAILURES = 5;

  private final Clients clients;
  private final World world;
  private final List<Key> keys;
  private final Host owner;
  private final CallTime asked;
  private final SequencedMap<Key, Optional<Record>> records = new LinkedHashMap<>();
  private CallTime taken;
  private int failures;

  private PendingSnapshot(Clients clients, List<Key> keys) {
    this.clients = clients;
    this.world = clients.world();
    this.keys = keys;
    this.owner = clients.anyHost();
    this.asked = clients.history().now(world.nanos());
  }

  /// Begins now. The snapshot enters the history if all keys can be read.
  static void begin(Clients clients, List<Key> keys) {
    var snapshot = new PendingSnapshot(clients, keys);
    snapshot.ask(snapshot.owner, new SnapshotRequest.Take(), snapshot::taken);
  }

  private void taken(Optional<Outcome> answer) {
    if (answer.orElse(null) instanceof Outcome.SnapshotTaken(SnapshotId id, _)) {
      taken = clients.history().now(world.nanos());
      readNext(id);
    }
  }

  private void readNext(SnapshotId id) {
    if (records.size() == keys.size()) {
      clients.history().add(new SnapshotRead(owner.number(), asked, taken, records));
      free(id);
    } else {
      Key key = keys.get(records.size());
      int partition = world.settings().partitions().of(key);
      var read =
          new SnapshotRequest.Read(id, key.text(), partition, Optional.empty(), partition + 1);
      world.after(
          Duration.ofMillis(clients.random().nextInt(MAX_PAUSE_MILLIS)),
          () ->
              ask(
                  failures == 0 ? clients.anyHost() : owner,
                  read,
                  answer -> read(id, key, answer)));
    }
  }

  /// A key is the first with its prefix, so the first page tells whether it has a value.
  private void read(SnapshotId id, Key key, Optional<Outcome> answer) {
    if (answer.orElse(null) instanceof Outcome.SnapshotPage(var page, _)) {
      records.put(key, Optional.ofNullable(page.get(key)));
      readNext(id);
    } else if (++failures <= MAX_FAILURES) {
      readNext(id);
    } else {
      free(id);
    }
  }

  private void free(SnapshotId id) {
    ask(owner, new SnapshotRequest.Free(id), _ -> {});
  }

  private void ask(Host host, SnapshotRequest request, Consumer<Optional<Outcome>> then) {
    if (host.status() == Host.Status.DOWN) {
      then.accept(Optional.empty());
    } else {
      world.ask(host, request, then);
    }
  }
}
