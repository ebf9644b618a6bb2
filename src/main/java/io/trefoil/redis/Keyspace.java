package io.trefoil.redis;

import io.trefoil.core.model.Record;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;

/// The keys and channels that the commands of one program use, while they run.
public final class Keyspace {
  /// What a program needs to know of its client and its node.
  ///
  /// @param database the selected database
  /// @param protocol 2 or 3: the version of RESP for the replies
  /// @param seed the seed of all random choices, so that running the program again repeats them
  /// @param maxValueBytes the maximum size of a value, in bytes
  /// @param channels scripts may publish on the channels that begin with one of these prefixes
  public record Context(
      int database, int protocol, long seed, int maxValueBytes, List<Bytes> channels) {}

  private static final long WORK_PER_KEY = 1_000;

  private final Context context;
  private final CommandTable commands;
  private final Function<KeyName, Optional<Record>> records;
  private final long nowMillis;
  private final WorkBudget budget;
  private final SplittableRandom random;
  private final Map<KeyName, Slot> slots = new LinkedHashMap<>(2);
  private final List<List<Bytes>> published = new ArrayList<>(0);

  /// @param records gives a key's record when the key is first used; empty if it has no value
  /// @param nowMillis the cluster's time, in milliseconds since 1970
  public Keyspace(
      Context context,
      CommandTable commands,
      Function<KeyName, Optional<Record>> records,
      long nowMillis,
      WorkBudget budget) {
    this.context = context;
    this.commands = commands;
    this.records = records;
    this.nowMillis = nowMillis;
    this.budget = budget;
    this.random = new SplittableRandom(context.seed());
  }

  /// A key of the selected database.
  public Slot slot(Bytes name) {
    return slot(new KeyName(context.database(), name));
  }

  /// A key of any database. The same name always gives the same slot.
  public Slot slot(KeyName name) {
    return slots.computeIfAbsent(
        name,
        _ -> {
          budget.add(WORK_PER_KEY);
          return new Slot(this, records.apply(name));
        });
  }

  /// What stays the same while the commands run.
  public Context context() {
    return context;
  }

  /// The commands that a script can call.
  public CommandTable commands() {
    return commands;
  }

  /// Milliseconds since 1970. Time stands still while commands run.
  public long nowMillis() {
    return nowMillis;
  }

  /// The same numbers whenever these commands run again.
  public SplittableRandom random() {
    return random;
  }

  /// Pays for the work of all commands.
  public WorkBudget budget() {
    return budget;
  }

  /// Notes a PUBLISH or SPUBLISH, and returns false instead if the client may not use its channel.
  public boolean publish(List<Bytes> words) {
    byte[] channel = words.get(1).array();
    return context.channels().stream()
            .anyMatch(
                prefix ->
                    prefix.length() <= channel.length
                        && Arrays.equals(
                            channel, 0, prefix.length(), prefix.array(), 0, prefix.length()))
        && published.add(words);
  }

  /// Takes what has been published since the last call.
  public List<List<Bytes>> takePublished() {
    List<List<Bytes>> taken = List.copyOf(published);
    published.clear();
    return taken;
  }

  /// The new states of the keys that were written.
  public Map<KeyName, Slot.State> writes() {
    Map<KeyName, Slot.State> writes = states();
    writes.values().removeIf(state -> !state.wasWritten());
    return writes;
  }

  /// The largest of the values that are near the size limit, or were refused for it. One is enough
  /// to alert the operator.
  public List<LargeValue> largeValues() {
    List<LargeValue> large = new ArrayList<>(0);
    slots.forEach(
        (name, slot) -> {
          if (slot.largeBytes() > 0) {
            large.add(new LargeValue(name, slot.largeBytes()));
          }
        });
    large.sort(Comparator.comparingLong(LargeValue::bytes));
    return large.isEmpty() ? large : List.of(large.getLast());
  }

  /// Leaves the decoded collections to later programs.
  public void close() {
    slots.values().forEach(Slot::close);
  }

  /// Returns an action that undoes all later writes and messages.
  public Runnable checkpoint() {
    Map<KeyName, Slot.State> before = states();
    return () -> {
      slots.keySet().retainAll(before.keySet());
      before.forEach((name, state) -> slots.get(name).restore(state));
      published.clear();
    };
  }

  private Map<KeyName, Slot.State> states() {
    Map<KeyName, Slot.State> states = new LinkedHashMap<>(2);
    slots.forEach((name, slot) -> states.put(name, slot.state()));
    return states;
  }
}
