package io.trefoil.redis.compare;

import java.io.IOException;
import java.util.List;

/// What answers Redis commands. A word has a character for each byte.
public interface Responder {
  /// One reply for each command.
  List<WireReply> run(List<List<String>> commands) throws IOException;
}
