package io.trefoil.runtime.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.model.Address;
import io.trefoil.runtime.settings.SeedResolver.Resolved;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedResolverTest {

  /// Prints a seed's addresses before its name exists, when it does, and after it has moved. The
  /// cache is set once for a process, so this needs one of its own.
  static final class MovingSeed {

    public static void main(String... arguments) throws IOException {
      SeedResolver.disableJavaCache();
      SeedResolver resolver = new SeedResolver(List.of(new Address("seed", 1)), false);
      for (String hosts : List.of("", "10.0.0.1 seed", "10.0.0.2 seed")) {
        Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), hosts);
        System.out.print(resolver.resolve().addresses());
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
        new SeedResolver(seeds, false).resolve());
  }

  @Test
  void unknownNamesAreToldAndTheOthersStillResolved() {
    List<Address> seeds =
        List.of(new Address("no-such-host.invalid", 1), new Address("127.0.0.1", 2));

    assertEquals(
        new Resolved(List.of(new Address("127.0.0.1", 2)), List.of("no-such-host.invalid")),
        new SeedResolver(seeds, false).resolve());
  }
}
