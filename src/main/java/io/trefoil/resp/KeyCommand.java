package io.trefoil.resp;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.program.Program;
import java.util.List;

/// A command of [Program#COMMANDS] on one key.
///
/// @param key as the client named it
/// @param words the name, then all arguments
public record KeyCommand(Bytes key, List<Bytes> words) {

  CommandSpec spec() {
    return Program.COMMANDS.find(words.getFirst()).orElseThrow();
  }
}
