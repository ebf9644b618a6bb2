package io.trefoil.cli.serve;

import io.quarkus.runtime.ImageMode;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.runtime.configuration.QuarkusConfigBuilderCustomizer;
import io.smallrye.config.PropertiesLocationConfigSourceFactory;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.trefoil.runtime.settings.MemoryPlan;
import io.trefoil.runtime.settings.SettingsSource;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;

/// Gives a node the heap of its [MemoryPlan]. A heap is sized before any setting can be read, so
/// the process restarts. One that was given a size, by its user or by this class, goes on.
final class PlannedHeap {

  /// The C library keeps freed memory in each arena, and would make eight for each processor. It
  /// uses the memory of a large value again: new pages for each would cost a third of the speed.
  /// Only whole batches of them get pages of their own.
  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          "MALLOC_ARENA_MAX", "2",
          "MALLOC_MMAP_THRESHOLD_", Integer.toString(4 << 20),
          "MALLOC_TRIM_THRESHOLD_", Integer.toString(8 << 20));

  /// The serial collector takes the least memory and CPU. Beyond this heap its pauses are too long.
  private static final long SERIAL_HEAP = 512 << 20;

  private PlannedHeap() {}

  /// Returns only if the heap has a size, or if Quarkus's tools for developers run the node.
  ///
  /// @throws ConfigurationException if the setting is wrong, or the process cannot restart
  static void ensure() {
    boolean isNative = ImageMode.current() == ImageMode.NATIVE_RUN;
    if (!isNative && !System.getProperty("java.class.path").endsWith("quarkus-run.jar")) {
      return;
    }
    List<String> given =
        isNative
            ? ProcessRestart.arguments()
            : ManagementFactory.getRuntimeMXBean().getInputArguments();
    if (!hasSize(given)) {
      MemoryPlan plan = plan();
      List<String> options = isNative ? List.of("-Xmx" + plan.heap()) : javaOptions(plan, given);
      ProcessRestart.with(options, ENVIRONMENT);
      throw new ConfigurationException(
          "the node cannot restart itself; start it with " + String.join(" ", options));
    }
  }

  static boolean hasSize(List<String> options) {
    return has(options, "-Xm[xs].*|(-XX:)?(MaxHeapSize|MaxRAM|MaxRAMPercentage)=.*");
  }

  /// Reads the setting from where Quarkus will.
  private static MemoryPlan plan() {
    var sources = new SmallRyeConfigBuilder().addDefaultSources().addDefaultInterceptors();
    sources.withSources(new PropertiesLocationConfigSourceFactory());
    try {
      return MemoryPlan.wanted(
          sources
              .withCustomizers(new QuarkusConfigBuilderCustomizer(), new SettingsSource())
              .build());
    } catch (IllegalArgumentException | NoSuchElementException wrong) {
      throw new ConfigurationException(wrong.getMessage());
    }
  }

  /// Buffers may take twice their part before connections fail: the other parts are rarely full.
  static List<String> javaOptions(MemoryPlan plan, List<String> given) {
    List<String> options = new ArrayList<>(List.of("-Xmx" + plan.heap(), "-Xms" + plan.heap()));
    if (!has(given, ".*MaxDirectMemorySize=.*")) {
      options.add("-XX:MaxDirectMemorySize=" + (2 * plan.network() + plan.rowCache()));
    }
    if (plan.heap() <= SERIAL_HEAP && !has(given, "(-XX:)?\\+Use\\w+GC")) {
      options.add("-XX:+UseSerialGC");
    }
    // Huge pages give about 15 % more operations.
    if (System.getProperty("os.name").equals("Linux") && !has(given, ".*HugePages")) {
      options.addAll(List.of("-XX:+UseTransparentHugePages", "-Xlog:pagesize=off"));
    }
    if (System.getProperty("os.name").equals("Linux") && !has(given, ".*TrimNativeHeap.*")) {
      // Gives back the holes that large values and the compilers leave in the arenas.
      options.add("-XX:TrimNativeHeapInterval=1000");
    }
    return options;
  }

  private static boolean has(List<String> options, String pattern) {
    return options.stream().anyMatch(option -> option.matches(pattern));
  }
}
