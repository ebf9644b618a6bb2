package io.trefoil.api.kv;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import io.trefoil.api.http.KeyEncoding;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.service.problem.Problem;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/// Writes the answer to a batch or a transaction, in the form of the request's body: one JSON
/// document with a list of outcomes, or one outcome on each line.
final class BatchWriter {
  private static final JsonFactory JSON = new JsonFactoryBuilder().rootValueSeparator("").build();
  private static final int FIRST_BYTES = 1 << 10;

  private final boolean isLines;
  private final ProblemAnswers problems;
  private final JsonGenerator json;
  private Buffer unsent = Buffer.buffer(FIRST_BYTES);

  private interface Step {
    void run() throws IOException;
  }

  /// @param problems must know the names of the replicas that the results name
  BatchWriter(boolean isLines, ProblemAnswers problems) {
    this.isLines = isLines;
    this.problems = problems;
    try {
      this.json = JSON.createGenerator(new Unsent());
      if (!isLines) {
        json.writeStartObject();
        json.writeArrayFieldStart("outcomes");
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /// Sets the media type of the answer.
  void describe(HttpServerResponse response) {
    response.putHeader(
        HttpHeaders.CONTENT_TYPE, isLines ? ListQuery.LINES_TYPE : "application/json");
  }

  /// The whole answer, with the outcomes in this order.
  Buffer all(List<OperationResult> results, HttpServerResponse response) {
    describe(response);
    results.forEach(result -> add(result, OptionalInt.empty()));
    return end();
  }

  /// @param index the place of the operation in an unordered batch. Its outcome then has all that
  ///   the headers of a single answer would say
  void add(OperationResult result, OptionalInt index) {
    unchecked(
        () -> {
          json.writeStartObject();
          if (index.isPresent()) {
            json.writeNumberField("index", index.getAsInt());
          }
          switch (result) {
            case OperationResult.Read(Record record) -> read(record, index.isPresent());
            case OperationResult.Written(var change, var done) ->
                written(change, done, index.isPresent());
            case OperationResult.Checked(var version) -> {
              json.writeNumberField("status", 200);
              if (version.isPresent()) {
                json.writeStringField("version", version.get().tag());
              }
            }
            case OperationResult.Failed(Problem problem) -> failed(problem);
          }
          json.writeEndObject();
          if (isLines) {
            json.writeRaw('\n');
          }
        });
  }

  /// What has been written since the last call.
  Buffer take() {
    unchecked(json::flush);
    Buffer part = unsent;
    unsent = Buffer.buffer(FIRST_BYTES);
    return part;
  }

  /// Ends the answer, and returns what has not been taken.
  Buffer end() {
    // Closing also ends the list and the document.
    unchecked(json::close);
    return unsent;
  }

  private void read(Record record, boolean isComplete) throws IOException {
    json.writeNumberField("status", 200);
    json.writeStringField("version", record.version().tag());
    if (isComplete) {
      json.writeStringField("modified", Instant.ofEpochMilli(record.version().millis()).toString());
    }
    if (record.expiresAtMillis() != 0) {
      json.writeStringField("expires", ValueJson.expiryText(record.expiresAtMillis()));
    }
    Value value = record.value().orElseThrow();
    json.writeStringField(ValueJson.CONTENT_TYPE, value.contentType());
    Map.Entry<String, String> field = ValueJson.field(value);
    json.writeStringField(field.getKey(), field.getValue());
  }

  private void written(WriteAnswers change, Outcome.Done done, boolean isComplete)
      throws IOException {
    Operation operation = change.request().operation();
    json.writeNumberField("status", change.status());
    if (!(operation instanceof Operation.Delete)) {
      json.writeStringField("version", done.version().tag());
      if (isComplete) {
        // As a number, JavaScript would round it.
        json.writeStringField("fencingToken", Long.toString(done.version().fencingToken()));
      }
    }
    if (isComplete && change.hasLocation()) {
      json.writeStringField("location", KeyEncoding.write(operation.key(), KeyValueRoute.ROOT));
    }
    json.writeNumberField("acknowledgements", done.acknowledgements());
    if (operation instanceof Operation.Add) {
      json.writeStringField(
          ValueJson.TEXT, Long.toString(Operation.Add.number(done.reply().orElseThrow())));
    }
  }

  private void failed(Problem problem) throws IOException {
    for (Map.Entry<String, Object> field : problem.json(problems.knownNames(problem.missing()))) {
      json.writeFieldName(field.getKey());
      switch (field.getValue()) {
        case String text -> json.writeString(text);
        case Object other -> json.writeRawValue(other.toString());
      }
    }
  }

  private static void unchecked(Step step) {
    try {
      step.run();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /// Leads to the buffer that is being filled.
  private final class Unsent extends OutputStream {
    @Override
    public void write(int oneByte) {
      unsent.appendByte((byte) oneByte);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      unsent.appendBytes(bytes, offset, length);
    }
  }
}
