package io.trefoil.redis.script;

import io.trefoil.lua.Sandbox;
import io.trefoil.lua.ScriptStopped;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.WorkBudget;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.codec.digest.DigestUtils;

/// The text of a script.
///
/// @param body as the client sent it
/// @param mayWrite false if its first line has the flag `no-writes`
public record LuaScript(Bytes body, boolean mayWrite) {

  private static final String NO_WRITES = "no-writes";

  /// The flags that Redis knows. Only `no-writes` has an effect here. The others are accepted and
  /// ignored: they concern states that a Trefoil node does not have.
  private static final List<String> FLAGS =
      List.of(NO_WRITES, "allow-oom", "allow-stale", "no-cluster", "allow-cross-slot-keys");

  /// Reads a first line such as `#!lua flags=no-writes`, if there is one.
  ///
  /// @throws CommandException if that line is wrong, or the script is too long
  public static LuaScript of(Bytes body) {
    if (body.length() > Sandbox.MAX_SOURCE_BYTES) {
      throw new CommandException(
          "ERR A script has at most " + Sandbox.MAX_SOURCE_BYTES + " bytes.");
    }
    String text = LuaReplies.string(body);
    return new LuaScript(body, !text.startsWith("#!") || !flags(text).contains(NO_WRITES));
  }

  private static List<String> flags(String text) {
    if (!text.contains("\n")) {
      throw new CommandException("ERR Invalid script shebang");
    }
    List<String> words = List.of(text.substring(0, text.indexOf('\n')).split("\\s+"));
    if (!words.getFirst().equals("#!lua")) {
      throw new CommandException("ERR Unexpected engine in script shebang: " + words.getFirst());
    }
    List<String> flags = new ArrayList<>();
    for (String option : words.subList(1, words.size())) {
      if (!option.startsWith("flags=")) {
        throw new CommandException("ERR Unknown lua shebang option: " + option);
      }
      flags.addAll(List.of(option.substring("flags=".length()).split(",")));
    }
    for (String flag : flags) {
      if (!flag.isEmpty() && !FLAGS.contains(flag)) {
        throw new CommandException("ERR Unexpected flag in script shebang: " + flag);
      }
    }
    return flags;
  }

  /// The script's name for EVALSHA: its SHA-1 hash, as 40 lowercase hexadecimal digits.
  public String sha() {
    return DigestUtils.sha1Hex(body.array());
  }

  /// Compiles the script without running it. This can take milliseconds.
  ///
  /// @throws CommandException if it cannot be compiled
  public void requireWellFormed() {
    try {
      if (Sandbox.compile(source(), new WorkBudget(WorkBudget.MAX_WORK).forScript())
          instanceof Sandbox.Malformed wrong) {
        throw refusal(wrong);
      }
    } catch (ScriptStopped stopped) {
      throw new CommandException(stopped.getMessage());
    }
  }

  static CommandException refusal(Sandbox.Malformed wrong) {
    return new CommandException(
        "ERR Error compiling script (new function): " + LuaReplies.line(wrong.message()));
  }

  /// The text for Lua. A `#!` line is left empty, so that errors have the right line numbers.
  String source() {
    String text = LuaReplies.string(body);
    return text.startsWith("#!") ? text.substring(text.indexOf('\n')) : text;
  }
}
