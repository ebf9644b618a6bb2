package io.trefoil.cli.load;

import io.trefoil.cli.client.Workers;
import io.trefoil.client.http.Transport;
import io.trefoil.core.model.Key;
import io.trefoil.files.FileErrors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Processes the records of a file with a fixed number of workers. Each of them takes a group of
/// records. The next group is sent only when a worker is free.
public final class RecordPipeline {

  private final int workers;
  private final int groupSize;
  private final RecordStep step;
  private final Predicate<Key> selected;
  private final Consumer<RecordResult> done;

  /// Workers for one step.
  ///
  /// @param workers how many groups are processed at the same time, at least 1
  /// @param groupSize how many records a group has at most, at least 1
  /// @param step what is done with each
  /// @param selected selects records by their keys
  /// @param done takes the result of each line, on many threads
  public RecordPipeline(
      int workers,
      int groupSize,
      RecordStep step,
      Predicate<Key> selected,
      Consumer<RecordResult> done) {
    this.groupSize = groupSize;
    this.workers = workers;
    this.step = step;
    this.selected = selected;
    this.done = done;
  }

  /// Processes a file. Returns when every record has a result. If the file cannot be read to its
  /// end, that is the result of its last line.
  ///
  /// @throws IOException if not even its first line can be read
  /// @throws InterruptedException if this thread is interrupted
  public void processAll(RecordSource file) throws IOException, InterruptedException {
    Workers sending = new Workers(workers);
    List<RecordLine.Entry> group = new ArrayList<>();
    long bytes = 0;
    try {
      long lines = 0;
      for (Optional<RecordLine> line = file.next();
          line.isPresent() && !sending.haveFailed();
          line = next(file, lines)) {
        lines = line.get().number();
        switch (line.get()) {
          case RecordLine.Malformed(long number, String what) ->
              done.accept(new RecordResult(number, "", RecordOutcome.MALFORMED, what, 0, 0));
          case RecordLine.Entry entry when !selected.test(entry.key()) -> {}
          case RecordLine.Entry entry -> {
            bytes += entry.value().length;
            if (group.size() == groupSize || bytes > Transport.MAX_BYTES) {
              submit(group, sending);
              group = new ArrayList<>();
              bytes = entry.value().length;
            }
            group.add(entry);
          }
        }
      }
      submit(group, sending);
    } finally {
      sending.finish();
    }
  }

  private Optional<RecordLine> next(RecordSource file, long lines) {
    try {
      return file.next();
    } catch (IOException e) {
      String what = "the file cannot be read further: " + FileErrors.message(e);
      done.accept(new RecordResult(lines + 1, "", RecordOutcome.MALFORMED, what, 0, 0));
      return Optional.empty();
    }
  }

  private void submit(List<RecordLine.Entry> group, Workers sending) throws InterruptedException {
    if (!group.isEmpty()) {
      sending.submit(() -> step.apply(group).forEach(done));
    }
  }
}
