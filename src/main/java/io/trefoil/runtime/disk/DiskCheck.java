package io.trefoil.runtime.disk;

import io.trefoil.core.node.RecoveredState;
import io.trefoil.runtime.host.WireStoreCodecs;
import io.trefoil.storage.rocks.StoreCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/// The result of checking a data directory that no process is using.
///
/// @param node the node's identity, 16 hexadecimal digits; empty if it cannot be read
/// @param run how often the node was started
/// @param epoch the epoch of its cluster map; 0 without one
/// @param registers how many registers could be read
/// @param bytes the size of their keys and values as stored
/// @param damaged the partitions with a finding
/// @param findings the number of problems found
/// @param messages one for each of the first hundred findings
public record DiskCheck(
    Optional<String> node,
    long run,
    long epoch,
    long registers,
    long bytes,
    List<Integer> damaged,
    long findings,
    List<String> messages) {

  /// Checks a directory.
  ///
  /// @param progress takes the number of registers read so far, repeatedly
  /// @throws IOException with a message, if the directory is in use, does not belong to a node, or
  ///   cannot be opened
  public static DiskCheck of(Path directory, LongConsumer progress) throws IOException {
    StoreCheck.Result result = StoreCheck.of(directory, WireStoreCodecs.create(), progress);
    Optional<RecoveredState> node = result.node();
    return new DiskCheck(
        node.map(known -> known.id().toString()),
        node.map(RecoveredState::run).orElse(0L),
        node.flatMap(RecoveredState::map).map(map -> map.epoch()).orElse(0L),
        result.registers(),
        result.bytes(),
        result.damaged(),
        result.findings(),
        result.messages());
  }
}
