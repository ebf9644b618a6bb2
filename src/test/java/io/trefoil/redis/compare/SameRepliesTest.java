package io.trefoil.redis.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.program.Program;
import io.trefoil.simulation.Seeds;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The commands on keys, compared with a real server. `SameRepliesIT` does the same over the port.
class SameRepliesTest {
  @Tag("external")
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void randomCommandsGiveTheSameRepliesAsARealServer(int protocol) throws IOException {
    try (var valkey = new ValkeyServer();
        var comparison = new ReplyComparison(valkey, protocol, new ProgramResponder(protocol))) {
      for (long seed : Seeds.some(1).toArray()) {
        comparison.run(new RandomCommands(2 * seed + protocol, false), 30_000);
      }
    }
  }

  @Test
  void everyCommandOfTheTableIsGenerated() throws IOException {
    var missing = new TreeSet<>(Program.COMMANDS.all().stream().map(CommandSpec::name).toList());
    Stream.generate(new RandomCommands(0, false)::round)
        .limit(400)
        .flatMap(List::stream)
        .forEach(words -> missing.remove(words.getFirst()));
    assertEquals(Set.of(), missing, "these need a line in redis/commands.txt");
  }
}
