package io.trefoil.runtime.view;

import io.trefoil.core.model.report.NodeLoad;
import java.util.Optional;

/// What became of the requests that entered at one member in the last few seconds, and what its
/// process uses.
///
/// @param seconds the length of the time that the counts and the CPU use are about
/// @param served the operations that got a definite answer, also "not found" or a failed condition
/// @param refused the operations and whole requests that were refused for lack of capacity or
///   memory
/// @param failed the other operations that were not done, or have an unknown outcome
/// @param cpuCores the average CPU use, in processors
/// @param cpuLimitCores what the process may use: its CPU quota, or its processors
/// @param memoryBytes its resident memory; empty if its operating system does not tell it
/// @param memoryLimitBytes the total of its memory plan, by default the limit of its container
public record MemberLoad(
    double seconds,
    long served,
    long refused,
    long failed,
    double cpuCores,
    double cpuLimitCores,
    Optional<Long> memoryBytes,
    long memoryLimitBytes) {

  /// A member's report, in the units of the API.
  public static MemberLoad of(NodeLoad load) {
    return new MemberLoad(
        load.millis() / 1e3,
        load.served(),
        load.refused(),
        load.failed(),
        load.cpuMillicores() / 1e3,
        load.cpuLimitMillicores() / 1e3,
        Optional.of(load.memoryBytes()).filter(bytes -> bytes > 0),
        load.memoryLimitBytes());
  }
}
