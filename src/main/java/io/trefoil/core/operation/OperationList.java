package io.trefoil.core.operation;

import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// A transaction of reads, checks and built-in changes. They take effect in their order, and each
/// sees the earlier ones. Its result is [ChangeResult.Transacted].
public final class OperationList implements Operation.Transaction {
  private static final ChangeResult NOTHING = new ChangeResult.Read(Optional.empty());

  private final List<Request> operations;
  private final SortedSet<Key> keys = new TreeSet<>();
  private final SortedSet<Key> readKeys = new TreeSet<>();
  private final boolean mayWrite;
  private final int bytes;

  /// @param operations at least one. Of their options, only the time to live has an effect
  public OperationList(List<Request> operations) {
    this.operations = List.copyOf(operations);
    this.mayWrite = operations.stream().anyMatch(each -> each.operation() instanceof BuiltIn);
    this.bytes = operations.stream().mapToInt(each -> each.operation().valueBytes()).sum();
    for (Request each : operations) {
      Operation operation = each.operation();
      keys.add(operation.key());
      if (operation instanceof Get || operation instanceof Add || operation instanceof Expire) {
        readKeys.add(operation.key());
      }
    }
  }

  /// The operations in their order.
  public List<Request> operations() {
    return operations;
  }

  @Override
  public SortedSet<Key> keys() {
    return keys;
  }

  @Override
  public boolean needsValue(Key key) {
    return readKeys.contains(key);
  }

  @Override
  public boolean mayWrite() {
    return mayWrite;
  }

  @Override
  public int size() {
    return operations.size();
  }

  @Override
  public int bytes() {
    return bytes;
  }

  /// Goes on after a failed operation, so that the client learns of all failures at once.
  @Override
  public ChangeResult run(Workspace workspace) {
    List<ChangeResult> results = new ArrayList<>(operations.size());
    operations.forEach(each -> results.add(run(each, workspace)));
    if (!results.stream().allMatch(ChangeResult::isSuccess)) {
      results.replaceAll(each -> each.isSuccess() ? NOTHING : each);
    }
    return new ChangeResult.Transacted(List.copyOf(results));
  }

  private static ChangeResult run(Request request, Workspace workspace) {
    Optional<Record> current = workspace.get(request.operation().key());
    Optional<Version> version = current.map(Record::version);
    return switch (request.operation()) {
      case Get _ -> new ChangeResult.Read(current);
      case Operation.Check check ->
          check.passes(current)
              ? new ChangeResult.Read(current.map(Record::withoutContent))
              : new ChangeResult.Refused(version);
      case BuiltIn change when !change.condition().holdsFor(version) ->
          new ChangeResult.Refused(version);
      case Delete _ when current.isEmpty() -> NOTHING;
      case BuiltIn change -> {
        long expiresAtMillis =
            request.ttlMillis() == Request.KEEP_TTL
                ? current.map(Record::expiresAtMillis).orElse(0L)
                : request.expiresAtMillis(workspace.wallMillis());
        yield write(change.key(), change.apply(current, expiresAtMillis), workspace);
      }
      case Operation other ->
          throw new IllegalArgumentException("not allowed in a transaction: " + other);
    };
  }

  private static ChangeResult write(Key key, Update update, Workspace workspace) {
    return update.result((value, expiresAtMillis) -> workspace.put(key, value, expiresAtMillis));
  }

  @Override
  public String toString() {
    return "transaction of " + operations.stream().map(Request::operation).toList();
  }
}
