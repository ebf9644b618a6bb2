package io.trefoil.runtime.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.storage.FileDescriptors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryPlanTest {

  private static final MemoryPlan USUAL = MemoryPlan.of(512 << 20, false, false);

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "false, true", "true, true"})
  void thePartsAddUpAndTheRoomForDataGrows(boolean isNative, boolean isDataInHeap) {
    long before = 48 << 20;
    for (long total = 384 << 20; total < 1L << 40; total += total / 7) {
      MemoryPlan plan = MemoryPlan.of(total, isNative, isDataInHeap);
      long data = isDataInHeap ? plan.heap() : plan.store();
      assertEquals(total, plan.total());
      assertTrue(data > before, plan::toString);
      before = data;
    }
  }

  @ParameterizedTest
  @CsvSource({", , 512", ", 2048, 2048", "1g, 2048, 1024", "384Mi, , 384", "64 GiB, , 65536"})
  void theSettingComesBeforeTheContainersLimit(String given, Long limit, long mib) {
    assertEquals(mib << 20, size(given, limit));
  }

  @ParameterizedTest
  @CsvSource({
    "383M, ,    trefoil.memory is 383 MiB; a node needs at least 384 MiB.",
    ",     256, The container's limit of memory is 256 MiB; a node needs at least 384 MiB.",
    "1G,   512, trefoil.memory is 1024 MiB; the container has only 512.",
    "512,  ,    trefoil.memory is '512'; it must be a size such as 512M or 4G."
  })
  void aSizeThatCannotWorkIsRefused(String given, Long limit, String message) {
    var refused = assertThrows(InvalidSettingException.class, () -> size(given, limit));
    assertEquals(message, refused.getMessage());
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void soIsMoreThanThereIs() {
    var refused =
        assertThrows(
            InvalidSettingException.class,
            () -> SettingsReaderTest.read("127.0.0.1", Map.of(MemoryPlan.KEY, "9999999G")));

    assertTrue(refused.getMessage().contains(" has only "), refused.getMessage());
  }

  @Test
  void soIsATinyHeap() {
    assertThrows(InvalidSettingException.class, () -> USUAL.withHeap(64 << 20));
  }

  @ParameterizedTest
  @CsvSource({
    "memory.max, 1073741824, 1073741824",
    "memory.max, max, 0",
    "memory/memory.limit_in_bytes, 536870912, 536870912",
    "memory/memory.limit_in_bytes, 9223372036854771712, 0"
  })
  void bothVersionsOfControlGroupsAreRead(String file, String text, long limit, @TempDir Path group)
      throws IOException {
    Files.createDirectory(group.resolve("memory"));
    Files.writeString(group.resolve(file), text + "\n");
    assertEquals(limit, MemoryPlan.limitIn(group).orElse(0));
  }

  @Test
  void theStoreGetsItsPart() {
    var node = SettingsReaderTest.read("127.0.0.1", Map.of(MemoryPlan.KEY, "1G"));
    assertEquals(388 << 20, node.store().memoryBytes() + node.store().rowCacheBytes());
    assertEquals(32 << 20, MemoryPlan.of(512 << 20, false, false).rowCache());
  }

  @Test
  void manyOperationsAtOnceTakeNoMoreMemory() {
    var node =
        SettingsReaderTest.read(
            "127.0.0.1", Map.of("trefoil.limits.operations-at-once", "1048576"));

    assertEquals(96, node.node().admission().maxSlots());
  }

  /// One address may have half of them.
  @Test
  void thereIsRoomFor10000ClientsIfDescriptorsAllow() {
    assertTrue(MemoryPlan.connections(USUAL.heap(), new FileDescriptors(65_536)) / 2 > 11_000);
    assertEquals(384, MemoryPlan.connections(USUAL.heap(), new FileDescriptors(1_024)));
  }

  private static long size(String given, Long mib) {
    return MemoryPlan.size(
        Optional.ofNullable(given),
        mib == null ? OptionalLong.empty() : OptionalLong.of(mib << 20));
  }
}
