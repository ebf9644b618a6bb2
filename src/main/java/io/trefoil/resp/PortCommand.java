package io.trefoil.resp;

import io.smallrye.mutiny.Uni;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandGroup;
import io.trefoil.redis.Reply;
import java.util.List;
import java.util.function.BiFunction;

/// A command as clients send it. Its function gets all words, beginning with the name. It may
/// throw, or fail with, a `CommandException` or a `ProblemException`.
///
/// @param name in capitals
/// @param arity the number of words; if negative, at least so many
public record PortCommand(String name, int arity, CommandGroup group, Body body) {

  /// How a command is carried out.
  public sealed interface Body {}

  /// As a command of a program, which can share a write with others. The plan may be made before
  /// earlier commands have ended.
  public record Planned(BiFunction<Session, List<Bytes>, Uni<CommandPlan>> function)
      implements Body {}

  /// Alone: after all earlier commands of its connection, and before all later ones.
  public record Alone(BiFunction<Session, List<Bytes>, Uni<Reply>> function, InMulti inMulti)
      implements Body {}

  /// What a command that runs alone does after MULTI.
  public enum InMulti {

    /// It is queued, and runs after the transaction's write.
    NO_KEYS,
    /// It runs at once.
    NOT_QUEUED,
    /// It aborts the transaction.
    REFUSED
  }

  /// A command that runs [Alone], and may use any keys. It cannot be atomic, so it is refused after
  /// MULTI.
  public static PortCommand of(
      String name,
      int arity,
      CommandGroup group,
      BiFunction<Session, List<Bytes>, Uni<Reply>> function) {
    return new PortCommand(name, arity, group, new Alone(function, InMulti.REFUSED));
  }

  /// A command that this node answers at once, without any key.
  public static PortCommand local(
      String name,
      int arity,
      CommandGroup group,
      BiFunction<Session, List<Bytes>, Reply> function) {
    return of(
            name,
            arity,
            group,
            (session, words) -> Uni.createFrom().item(function.apply(session, words)))
        .withoutKeys();
  }

  /// A command that is [Planned].
  public static PortCommand planned(
      String name,
      int arity,
      CommandGroup group,
      BiFunction<Session, List<Bytes>, Uni<CommandPlan>> function) {
    return new PortCommand(name, arity, group, new Planned(function));
  }

  /// The same command, which uses no keys of clients.
  public PortCommand withoutKeys() {
    return inMulti(InMulti.NO_KEYS);
  }

  /// The same command with another rule. It must be one that runs [Alone].
  public PortCommand inMulti(InMulti rule) {
    return new PortCommand(name, arity, group, new Alone(((Alone) body).function, rule));
  }

  /// Whether it runs alone, with this rule.
  public boolean is(InMulti rule) {
    return body instanceof Alone alone && alone.inMulti == rule;
  }

  /// Whether it takes so many words.
  public boolean accepts(int words) {
    return arity < 0 ? words >= -arity : words == arity;
  }
}
