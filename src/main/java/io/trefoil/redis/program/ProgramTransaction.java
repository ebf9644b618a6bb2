package io.trefoil.redis.program;

import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Workspace;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.KeyName;
import io.trefoil.redis.Slot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// A [Program] on several keys, as a transaction. It is refused if a watched key has changed.
/// Otherwise its reply is an encoded [ProgramAnswer].
public final class ProgramTransaction implements Operation.Transaction {
  /// These commands work on keys of any size, because they do not look at the old values.
  private static final List<String> BLIND =
      List.of("DEL", "UNLINK", "EXISTS", "TOUCH", "TYPE", "MSET", "MSETNX");

  private final Program program;
  private final Map<Key, WatchedState> watched;
  private final KeyAccess access;
  private final SortedSet<Key> keys;
  private final boolean needsValues;
  private final boolean mayWrite;
  private final boolean isOptional;
  private final int bytes;

  /// @param named the keys that the commands name
  public ProgramTransaction(
      Program program,
      Collection<Key> named,
      Map<Key, WatchedState> watched,
      KeyAccess access,
      boolean isOptional) {
    this.program = program;
    this.isOptional = isOptional;
    this.watched = watched;
    this.access = access;
    this.keys = new TreeSet<>(named);
    keys.addAll(watched.keySet());
    this.needsValues =
        !program.commands().stream()
            .allMatch(
                words ->
                    BLIND.contains(words.getFirst().upper())
                        || words.size() == 3 && words.getFirst().is("SET"));
    this.mayWrite = program.writes();
    this.bytes = program.commands().stream().flatMap(List::stream).mapToInt(Bytes::length).sum();
  }

  /// The commands.
  public Program program() {
    return program;
  }

  /// The way to their keys.
  public KeyAccess access() {
    return access;
  }

  @Override
  public ChangeResult run(Workspace workspace) {
    if (!watched.keySet().stream()
        .allMatch(key -> watched.get(key).equals(WatchedState.of(key, workspace)))) {
      return new ChangeResult.Refused(Optional.empty());
    }
    try {
      return new ChangeResult.Kept(ProgramCodec.encode(runCommands(workspace)));
    } catch (CommandException forbidden) {
      return new ChangeResult.Kept(
          ProgramCodec.encode(new ProgramAnswer.Failed(forbidden.getMessage())));
    }
  }

  /// A forbidden key fails the whole program, so that a script cannot catch the error and end half
  /// done.
  private ProgramAnswer runCommands(Workspace workspace) {
    List<CommandException> refusals = new ArrayList<>(0);
    Program.Result result =
        program.run(
            name -> read(name, workspace, refusals), workspace.wallMillis(), workspace.maxWork());
    workspace.spend(result.work());
    if (!refusals.isEmpty()) {
      throw refusals.getFirst();
    }
    if (workspace.missing().isEmpty()) {
      Map<Key, Slot.State> writes = new LinkedHashMap<>();
      result.writes().forEach((name, state) -> writes.put(access.locate(name, true), state));
      writes.forEach((key, state) -> workspace.put(key, state.value(), state.expiresAtMillis()));
    }
    return result.answer();
  }

  private Optional<Record> read(
      KeyName name, Workspace workspace, List<CommandException> refusals) {
    try {
      return refusals.isEmpty() ? workspace.get(access.locate(name, false)) : Optional.empty();
    } catch (CommandException forbidden) {
      refusals.add(forbidden);
      return Optional.empty();
    }
  }

  @Override
  public SortedSet<Key> keys() {
    return keys;
  }

  @Override
  public boolean needsValue(Key key) {
    return needsValues;
  }

  @Override
  public boolean mayWrite() {
    return mayWrite;
  }

  @Override
  public boolean isOptional() {
    return isOptional;
  }

  @Override
  public int size() {
    return keys.size();
  }

  @Override
  public int bytes() {
    return bytes;
  }
}
