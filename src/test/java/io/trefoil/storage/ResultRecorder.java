package io.trefoil.storage;

import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.storage.commit.StoreListener;
import java.util.ArrayList;
import java.util.List;

/// Records the results of a commit loop in order.
public final class ResultRecorder implements StoreListener {

  private final List<String> lines = new ArrayList<>();
  private final List<Register> registers = new ArrayList<>();

  public List<String> lines() {
    return lines;
  }

  public List<Register> registers() {
    return registers;
  }

  @Override
  public void persisted(long requestId) {
    lines.add("persisted " + requestId);
  }

  @Override
  public void fetched(long requestId, Register register) {
    lines.add("fetched " + requestId);
    registers.add(register);
  }

  @Override
  public void scanned(long requestId, ScanPage scanPage) {
    lines.add("scanned " + requestId + (scanPage.last() ? " to the end" : ""));
    scanPage.registers().forEach(stored -> registers.add(stored.register()));
  }

  @Override
  public void unreadable(long requestId, int partition, String reason) {
    lines.add("unreadable " + requestId + ": " + reason);
  }

  @Override
  public void committed(int writes, long nanos) {
    lines.add("committed " + writes);
  }

  @Override
  public void failed(String reason) {
    lines.add("failed " + reason);
  }
}
