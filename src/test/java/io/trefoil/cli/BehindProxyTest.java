package io.trefoil.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.trefoil.WaitLimit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The command line behind a proxy that wants credentials and serves nodes under a path.
class BehindProxyTest {

  private static final String SECRET = "Basic b3BzOnBhc3N3b3Jk";

  private final TestConsole captured = new TestConsole();
  private final CompletableFuture<String> seen = new CompletableFuture<>();
  private final CompletableFuture<String> seenHost = new CompletableFuture<>();
  private HttpServer proxy;

  @TempDir private Path folder;

  @BeforeEach
  void start() throws IOException {
    proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext(
        "/",
        exchange -> {
          var headers = exchange.getRequestHeaders();
          seenHost.complete(headers.getFirst("Host"));
          // The client first asks for the cluster's id.
          if (!exchange.getRequestMethod().equals("OPTIONS")) {
            seen.complete(
                exchange.getRequestURI()
                    + " "
                    + headers.getFirst("Authorization")
                    + " "
                    + headers.getFirst("X-Team"));
          }
          exchange.getResponseHeaders().set("Trefoil-Coordinator", "node-1");
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    proxy.start();
  }

  @AfterEach
  void stop() {
    proxy.stop(0);
  }

  @Test
  void credentialsComeFromAFileAndThePathHasAPrefix() throws IOException {
    Path file = folder.resolve("headers");
    Files.writeString(file, "# for the proxy\n\nAuthorization: " + SECRET + "\nX-Team: blue\n");

    assertEquals(0, put(file));

    assertEquals("/store/v1/kv/a " + SECRET + " blue", seen.join());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aTokenFileMayHaveAByteOrderMark(String charset) throws IOException {
    Path file = Files.writeString(folder.resolve("t"), "\uFEFFabc\r\n", Charset.forName(charset));
    String endpoint = "localhost:" + proxy.getAddress().getPort();

    assertEquals(0, captured.run("put", "a", "1", "-e", endpoint, "--token-file=" + file));

    assertEquals("/v1/kv/a Bearer abc null", seen.join());
  }

  /// In a Java of its own, which reads its host names and its rules for headers only once.
  @Test
  @Tag("slow")
  void aNameWithAnUnderscoreReachesTheProxy() throws Exception {
    String host = "my_store:" + proxy.getAddress().getPort();
    Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 my_store\n");
    var java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Djdk.net.hosts.file=" + hosts,
            Main.class.getName());
    java.command().addAll(List.of("put", "a", "1", "-e", host, WaitLimit.OPTION));
    java.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Path out = folder.resolve("out");
    int code = java.redirectErrorStream(true).redirectOutput(out.toFile()).start().waitFor();
    assertEquals(0, code, Files.readString(out));
    assertEquals(host, seenHost.join());
  }

  @Test
  void aWrongLineIsNamedWithoutItsContent() throws IOException {
    Path file = Files.writeString(folder.resolve("headers"), "X-Team: blue\n" + SECRET);

    assertEquals(2, put(file));

    assertTrue(captured.err().contains("line 2 of " + file), captured.err());
    assertFalse(captured.err().contains(SECRET), captured.err());
    assertFalse(seen.isDone());
  }

  @Test
  void aNameWithAnUnderscoreThatHasNoAddressIsTold() {
    String unknown = "http://no_such_host.invalid:8080";
    assertEquals(3, captured.run("get", "a", "-e", unknown));
    assertTrue(captured.err().contains("its host name cannot be resolved"), captured.err());
  }

  private int put(Path headers) {
    String endpoint = "http://localhost:" + proxy.getAddress().getPort() + "/store/";
    return captured.run("put", "a", "1", "-e", endpoint, "--header-file", headers.toString());
  }
}
