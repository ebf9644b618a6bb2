package io.trefoil.core.model.report;

/// What became of one node's requests in the last few seconds, and what its process uses. No number
/// is negative.
///
/// @param millis the length of the time that the counts and the CPU use are about
/// @param served the operations that got a definite answer, also "not found" or a failed condition
/// @param refused the operations and whole requests that were refused for lack of capacity or
///   memory
/// @param failed the other operations that were not done, or have an unknown outcome
/// @param cpuMillicores the average CPU use, in thousandths of a processor
/// @param cpuLimitMillicores what the process may use: its CPU quota, or its processors
/// @param memoryBytes its resident memory; 0 if the operating system does not tell it
/// @param memoryLimitBytes the total of its memory plan
public record NodeLoad(
    int millis,
    int served,
    int refused,
    int failed,
    int cpuMillicores,
    int cpuLimitMillicores,
    long memoryBytes,
    long memoryLimitBytes) {}
