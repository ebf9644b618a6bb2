package io.trefoil.resp.keyspace;

import io.trefoil.DerivedText;
import io.trefoil.redis.CommandGroup;
import io.trefoil.resp.PortCommand;
import io.trefoil.resp.server.PortCommands;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// The guide's table is made from the port's. `-Dtrefoil.settings=rewrite` writes it again.
class RedisGuideTest {

  @Test
  void theGuideNamesExactlyTheCommandsOfThePort() throws IOException {
    List<PortCommand> all = new PortCommands().all();
    var table = new StringBuilder("| group | commands |\n| --- | --- |\n");
    for (CommandGroup group : CommandGroup.values()) {
      List<String> names =
          all.stream()
              .filter(each -> each.group() == group)
              .map(PortCommand::name)
              .sorted()
              .toList();
      String label = group.name().toLowerCase(Locale.ROOT).replace('_', ' ');
      table.append("| " + label + " | " + String.join(" ", names) + " |\n");
    }
    DerivedText.assertPart(
        "docs/guides/redis.md", "(\\| group \\| commands .*\n(?:\\|.*\n)+)", table.toString());
  }
}
