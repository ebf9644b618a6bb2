package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A proposer whose clock was ahead has left a version in the future.
class FutureVersionsTest extends RegisterScript {

  /// By that, watchers learn that it has expired.
  @Test
  void anExpiredValueThatMustStayIsAcceptedAgainOnce() {
    long now = network.now().wallMillis();
    Ballot ahead = write(put("a"), 0, 1, 2).ballot().next(now + 3_600_000);
    var record = new Record(new Version(ahead), Optional.of(Value.of(new byte[1])), now + 5_000);
    IntStream.range(0, 3)
        .forEach(voter -> network.site(voter).install(KEY, Register.accepting(ahead, record)));
    network.run(20_000);
    Ballot again = network.site(0).register(KEY).accepted();
    assertTrue(again.above(ahead));
    network.run(20_000);
    assertEquals(again, network.site(0).register(KEY).accepted());
  }
}
