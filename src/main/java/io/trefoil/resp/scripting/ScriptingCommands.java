package io.trefoil.resp.scripting;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandGroup;
import io.trefoil.redis.Reply;
import io.trefoil.redis.script.LuaScript;
import io.trefoil.resp.CommandPlan;
import io.trefoil.resp.PortCommand;
import io.trefoil.resp.Session;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.trefoil.service.problem.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;

/// EVAL, EVALSHA and SCRIPT at the Redis port.
///
/// Scripts are stored and looked up while a command's [CommandPlan] is made, before it runs. Plans
/// are made in the order of the commands, even in a pipeline or a transaction. So an EVALSHA finds
/// the script of a SCRIPT LOAD that was sent just before it.
public final class ScriptingCommands {

  private static final Bytes EVAL = Bytes.of("EVAL");
  private static final Bytes EVAL_RO = Bytes.of("EVAL_RO");

  /// The most hashes of a SCRIPT EXISTS. Each takes a read, and the cluster has fewer scripts.
  private static final int MAX_HASHES = 1_000;

  private final ScriptStore store = new ScriptStore();

  /// The commands. All need the role `scripter`.
  public List<PortCommand> commands() {
    return List.of(
        command("EVAL", -3, (session, words) -> eval(session, words, true)),
        command("EVAL_RO", -3, (session, words) -> eval(session, words, false)),
        command("EVALSHA", -3, (session, words) -> evalSha(session, words, true)),
        command("EVALSHA_RO", -3, (session, words) -> evalSha(session, words, false)),
        command(
            "SCRIPT",
            -2,
            (session, words) -> script(session, words).map(CommandPlan.Answered::new)));
  }

  private static PortCommand command(
      String name, int arity, BiFunction<Session, List<Bytes>, Uni<CommandPlan>> function) {
    return PortCommand.planned(
        name,
        arity,
        CommandGroup.SCRIPT,
        (session, words) -> {
          session.caller().require(Need.of(Role.SCRIPTER));
          return function.apply(session, words);
        });
  }

  /// Stores the script for later EVALSHAs, and runs it. If the script cannot be stored at the
  /// moment, for example for lack of a quorum, it still runs.
  private Uni<CommandPlan> eval(Session session, List<Bytes> words, boolean mayWrite) {
    LuaScript script = LuaScript.of(words.get(1));
    return store
        .find(session, script.sha())
        .call(found -> addIfMissing(session, script, found))
        .onFailure(ProblemException.class)
        .recoverWithNull()
        .map(_ -> plan(script, words, mayWrite));
  }

  private Uni<?> addIfMissing(Session session, LuaScript script, Optional<LuaScript> found) {
    return found.isPresent() ? Uni.createFrom().voidItem() : store.add(session, script);
  }

  private Uni<CommandPlan> evalSha(Session session, List<Bytes> words, boolean mayWrite) {
    return store
        .find(session, sha(words.get(1)))
        .map(
            found ->
                found.orElseThrow(
                    () -> new CommandException("NOSCRIPT No matching script. Please use EVAL.")))
        .map(script -> plan(script, words, mayWrite));
  }

  private static CommandPlan plan(LuaScript script, List<Bytes> asked, boolean mayWrite) {
    List<Bytes> words = new ArrayList<>(asked);
    words.set(0, mayWrite && script.mayWrite() ? EVAL : EVAL_RO);
    words.set(1, script.body());
    return new CommandPlan.Run(words);
  }

  private Uni<Reply> script(Session session, List<Bytes> words) {
    List<Bytes> rest = words.subList(2, words.size());
    return switch (words.get(1).upper()) {
      case "LOAD" -> load(session, rest);
      case "EXISTS" -> exists(session, rest);
      case "FLUSH" -> flush(session, rest);
      case "KILL" -> throw new CommandException("NOTBUSY No scripts in execution right now.");
      default ->
          throw new CommandException(
              "ERR unknown subcommand '%.40s'. Only SCRIPT LOAD, EXISTS and FLUSH are offered."
                  .formatted(words.get(1).text()));
    };
  }

  private Uni<Reply> load(Session session, List<Bytes> arguments) {
    if (arguments.size() != 1) {
      throw CommandException.arity("script|load");
    }
    LuaScript script = LuaScript.of(arguments.getFirst());
    return store
        .read(session, script.sha())
        .call(found -> addIfMissing(session, script, found))
        .replaceWith(Reply.of(script.sha()));
  }

  private Uni<Reply> exists(Session session, List<Bytes> hashes) {
    if (hashes.isEmpty()) {
      throw CommandException.arity("script|exists");
    }
    if (hashes.size() > MAX_HASHES) {
      throw CommandException.tooMany("SCRIPT EXISTS", MAX_HASHES, "hashes");
    }
    return Multi.createFrom()
        .iterable(hashes)
        .onItem()
        .transformToUniAndConcatenate(hash -> store.read(session, sha(hash)))
        .map(found -> Reply.of(found.isPresent()))
        .collect()
        .asList()
        .map(Reply.Array::new);
  }

  /// SCRIPT FLUSH removes the scripts of all clients, so it needs the right to write every key.
  private Uni<Reply> flush(Session session, List<Bytes> options) {
    if (options.size() > 1
        || !options.stream().allMatch(each -> each.is("SYNC") || each.is("ASYNC"))) {
      throw new CommandException("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
    }
    session.caller().require(Need.of(Role.WRITER, ""));
    return session.inParts(store.flush(session)).replaceWith(Reply.OK);
  }

  private static String sha(Bytes word) {
    return word.text().toLowerCase(Locale.ROOT);
  }
}
