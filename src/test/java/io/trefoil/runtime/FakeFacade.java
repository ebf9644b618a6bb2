package io.trefoil.runtime;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.description.ExampleViews;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.RestoreState;
import io.trefoil.core.model.SnapshotId;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.core.model.table.Unavailable;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.BroadcastResult;
import io.trefoil.core.operation.IngestRequest;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Operation.Get;
import io.trefoil.core.operation.Operation.Inspect;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Outcome.Done;
import io.trefoil.core.operation.Outcome.Found;
import io.trefoil.core.operation.Outcome.Refused;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.SnapshotRequest;
import io.trefoil.core.operation.Source;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.core.operation.Workspace;
import io.trefoil.redis.program.ProgramInterpreter;
import io.trefoil.runtime.view.ClusterView;
import io.trefoil.runtime.view.KeyView;
import io.trefoil.runtime.view.KeysView;
import io.trefoil.runtime.view.PreviewView;
import io.trefoil.runtime.view.Readiness;
import io.trefoil.runtime.view.RingView;
import io.trefoil.runtime.view.RoutesView;
import io.trefoil.runtime.view.StatsView;
import io.trefoil.runtime.view.TimelineView;
import io.trefoil.runtime.view.TrafficView;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// A fake node that keeps its data in one map, under a lock. It is linearizable by construction, so
/// that every error a test finds is in the HTTP layer. Outcomes that a healthy map cannot have are
/// set by the test.
@Alternative
@Singleton
public class FakeFacade extends NodeFacade {

  /// The wall clock of every write: Sun, 22 Nov 2026 19:30:00 GMT and a bit.
  public static final long MILLIS = 1795375800_123L;

  /// The id of this node.
  public static final NodeId ID = new NodeId(0xa);

  /// The id of the only peer in the view of the cluster.
  public static final NodeId PEER = new NodeId(0xb);

  private final Map<Key, Record> records = new HashMap<>();
  private final Map<Key, Version> deletions = new HashMap<>();
  private final Queue<Outcome> script = new ArrayDeque<>();
  private final List<Request> requests = new ArrayList<>();
  private final Map<String, CompletableFuture<Void>> held = new ConcurrentHashMap<>();
  private long draws;
  private volatile UnaryOperator<Value> receiver;
  private final Queue<CommandResult> results = new ArrayDeque<>();
  private final List<String> commands = new ArrayList<>();
  private RingView ring = RingView.NONE;
  private Optional<PreviewView> preview = Optional.empty();
  private boolean draining;
  private Optional<RestoreState> restoreState = Optional.of(RestoreState.NONE);
  private boolean hanging;
  private CompletableFuture<KeyView> unanswered = new CompletableFuture<>();
  private KeysView keys = KeysView.failed(0, Outcome.Reason.NotReady.NO_MAP);
  private Optional<ClusterView> cluster = Optional.empty();
  private Optional<ReplyFailure> failure = Optional.empty();
  private Optional<KeyView> explained = Optional.empty();
  private Readiness readiness = new Readiness(true, "The node is ready.", Map.of("epoch", 7L));

  @Inject
  FakeFacade(Vertx vertx, NodeStatus status) {
    super(vertx, status);
  }

  /// Resets the node.
  public synchronized void reset() {
    records.clear();
    deletions.clear();
    script.clear();
    requests.clear();
    cluster = Optional.empty();
    failure = Optional.empty();
    results.clear();
    commands.clear();
    ring = RingView.NONE;
    keys = KeysView.failed(0, Outcome.Reason.NotReady.NO_MAP);
    preview = Optional.empty();
    draining = false;
    restoreState = Optional.of(RestoreState.NONE);
    hanging = false;
    timeOut();
    readiness = new Readiness(true, "The node is ready.", Map.of("epoch", 7L));
  }

  /// Lets the next request for a key wait until the result is run.
  public Runnable hold(String key) {
    var release = new CompletableFuture<Void>();
    held.put(key, release);
    return () -> release.complete(null);
  }

  /// Sets the outcome of the next request, whatever it is.
  public synchronized void next(Outcome outcome) {
    script.add(outcome);
  }

  /// Sets the view of the cluster; without one, asking for it fails.
  public synchronized void show(ClusterView view) {
    cluster = Optional.of(view);
  }

