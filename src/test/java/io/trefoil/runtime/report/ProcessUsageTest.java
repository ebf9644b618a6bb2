package io.trefoil.runtime.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessUsageTest {

  @TempDir Path root;

  @Test
  void withoutTheFilesOfLinuxTheLimitIsTheProcessorsAndTheMemoryIsUnknown() {
    assertEquals(4_000, limit());
    assertEquals(0, new ProcessUsage(root).memoryBytes());
  }

  @Test
  void aQuotaIsReadAgainEachTimeAndNeverExceedsTheProcessors() throws IOException {
    var process = new ProcessUsage(root);
    write("proc/self/cgroup", "0::/");
    write("sys/fs/cgroup/cpu.max", "max 100000");
    assertEquals(4_000, process.cpuLimitMillicores(4));
    write("sys/fs/cgroup/cpu.max", "10000 100000");
    assertEquals(100, process.cpuLimitMillicores(4));
    write("sys/fs/cgroup/cpu.max", "800000 100000");
    assertEquals(4_000, process.cpuLimitMillicores(4));
  }

  @Test
  void theLowestQuotaOfTheGroupAndItsParentsCounts() throws IOException {
    write("proc/self/cgroup", "0::/system.slice/trefoil.service");
    write("sys/fs/cgroup/system.slice/trefoil.service/cpu.max", "150000 100000");
    assertEquals(1_500, limit());
    write("sys/fs/cgroup/system.slice/cpu.max", "25000 50000");
    assertEquals(500, limit());
  }

  @Test
  void aContainerOfVersionOneHasItsGroupAtTheMountPoint() throws IOException {
    write("proc/self/cgroup", "5:cpuset:/other\n4:cpu,cpuacct:/docker/1f\n0::/");
    write("sys/fs/cgroup/cpu/other/cpu.cfs_quota_us", "1000");
    write("sys/fs/cgroup/cpu/other/cpu.cfs_period_us", "100000");
    write("sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000");
    write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "-1");
    assertEquals(4_000, limit());
    write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "25000");
    assertEquals(250, limit());
  }

  @Test
  void theMemoryIsWhatIsResident() throws IOException {
    write("proc/self/status", "Name:\tjava\nVmHWM:\t  9999 kB\nVmRSS:\t  2048 kB");
    assertEquals(2 << 20, new ProcessUsage(root).memoryBytes());
  }

  @Test
  void thisProcessHasUsedSomeCpu() {
    assertTrue(ProcessUsage.cpuNanos() > 0);
  }

  private int limit() {
    return new ProcessUsage(root).cpuLimitMillicores(4);
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text + "\n");
  }
}
