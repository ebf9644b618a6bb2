package io.trefoil.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.trefoil.client.StandIn.Reply;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.Tls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The client with the names, libraries and threads of an application. Some cases need a JVM of
 * their own.
 */
@NullUnmarked
class ApplicationsTest extends StandIns {
  private static final String PASSWORD = "secret";

  @TempDir Path folder;

  /** Prints the key k, or the error. The arguments are the endpoint, and optionally a CA file. */
  public static final class Application {
    private Application() {}

    public static void main(String[] arguments) {
      TrefoilBuilder builder =
          Trefoil.builder()
              .endpoints(arguments[0])
              .timeout(Duration.ofMinutes(1))
              .retryTimeout(Duration.ZERO);
      if (arguments.length > 1) {
        builder.caFile(Path.of(arguments[1]));
      }
      try (Trefoil store = builder.build()) {
        System.out.print(store.get("k").orElseThrow().text());
      } catch (TrefoilException e) {
        System.out.print(e.getMessage());
      }
    }
  }

  @Test
  void everyAddressOfANameIsANode() throws Exception {
    assertEquals(
        "found",
        run(jar -> true, node(Reply.done("found")).toString().replace("127.0.0.1", "store.test")));
  }

  /** The certificate also names the address, which must not make up for a wrong name. */
  @Test
  void theCertificateAtAnyAddressMustHaveTheName() throws Exception {
    HttpsServer server = httpsServer("dns:store.test,ip:127.0.0.1");
    try {
      int port = server.getAddress().getPort();
      assertEquals("found", run(jar -> true, "store.test:" + port, "ca.crt"));
      String error = run(jar -> true, "other.test:" + port, "ca.crt");
      assertTrue(
          error.contains("no TLS connection") && error.contains("matching other.test"), error);
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aWrongCaFileIsNamed() throws IOException {
    for (Path file :
        List.of(folder.resolve("absent"), Files.writeString(folder.resolve("text"), "text"))) {
      assertTrue(
          assertThrows(IllegalArgumentException.class, () -> Trefoil.builder().caFile(file))
              .getMessage()
              .startsWith(file.toString()));
    }
  }

  @Test
  void aMissingLibraryIsNotBlamedOnTheNode() throws Exception {
    String error =
        run(
            jar -> !jar.contains("jackson-annotations"),
            node(Reply.problem(404, "not-found", "refused")).toString());
    assertTrue(
        error.startsWith("the client has failed, not the node: java.lang.NoClassDefFoundError"),
        error);
  }

  @Test
  void virtualThreadsDoNotBecomePlatformThreads() {
    int callers = 200;
    StandIn frozen = node(Reply.NEVER);
    Trefoil store = client(frozen);
    long before = platformThreads();
    var virtual = Executors.newVirtualThreadPerTaskExecutor();
    for (int i = 0; i < callers; i++) {
      virtual.submit(() -> store.get("k"));
    }
    StandIn.await(() -> frozen.seen.size() >= callers);
    assertTrue(platformThreads() - before <= 10 + Runtime.getRuntime().availableProcessors());
  }

  @Test
  void idleWatchesHoldNoPlatformThreads() {
    Trefoil store = client(node(Reply.begun("event: begin\ndata: {}\n\n")));
    long before = platformThreads();

    for (int i = 0; i < 30; i++) {
      store.watch("k", change -> {});
    }

    assertTrue(platformThreads() - before <= 10 + Runtime.getRuntime().availableProcessors());
  }

  private static long platformThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().matches("trefoil-client|HttpClient.*"))
        .count();
  }

  private HttpsServer httpsServer(String names) throws Exception {
    String store = " -keystore keys.p12 -storepass " + PASSWORD;
    tool(
        "keytool",
        List.of(("-genkeypair -keyalg EC -dname CN=node -ext san=" + names + store).split(" ")));
    tool("keytool", List.of(("-exportcert -rfc -file ca.crt" + store).split(" ")));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(
        KeyStore.getInstance(folder.resolve("keys.p12").toFile(), PASSWORD.toCharArray()),
        PASSWORD.toCharArray());
    HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(Tls.context(keys.getKeyManagers(), null)));
    server.createContext(
        "/",
        exchange -> {
          try {
            Reply.done("found").with(Answer.COORDINATOR, "a").to(exchange);
          } catch (InterruptedException e) {
            exchange.close();
          }
        });
    server.start();
    return server;
  }

  /**
   * Runs the {@link Application}. Its names have two addresses, and nothing listens at the first.
   */
  private String run(Predicate<String> hasJar, String... arguments) throws Exception {
    Files.writeString(
        folder.resolve("hosts"),
        "127.0.0.2 store.test other.test\n127.0.0.1 store.test other.test\n");
    String classPath =
        Stream.of("java.class.path", "jdk.module.path")
            .flatMap(name -> Stream.of(System.getProperty(name, "").split(":")))
            .filter(hasJar)
            .collect(Collectors.joining(":"));
    List<String> words =
        new ArrayList<>(
            List.of("-Djdk.net.hosts.file=hosts", "-cp", classPath, Application.class.getName()));
    words.addAll(List.of(arguments));
    return tool("java", words);
  }

  private String tool(String name, List<String> arguments) throws Exception {
    var builder =
        new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", name).toString());
    builder.command().addAll(arguments);
    Path errors = folder.resolve("errors");
    Process process = builder.directory(folder.toFile()).redirectError(errors.toFile()).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output + Files.readString(errors));
    return output;
  }
}
