package io.trefoil.redis.script;

import io.trefoil.lua.LuaError;
import io.trefoil.lua.LuaFunctions;
import io.trefoil.lua.LuaTable;
import io.trefoil.lua.Sandbox;
import io.trefoil.lua.ScriptStopped;
import io.trefoil.lua.StepMeter;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandGroup;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.Keyspace;
import io.trefoil.redis.Numbers;
import io.trefoil.redis.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;

/// One execution of a script. It implements the functions of the Lua table `redis`.
///
/// As in Redis, a Lua error does not undo what the script wrote before. But if the script is
/// stopped, because it exceeded a limit or used a forbidden channel, all its writes and messages
/// are undone.
final class ScriptRun implements Sandbox.Host {

  private static final long STEPS_PER_NUMBER = 20;
  private static final long STEPS_PER_COMMAND = 100;

  private final Keyspace keyspace;
  private final List<Bytes> keys;
  private final boolean mayWrite;
  private final Runnable undo;
  private final StepMeter meter;
  private final LuaFunctions functions;
  private LuaReplies replies = new LuaReplies(false);

  ScriptRun(Keyspace keyspace, List<Bytes> keys, boolean mayWrite) {
    this.keyspace = keyspace;
    this.keys = keys;
    this.mayWrite = mayWrite;
    this.undo = keyspace.checkpoint();
    this.meter = keyspace.budget().forScript();
    this.functions = new LuaFunctions(meter, keyspace.random());
  }

  Reply run(LuaScript script, List<Bytes> arguments) {
    Map<String, LuaTable> globals = new LinkedHashMap<>();
    globals.put("KEYS", LuaTable.of(keys.stream().map(LuaReplies::string).toList()));
    globals.put("ARGV", LuaTable.of(arguments.stream().map(LuaReplies::string).toList()));
    try {
      return switch (Sandbox.run(script.source(), new LuaTable(List.of(), globals), this, meter)) {
        case Sandbox.Returned(Object value) -> replies.toReply(value);
        case Sandbox.Raised(String message, String line) ->
            new Reply.Failure(
                "%s script: %s, on @user_script:%s."
                    .formatted(LuaReplies.line(message), script.sha(), line));
        case Sandbox.Malformed wrong -> LuaScript.refusal(wrong).reply();
      };
    } catch (ScriptStopped stopped) {
      undo.run();
      return new Reply.Failure(stopped.getMessage() + " Nothing was written.");
    }
  }

  @Override
  public Object call(String function, List<Object> arguments) {
    return switch (function) {
      case "call", "pcall" -> {
        meter.charge(STEPS_PER_COMMAND);
        Reply reply = command(arguments);
        if (reply instanceof Reply.Failure && function.equals("call")) {
          throw new LuaError(replies.toLua(reply));
        }
        yield replies.toLua(reply);
      }
      case "error_reply", "status_reply" -> {
        if (arguments.size() != 1 || !(arguments.getFirst() instanceof String text)) {
          yield error("wrong number or type of arguments");
        }
        yield function.equals("status_reply") ? LuaTable.of("ok", text) : errorReply(text);
      }
      case "setresp" -> {
        if (!arguments.equals(List.of(2.0)) && !arguments.equals(List.of(3.0))) {
          throw new LuaError(error("RESP version must be 2 or 3."));
        }
        replies = new LuaReplies(arguments.contains(3.0));
        yield null;
      }
      case "sha1hex" ->
          DigestUtils.sha1Hex(LuaReplies.bytes((String) arguments.getFirst()).array());
      default -> functions.call(function, arguments);
    };
  }

  /// `redis.error_reply`. As in Redis, the first of several words is taken as the error code, and a
  /// single word gets the code `ERR`.
  private static LuaTable errorReply(String text) {
    String plain = text.startsWith("-") ? text.substring(1) : text;
    return plain.contains(" ") ? LuaTable.of("err", plain) : error(plain);
  }

  private static LuaTable error(String text) {
    return LuaTable.of("err", "ERR " + text);
  }

  private Reply command(List<Object> arguments) {
    try {
      if (arguments.isEmpty()) {
        throw new CommandException("ERR Please specify at least one argument for this call");
      }
      List<Bytes> words = arguments.stream().map(this::word).toList();
      return switch (words.getFirst().upper()) {
        case "TIME" -> {
          requireArity(words.size() == 1);
          long now = keyspace.nowMillis();
          yield Reply.bulks(List.of(Bytes.of(now / 1000), Bytes.of(now % 1000 * 1000)));
        }
        case "PING" -> {
          requireArity(words.size() <= 2);
          yield words.size() == 1 ? new Reply.Status("PONG") : Reply.of(words.getLast());
        }
        case "ECHO" -> {
          requireArity(words.size() == 2);
          yield Reply.of(words.getLast());
        }
        case "PUBLISH", "SPUBLISH" -> publish(words);
        default -> onKeys(words);
      };
    } catch (CommandException refused) {
      return refused.reply();
    }
  }

  private Bytes word(Object argument) {
    return switch (argument) {
      case String text -> LuaReplies.bytes(text);
      case Double number -> {
        meter.charge(STEPS_PER_NUMBER);
        yield Bytes.of(Numbers.format(number));
      }
      case null, default ->
          throw new CommandException("ERR Command arguments must be strings or integers");
    };
  }

  /// The message is sent only after the commit, so the number of its receivers is not known yet.
  private Reply publish(List<Bytes> words) {
    requireArity(words.size() == 3);
    if (!mayWrite) {
      throw new CommandException("ERR Write commands are not allowed from read-only scripts.");
    }
    if (!keyspace.publish(words)) {
      throw new ScriptStopped(
          "NOPERM The client may not publish on the channel '%.128s'."
              .formatted(LuaReplies.line(LuaReplies.string(words.get(1)))));
    }
    return Reply.of(0);
  }

  private Reply onKeys(List<Bytes> words) {
    CommandSpec command = offered(words.getFirst());
    requireArity(command.accepts(words.size()));
    if (command.writes() && !mayWrite) {
      throw new CommandException("ERR Write commands are not allowed from read-only scripts.");
    }
    return command.run(keyspace, words);
  }

  /// Finds a command that scripts may call. A missing one stops the script and undoes its writes.
  /// Redis may well have that command, so the author does not expect an error at this point, and an
  /// ordinary error would leave the script half done.
  private CommandSpec offered(Bytes name) {
    return keyspace
        .commands()
        .find(name)
        .filter(command -> command.group() != CommandGroup.SCRIPT)
        .orElseThrow(
            () ->
                new ScriptStopped(
                    "ERR Unknown command called from script: '%.40s' is not offered in scripts."
                        .formatted(name.text())));
  }

  private static void requireArity(boolean isRight) {
    if (!isRight) {
      throw new CommandException("ERR Wrong number of args calling command from script");
    }
  }
}