  /// Makes views of the cluster and commands fail, as without an answer from the node.
  public synchronized void fail(ReplyFailure reason) {
    failure = Optional.of(reason);
  }

  /// Sets the view of every key.
  public synchronized void show(KeyView view) {
    explained = Optional.of(view);
  }

  /// Makes the node answer no previews and no questions about keys any more. It still counts them
  /// among its [#commands].
  public synchronized void hang() {
    hanging = true;
  }

  /// Ends the questions about keys that hang now, as a real node does after their timeout.
  public synchronized void timeOut() {
    unanswered.completeExceptionally(new ReplyException(ReplyFailure.TIMEOUT));
    unanswered = new CompletableFuture<>();
  }

  /// Sets the keys of every partition.
  public synchronized void show(KeysView view) {
    keys = view;
  }

  /// Sets whether the node is ready.
  public synchronized void show(Readiness now) {
    readiness = now;
  }

  /// Sets whether the cluster is closed; null for a node without a map.
  public synchronized void showRestoreState(RestoreState state) {
    restoreState = Optional.ofNullable(state);
  }

  @Override
  public synchronized Optional<RestoreState> restoreState() {
    return restoreState;
  }

  /// Sets the view of the ring.
  public synchronized void show(RingView view) {
    ring = view;
  }

  /// Sets the preview of every change; null for a change that cannot be previewed.
  public synchronized void show(PreviewView view) {
    preview = Optional.ofNullable(view);
  }

  /// Sets the result of the next command.
  public synchronized void next(CommandResult result) {
    results.add(result);
  }

  /// The commands and previews that the node received, as text, in order.
  public synchronized List<String> commands() {
    return List.copyOf(commands);
  }

  /// Sets whether the process is shutting down.
  public synchronized void drain(boolean now) {
    draining = now;
  }

  /// The requests that the node received, in order.
  public synchronized List<Request> requests() {
    return List.copyOf(requests);
  }

  @Override
  public Uni<Outcome> execute(Request request, Source source) {
    CompletableFuture<Void> release = held.remove(request.operation().key().text());
    if (release == null) {
      return Uni.createFrom().item(() -> answer(request));
    }
    Context context = Vertx.currentContext();
    return Uni.createFrom()
        .completionStage(release)
        .emitOn(work -> context.runOnContext(_ -> work.run()))
        .map(_ -> answer(request));
  }

  @Override
  public Uni<List<Outcome>> executeAll(List<Request> all, Source source) {
    return Uni.createFrom().item(() -> all.stream().map(this::answer).toList());
  }

  @Override
  public void answerBroadcasts(UnaryOperator<Value> answering) {
    receiver = answering;
  }

  @Override
  public Uni<BroadcastResult> broadcast(Value request) {
    return Uni.createFrom().item(() -> new BroadcastResult(List.of(receiver.apply(request)), true));
  }

  @Override
  public String host() {
    return "127.0.0.1";
  }

  @Override
  public Uni<Void> gatherReports() {
    return Uni.createFrom().voidItem();
  }

  @Override
  public synchronized Uni<ClusterView> cluster() {
    return unlessItFails(cluster);
  }

  @Override
  public Uni<StatsView> stats() {
    return unlessItFails(Optional.of(ExampleViews.STATS));
  }

  @Override
  public Uni<TrafficView> traffic() {
    return unlessItFails(Optional.of(ExampleViews.TRAFFIC));
  }

  @Override
  public Uni<TimelineView> timeline(long after) {
    return unlessItFails(Optional.of(ExampleViews.TIMELINE));
  }

  @Override
  public synchronized Uni<KeyView> explain(Key key) {
    if (hanging) {
      commands.add("explain " + key.text());
      return Uni.createFrom().completionStage(unanswered);
    }
    return unlessItFails(explained)
        .map(v -> new KeyView(key, v.ringPosition(), v.partition(), v.epoch(), v.replicas()));
  }

  @Override
  public synchronized Uni<RingView> ring() {
    return unlessItFails(Optional.of(ring));
  }

  @Override
  public synchronized Uni<RoutesView> routes() {
    return unlessItFails(
        Optional.of(
            new RoutesView("1", List.of(new RoutesView.LiveMember("node-a", "")), List.of(0))));
  }

