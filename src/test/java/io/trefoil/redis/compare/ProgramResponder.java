package io.trefoil.redis.compare;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.Keyspace;
import io.trefoil.redis.Reply;
import io.trefoil.redis.program.MemoryKeys;
import io.trefoil.redis.program.Program;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Keys without a node. Each command and each transaction is a [Program] on their stored bytes.
final class ProgramResponder implements Responder {
  private final int protocol;
  private final MemoryKeys keys = new MemoryKeys();
  private long seed;

  ProgramResponder(int protocol) {
    this.protocol = protocol;
  }

  @Override
  public List<WireReply> run(List<List<String>> commands) throws IOException {
    List<WireReply> replies = new ArrayList<>();
    while (replies.size() < commands.size()) {
      var rest = commands.subList(replies.size(), commands.size());
      if (rest.getFirst().equals(List.of("MULTI"))) {
        var queued = rest.subList(1, rest.indexOf(List.of("EXEC")));
        replies.add(new WireReply('+', "OK", List.of()));
        queued.forEach(_ -> replies.add(new WireReply('+', "QUEUED", List.of())));
        replies.add(new WireReply('*', "" + queued.size(), together(queued)));
      } else {
        replies.addAll(together(rest.subList(0, 1)));
      }
    }
    return replies;
  }

  private List<WireReply> together(List<List<String>> commands) throws IOException {
    var words = commands.stream().map(ProgramResponder::toBytes).toList();
    var program = new Program(words, new Keyspace.Context(0, protocol, seed++, 1 << 20, List.of()));
    var result = keys.run(program, System.currentTimeMillis());
    List<WireReply> replies = new ArrayList<>();
    for (Reply.Encoded reply : MemoryKeys.replies(result)) {
      replies.add(WireReply.read(new ByteArrayInputStream(reply.bytes().array())));
    }
    return replies;
  }

  private static List<Bytes> toBytes(List<String> words) {
    return words.stream().map(word -> Bytes.of(word.getBytes(ISO_8859_1))).toList();
  }
}
