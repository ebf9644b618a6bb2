package io.trefoil.runtime.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.trefoil.WaitLimit;
import io.trefoil.core.model.Address;
import io.trefoil.runtime.settings.SeedResolver.Resolved;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedResolverTest {

  private static final Address OWN = new Address("10.0.0.1", 1);

  /// Prints a seed's addresses before its name exists, when it does, and after it has moved. The
  /// cache is set once for a process, so this needs one of its own.
  static final class MovingSeed {

    public static void main(String... arguments) throws IOException {
      SeedResolver.disableJavaCache();
      SeedResolver resolver = resolver(List.of(new Address("seed", 1)));
      for (String hosts : List.of("", "10.0.0.1 seed", "10.0.0.2 seed")) {
        Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), hosts);
        System.out.print(resolver.resolve(true).addresses());
      }
    }
  }

  @Test
  void aNameThatAppearsOrMovesIsSeenByTheNextLookup(@TempDir Path folder) throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djdk.net.hosts.file=" + folder.resolve("hosts"),
                "-cp",
                System.getProperty("java.class.path"),
                MovingSeed.class.getName())
            .start();

    assertEquals(List.of("[][10.0.0.1:1][10.0.0.2:1]"), process.inputReader().lines().toList());
  }

  @Test
  void namesBecomeLiteralAddressesEachOnce() {
    List<Address> seeds =
        List.of(
            new Address("localhost", 7400),
            new Address("127.0.0.1", 7400),
            new Address("127.0.0.1", 7410));

    assertEquals(
        new Resolved(
            List.of(new Address("127.0.0.1", 7400), new Address("127.0.0.1", 7410)), List.of()),
        resolver(seeds).resolve(true));
  }

  @Test
  void unknownNamesAreToldAndTheOthersStillResolved() {
    List<Address> seeds =
        List.of(new Address("no-such-host.invalid", 1), new Address("127.0.0.1", 2));

    assertEquals(
        new Resolved(List.of(new Address("127.0.0.1", 2)), List.of("no-such-host.invalid")),
        resolver(seeds).resolve(true));
  }

  @Test
  void aSearchingNodeBelievesTheNodesRatherThanTheNameServers() throws IOException {
    List<String> answers = List.of("b 10.0.0.2", "<html>a proxy</html>", "other 10.0.0.9");
    var turn = new AtomicInteger();
    var balancer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    balancer.createContext(
        SeedDiscovery.PATH,
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            String answer = answers.get(turn.getAndIncrement() % answers.size());
            exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
          }
        });
    balancer.start();
    var resolver =
        new SeedResolver(
            List.of(new Address("a.invalid", 1), new Address("b.invalid", 1)),
            "a",
            OWN,
            Optional.of(new Address("127.0.0.1", balancer.getAddress().getPort())));
    try {
      var both = new Resolved(List.of(OWN, new Address("10.0.0.2", 1)), List.of());
      Awaitility.await()
          .atMost(WaitLimit.MAX_WAIT)
          .until(() -> resolver.resolve(true).equals(both));
      assertEquals(List.of(), resolver.resolve(false).addresses());
    } finally {
      balancer.stop(0);
    }
    assertEquals(new Resolved(List.of(OWN), List.of("b.invalid")), resolver.resolve(true));
  }

  private static SeedResolver resolver(List<Address> seeds) {
    return new SeedResolver(seeds, "a", OWN, Optional.empty());
  }
}