  @Override
  public synchronized Uni<KeysView> keys(
      KeyScope scope, Optional<Key> after, int most, long timeoutMillis, boolean isPartial) {
    return switch (scope) {
      case KeyScope.OfPartition(int partition) -> {
        commands.add("keys of " + partition + after.map(key -> " after " + key.text()).orElse(""));
        yield Uni.createFrom().item(keys);
      }
      case KeyScope.WithPrefix some -> {
        Outcome scripted = script.poll();
        yield Uni.createFrom()
            .item(
                scripted instanceof Outcome.NotDone(var reason)
                    ? KeysView.failed(1, reason)
                    : listed(some, after, most, isPartial));
      }
    };
  }

  /// Every snapshot exists, and is empty.
  @Override
  public synchronized Uni<Outcome> snapshot(SnapshotRequest request) {
    Outcome usual =
        switch (request) {
          case SnapshotRequest.Take _ ->
              new Outcome.SnapshotTaken(new SnapshotId(new NodeId(1), 1), 0);
          case SnapshotRequest.Read _ ->
              new Outcome.SnapshotPage(new TreeMap<>(), Optional.empty());
          case SnapshotRequest.Free _ -> new Outcome.NoSnapshot();
        };
    return Uni.createFrom().item(script.isEmpty() ? usual : script.remove());
  }

  @Override
  public synchronized Uni<Outcome> ingest(IngestRequest request) {
    return Uni.createFrom().item(script.isEmpty() ? new Outcome.PageStored(true) : script.remove());
  }

  /// A watcher is told the beginning and nothing else.
  @Override
  public synchronized Uni<Long> watch(
      WatchedKeys watched,
      Optional<String> position,
      boolean values,
      long timeoutMillis,
      Consumer<WatchEvent> watcher) {
    watcher.accept(
        script.poll() instanceof Outcome.NotDone(var reason)
            ? new WatchEvent.Failed(reason)
            : new WatchEvent.Began(position.isPresent(), "1.a-1-1"));
    watcher.accept(new WatchEvent.CaughtUp("1.a-1-1"));
    return Uni.createFrom().item(1L);
  }

  private static ListedKey listed(KeyScope scope, Key key, Record record) {
    var stored = new StoredRegister(key, Register.accepting(record.version().ballot(), record));
    HeldKey held = HeldKey.summarizing(scope.summarize(stored));
    return new ListedKey(key, Optional.of(held.version()), held.expiresAtMillis(), held.summary());
  }

  /// A partial listing lacks what the shown page lacks.
  private KeysView listed(
      KeyScope.WithPrefix scope, Optional<Key> after, int most, boolean isPartial) {
    List<ListedKey> all =
        new TreeMap<>(records)
            .entrySet().stream()
                .filter(entry -> entry.getValue().value().isPresent())
                .filter(entry -> entry.getKey().text().startsWith(scope.level().prefix()))
                .filter(entry -> after.filter(k -> entry.getKey().compareTo(k) <= 0).isEmpty())
                .map(entry -> listed(scope, entry.getKey(), entry.getValue()))
                .toList();
    List<ListedKey> page = all.subList(0, Math.min(most, all.size()));
    Optional<Key> next =
        page.size() == all.size() ? Optional.empty() : Optional.of(page.getLast().key());
    return new KeysView(
        1, Optional.empty(), page, next, isPartial ? keys.unavailable() : Unavailable.NONE);
  }

  @Override
  public synchronized Uni<Optional<PreviewView>> preview(PreviewView.Change change) {
    commands.add(change.toString());
    return hanging ? Uni.createFrom().nothing() : unlessItFails(Optional.of(preview));
  }

  @Override
  public Uni<CommandResult> decommission(String name, long millis) {
    return command("decommission " + name + " " + millis);
  }

  @Override
  public Uni<CommandResult> recommission(String name, long millis) {
    return command("recommission " + name + " " + millis);
  }

  @Override
  public Uni<CommandResult> setReplication(int replicas, long millis) {
    return command("replication " + replicas + " " + millis);
  }

  @Override
  public Uni<CommandResult> open(long replaces, List<String> descent, long millis) {
    return command(
        ("open " + Long.toHexString(replaces) + " " + String.join(" ", descent)).strip());
  }

  @Override
  public Uni<CommandResult> giveUp(String name, long millis) {
    return command("give-up " + name + " " + millis);
  }

