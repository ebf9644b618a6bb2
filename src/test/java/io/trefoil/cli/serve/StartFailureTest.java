package io.trefoil.cli.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.runtime.QuarkusBindException;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigValidationException;
import io.trefoil.cli.TestConsole;
import java.net.BindException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartFailureTest {

  private final TestConsole captured = new TestConsole();

  @Test
  void aTakenHttpPortIsNamed() {
    var taken = new QuarkusBindException("0.0.0.0", 8080, new BindException());
    assertEquals(
        List.of(
            "port 8080 is used by another program; choose another port with --http-port"
                + " (quarkus.http.port)"),
        StartFailure.messages(new RuntimeException(taken)));
  }

  @Test
  void aWrongSettingIsToldInItsOwnMessageAlone() {
    Throwable wrong =
        new RuntimeException(
            "Failed to start",
            new ConfigurationException(
                "trefoil.peer.port is 70000; it must be between 0 and 65535.",
                new IllegalArgumentException("inner")));
    StartFailure.print(captured.console(), wrong, false);
    assertEquals(
        "trefoil: trefoil.peer.port is 70000; it must be between 0 and 65535.\n", captured.err());
  }

  @Test
  void everyValueThatCannotBeReadIsToldByItsKey() {
    var problems =
        problems(
            "java.lang.IllegalArgumentException: SRCFG00039: The config property trefoil.peer.port"
                + " with the config value \"many\" threw an Exception whilst being converted"
                + " SRCFG00029: Expected an integer value, got \"many\"",
            "java.lang.IllegalArgumentException: SRCFG00039: The config property"
                + " trefoil.storage.engine with the config value \"paper\" threw an Exception"
                + " whilst being converted SRCFG00049: Cannot convert paper to enum class"
                + " io.trefoil.runtime.settings.TrefoilSettings$Engine,"
                + " allowed values: rocksdb,memory",
            "SRCFG00050: trefoil.peer.hots in SysPropConfigSource does not map to any root",
            "java.util.NoSuchElementException: SRCFG00040: The config property trefoil.log.json is"
                + " defined as the empty String (\"\") which the following Converter considered to be null",
            "SRCFG00014: trefoil.x is required");
    assertEquals(
        List.of(
            "trefoil.peer.port is \"many\": Expected an integer value, got \"many\"",
            "trefoil.storage.engine is \"paper\": Cannot convert paper, allowed values:"
                + " rocksdb,memory",
            "trefoil.peer.hots is not a setting; check its spelling",
            "trefoil.log.json has no value; give it one, or remove it",
            "trefoil.x is required"),
        StartFailure.messages(problems));
  }

  private static ConfigValidationException problems(String... messages) {
    return new ConfigValidationException(
        Arrays.stream(messages)
            .map(ConfigValidationException.Problem::new)
            .toArray(ConfigValidationException.Problem[]::new));
  }

  @Test
  void programsGetTheExplanationAsJson() {
    StartFailure.print(captured.console(), new ConfigurationException("trefoil.x is wrong"), true);
    assertEquals("{\n  \"detail\" : \"trefoil.x is wrong\"\n}\n", captured.out());
  }

  @Test
  void aDefectShowsItsStackTrace() {
    StartFailure.print(captured.console(), new NullPointerException(), false);
    assertTrue(captured.err().startsWith("trefoil: the node did not start because of a defect;"));
    assertTrue(captured.err().contains("at io.trefoil.cli.serve.StartFailureTest"), captured.err());
  }
}
