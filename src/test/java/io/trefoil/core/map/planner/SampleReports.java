package io.trefoil.core.map.planner;

import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.MapMessage.StoreProgress;
import io.trefoil.core.map.protocol.ReplicaReport;
import java.util.List;

/// Reports of a process that never restarts.
final class SampleReports {

  private SampleReports() {}

  static Report of(long number, ReplicaReport replicas) {
    return new Report(number, replicas, new StoreProgress(1, 1, 0, 0), List.of(), "");
  }
}
