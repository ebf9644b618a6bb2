package io.trefoil.api.proxy;

import io.trefoil.Ports;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/// A proxy that runs with a configuration of the manual.
final class RunningProxy implements AutoCloseable {

  /// A proxy program, and what its configuration needs around the part in the document.
  enum Kind {
    /// Compresses answers as well, which changes their ETags.
    NGINX(
        "nginx",
        "```nginx",
        """
        daemon off;
        pid FOLDER/pid;
        error_log FOLDER/log;
        user root;
        events {}
        http {
          access_log off;
          client_body_temp_path FOLDER/body;
          proxy_temp_path FOLDER/proxy;
          fastcgi_temp_path FOLDER/fastcgi;
          uwsgi_temp_path FOLDER/uwsgi;
          scgi_temp_path FOLDER/scgi;
          gzip on;
          gzip_proxied any;
          gzip_min_length 1;
          DOCUMENTED
        }
        """,
        "-p",
        "FOLDER",
        "-c",
        "CONFIGURATION"),
    HAPROXY("haproxy", "```haproxy", "DOCUMENTED\n", "-db", "-f", "CONFIGURATION"),
    APACHE(
        "apache2",
        "```apache",
        """
        ServerName localhost
        ServerRoot /usr/lib/apache2
        DefaultRuntimeDir FOLDER
        PidFile FOLDER/pid
        ErrorLog FOLDER/log
        User www-data
        Group www-data
        LoadModule mpm_event_module modules/mod_mpm_event.so
        LoadModule authz_core_module modules/mod_authz_core.so
        LoadModule slotmem_shm_module modules/mod_slotmem_shm.so
        LoadModule proxy_module modules/mod_proxy.so
        LoadModule proxy_http_module modules/mod_proxy_http.so
        LoadModule proxy_balancer_module modules/mod_proxy_balancer.so
        LoadModule proxy_hcheck_module modules/mod_proxy_hcheck.so
        LoadModule lbmethod_bybusyness_module modules/mod_lbmethod_bybusyness.so
        Listen 127.0.0.1:PORT
        DOCUMENTED
        """,
        "-D",
        "FOREGROUND",
        "-f",
        "CONFIGURATION");

    final String program;
    private final String fence;
    private final String around;
    private final List<String> arguments;

    Kind(String program, String fence, String around, String... arguments) {
      this.program = program;
      this.fence = fence;
      this.around = around;
      this.arguments = List.of(arguments);
    }

    /// The program; empty if it is not installed.
    Optional<Path> program() {
      return Stream.of("/usr/sbin", "/usr/bin")
          .map(folder -> Path.of(folder, program))
          .filter(Files::isExecutable)
          .findFirst();
    }
  }

  final Kind kind;

  private final int port = Ports.free(1, 1);
  private final Process process;

  /// Starts a proxy with the configuration of proxies.md, and waits until it listens.
  ///
  /// @param node the HTTP port of the node that works; the two other nodes are down
  RunningProxy(Kind kind, int node, Path folder) throws IOException {
    this(
        kind,
        documented(kind, "operations/proxies.md")
            .replace("10.0.0.1:8080", "127.0.0.1:" + node)
            .replace("10.0.0.2:8080", "127.0.0.1:1")
            .replace("10.0.0.3:8080", "127.0.0.1:2"),
        folder);
  }

  /// Starts a proxy, and waits until it listens.
  ///
  /// @param example a configuration of the manual, with the addresses of real nodes
  RunningProxy(Kind kind, String example, Path folder) throws IOException {
    this.kind = kind;
    Path configuration = folder.resolve("configuration");
    String documented =
        example
            .replace("bind 127.0.0.1:6400", "bind 127.0.0.1:" + port)
            .replace("listen 80;", "listen 127.0.0.1:" + port + ";")
            .replace("bind :80", "bind 127.0.0.1:" + port)
            .replace("*:80", "*:" + port);
    Files.writeString(
        configuration,
        kind.around
            .replace("DOCUMENTED", documented)
            .replace("FOLDER", folder.toString())
            .replace("PORT", Integer.toString(port)));
    List<String> command =
        Stream.concat(Stream.of(kind.program().orElseThrow().toString()), kind.arguments.stream())
            .map(word -> word.equals("FOLDER") ? folder.toString() : word)
            .map(word -> word.equals("CONFIGURATION") ? configuration.toString() : word)
            .toList();
    process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("out").toFile())
            .start();
    Awaitility.await().until(() -> !process.isAlive() || isListening());
    if (!process.isAlive()) {
      throw new IOException(Files.readString(folder.resolve("out")));
    }
  }

  /// The configuration for a proxy in a page, whose path begins below docs.
  static String documented(Kind kind, String page) throws IOException {
    String document = Files.readString(Path.of("docs", page));
    int begin = document.indexOf(kind.fence) + kind.fence.length();
    return document.substring(begin, document.indexOf("```", begin));
  }

  private boolean isListening() {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress("127.0.0.1", port));
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /// The port for clients.
  int port() {
    return port;
  }

  /// The address for clients.
  String url() {
    return "http://127.0.0.1:" + port;
  }

  @Override
  public void close() {
    // Apache would first wait for the connections that it checks the other nodes with.
    List<ProcessHandle> workers = process.descendants().toList();
    // It would replace workers that end before it.
    process.destroyForcibly();
    workers.forEach(ProcessHandle::destroyForcibly);
  }
}
