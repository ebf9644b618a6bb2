package io.trefoil.runtime.report;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Reads what this process uses of CPU and memory, and how much CPU it may use.
///
/// The JDK rounds a CPU quota up to whole processors, and does not know the resident memory. So
/// these two come from the files of Linux. The kernel makes them up in memory, so that reading them
/// does not wait for a disk.
final class ProcessUsage {

  private static final int MILLICORES = 1_000;

  private final Path root;

  /// @param root the folder that contains `proc` and `sys`
  ProcessUsage(Path root) {
    this.root = root;
  }

  /// The CPU time of all threads since the start, in nanoseconds.
  static long cpuNanos() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
        ? system.getProcessCpuTime()
        : 0;
  }

  /// The resident memory in bytes; 0 without Linux.
  long memoryBytes() {
    return lines(root.resolve("proc/self/status")).stream()
        .filter(line -> line.startsWith("VmRSS:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
        .sum();
  }

  /// The lowest CPU quota of the process's control groups, in thousandths of a processor, and at
  /// most its processors. It is read each time, because a quota can change while a process runs,
  /// and a process can be moved to another group.
  int cpuLimitMillicores(int processors) {
    long limit = (long) processors * MILLICORES;
    for (String line : lines(root.resolve("proc/self/cgroup"))) {
      // Version 2 has "0::/group". Version 1 has lines such as "4:cpu,cpuacct:/group".
      String[] fields = line.split(":", 3);
      if (fields[1].isEmpty()) {
        limit = Math.min(limit, lowestQuota(root.resolve("sys/fs/cgroup"), fields[2]));
      } else if (List.of(fields[1].split(",")).contains("cpu")) {
        limit = Math.min(limit, lowestQuota(root.resolve("sys/fs/cgroup/cpu"), fields[2]));
      }
    }
    return (int) limit;
  }

  /// The quota of a parent also limits its children. A container may see its own group at the mount
  /// point, although the group has a longer name. Going up to the mount point covers both.
  private static long lowestQuota(Path mount, String group) {
    long lowest = Long.MAX_VALUE;
    Path own = mount.resolve(group.substring(1)).normalize();
    for (Path folder = own; folder.startsWith(mount); folder = folder.getParent()) {
      lowest = Math.min(lowest, quotaIn(folder));
    }
    return lowest;
  }

  /// Version 2 has quota and period in one file, and version 1 in two. Without a limit, the quota
  /// is `max` or -1.
  private static long quotaIn(Path folder) {
    String text = text(folder, "cpu.max");
    if (text.isEmpty()) {
      text = text(folder, "cpu.cfs_quota_us") + " " + text(folder, "cpu.cfs_period_us");
    }
    if (!text.matches("\\d{1,15} [1-9]\\d{0,14}")) {
      return Long.MAX_VALUE;
    }
    String[] micros = text.split(" ");
    return Long.parseLong(micros[0]) * MILLICORES / Long.parseLong(micros[1]);
  }

  private static String text(Path folder, String file) {
    return String.join("", lines(folder.resolve(file)));
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException _) {
      return List.of();
    }
  }
}
