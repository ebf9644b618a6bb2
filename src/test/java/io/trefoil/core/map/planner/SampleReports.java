package io.trefoil.core.map.planner;

import io.trefoil.core.map.protocol.CopyReport;
import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.MapMessage.StoreProgress;
import java.util.List;

/// Reports of a process that never restarts.
final class SampleReports {

  private SampleReports() {}

  static Report of(long number, CopyReport copies) {
    return new Report(number, copies, new StoreProgress(1, 1, 0, 0), List.of());
  }
}