  @Override
  public Uni<CommandResult> checkStop(String name, long millis) {
    return command("check-stop " + name + " " + millis);
  }

  @Override
  public Uni<CommandResult> prepareStop(String name, long millis) {
    return command("prepare-stop " + name + " " + millis);
  }

  @Override
  public Uni<CommandResult> forceCouncil(List<NodeId> givenUp) {
    return command("force " + givenUp);
  }

  private synchronized Uni<CommandResult> command(String words) {
    commands.add(words);
    CommandResult scripted = results.poll();
    return failure()
        .<Uni<CommandResult>>map(Uni.createFrom()::failure)
        .orElseGet(() -> Uni.createFrom().item(scripted == null ? CommandResult.DONE : scripted));
  }

  private <T> Uni<T> unlessItFails(Optional<T> view) {
    return failure()
        .<Uni<T>>map(Uni.createFrom()::failure)
        .orElseGet(() -> Uni.createFrom().item(view::orElseThrow));
  }

  private synchronized Optional<Throwable> failure() {
    return failure.map(ReplyException::new);
  }

  @Override
  public synchronized boolean draining() {
    return draining;
  }

  @Override
  public NodeId id() {
    return ID;
  }

  @Override
  public String name() {
    return "node-a";
  }

  @Override
  public long epoch() {
    return 7;
  }

  @Override
  public synchronized Readiness readiness() {
    return readiness;
  }

  private synchronized Outcome answer(Request request) {
    requests.add(request);
    Outcome scripted = script.poll();
    return scripted != null ? scripted : apply(request);
  }

  private Outcome apply(Request request) {
    Optional<Record> current = Optional.ofNullable(records.get(request.operation().key()));
    return switch (request.operation()) {
      case Operation.Transaction transaction ->
          apply(transaction, new TreeSet<>(transaction.keys()));
      case Get _ -> new Found(current, MILLIS);
      case Operation.Call call when call.condition().holdsFor(current, MILLIS) ->
          store(
              call.key(),
              new ProgramInterpreter()
                  .run(call.program(), current, MILLIS, Long.MAX_VALUE)
                  .update());
      case Operation.Change change when change.condition().holdsFor(current, MILLIS) ->
          store(
              change.key(),
              ((Operation.BuiltIn) change)
                  .apply(current, request.ttlMillis() == 0 ? 0 : MILLIS + request.ttlMillis()));
      case Operation.Change _ -> new Refused(current.map(Record::version));
      case Inspect _, Operation.Check _ ->
          throw new IllegalArgumentException("no client asks for this");
    };
  }

  private Outcome apply(Operation.Transaction transaction, Set<Key> keys) {
    var lock =
        new KeyLock(new TransactionId(MILLIS, ID, draws), draw(), Optional.empty(), List.of());
    Map<Key, Record> locked = new HashMap<>();
    keys.forEach(
        key ->
            locked.put(
                key,
                records
                    .getOrDefault(key, Record.tombstone(deletions.getOrDefault(key, Version.NONE)))
                    .withLock(Optional.of(lock))));
    var workspace = new Workspace(locked, MILLIS, Long.MAX_VALUE);
    ChangeResult result = transaction.run(workspace);
    if (keys.addAll(workspace.missing())) {
      return apply(transaction, keys);
    }
    if (result.isSuccess()) {
      workspace
          .written()
          .keySet()
          .forEach(key -> records.compute(key, (_, _) -> workspace.get(key).orElse(null)));
    }
    return Outcome.of(result, 2);
  }

  private Outcome store(Key key, Operation.Update update) {
    return switch (update) {
      case Operation.Update.Keep(var reply) -> new Outcome.Unchanged(reply);
      case Operation.Update.Impossible(var cause) -> new Outcome.Invalid(cause);
      case Operation.Update.To(var value, long expiresAtMillis, var reply) -> {
        if (value.isEmpty()) {
          records.remove(key);
          deletions.put(key, draw());
          yield new Done(deletions.get(key), 3, reply);
        }
        records.put(key, new Record(draw(), value, expiresAtMillis));
        yield new Done(records.get(key).version(), 2, reply);
      }
    };
  }

  private Version draw() {
    return new Version(new Ballot(7, HybridTimestamp.ofMillis(MILLIS), ID, ++draws));
  }
}
