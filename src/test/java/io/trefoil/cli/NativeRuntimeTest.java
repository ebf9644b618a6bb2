package io.trefoil.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The runtime of the native executable takes only what stands before the command.
class NativeRuntimeTest {

  @Test
  void sizesBeforeTheCommandBelongToTheRuntime() {
    String[] arguments = {"-Xmx256m", "-Xmn8M", "serve", "-Xms1m", "-Dtrefoil.node.name=a"};
    assertEquals(
        Map.of("MaxHeapSize", 256L << 20, "MaxNewSize", 8L << 20), NativeRuntime.sizes(arguments));
    assertEquals(
        List.of("serve", "-Xms1m", "-Dtrefoil.node.name=a"),
        NativeRuntime.withoutOptions(arguments));
  }

  @Test
  void settingsBelongToTheCommand() {
    String[] arguments = {"-Dtrefoil.peer.keys=k", "local"};
    assertEquals(Map.of(), NativeRuntime.sizes(arguments));
    assertEquals(List.of(arguments), NativeRuntime.withoutOptions(arguments));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-Xmx", "-Xmxlots", "-Xlog:gc", "-XX:+UseZGC", "-X"})
  void otherOptionsAreRefusedByName(String option) {
    Exception refused =
        assertThrows(IllegalArgumentException.class, () -> NativeRuntime.sizes(option));
    assertTrue(refused.getMessage().contains(option), refused.getMessage());
  }
}
