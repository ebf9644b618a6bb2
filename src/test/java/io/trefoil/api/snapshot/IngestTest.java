package io.trefoil.api.snapshot;

import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import com.google.protobuf.ByteString;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.ValidatableResponse;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.core.model.InitialValue;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.IngestRequest;
import io.trefoil.core.operation.Outcome;
import io.trefoil.service.proto.BackupProto.Saved;
import io.trefoil.service.proto.BackupProto.SavedPage;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

@QuarkusTest
@TestProfile(FakeNode.class)
class IngestTest extends ApiTest {

  private static final Saved RECORD =
      Saved.newBuilder()
          .setKey("a")
          .setContentType("text/plain")
          .setValue(ByteString.copyFromUtf8("1"))
          .setExpiresAtMillis(7)
          .build();

  @Test
  void aStoredPageIsConfirmedWithItsChecksum() {
    var value = new InitialValue(new Key("a"), new Value(new byte[] {'1'}, "text/plain"), 7);
    send(List.of(RECORD))
        .statusCode(200)
        .body("checksum", is(InitialValue.checksum(List.of(value))));

    node.next(new Outcome.PageRefused());
    send(List.of(RECORD)).statusCode(200).body("stored", is(false));
  }

  @Test
  void recordsAreCheckedLikeOtherWrites() {
    send(List.of(RECORD.toBuilder().setKey("").build())).statusCode(400);
    send(List.of(RECORD.toBuilder().setContentType("a\r\nb: c").build())).statusCode(400);
    send(List.of(RECORD.toBuilder().clearContentType().build())).statusCode(400);
    send(List.of(RECORD.toBuilder().setExpiresAtMillis(-1).build())).statusCode(400);
    ByteString large = ByteString.copyFrom(new byte[Value.MAX_BYTES + 1]);
    send(List.of(RECORD.toBuilder().setValue(large).build())).statusCode(413);
    send(Collections.nCopies(IngestRequest.MAX_VALUES + 1, RECORD))
        .body("detail", containsString("2000 at most"));
    send(new byte[] {10, 100, 1}).body("detail", containsString("not a SavedPage"));
  }

  private ValidatableResponse send(List<Saved> records) {
    return send(SavedPage.newBuilder().addAllRecords(records).build().toByteArray());
  }

  private ValidatableResponse send(byte[] body) {
    return request()
        .contentType("application/x-protobuf")
        .body(body)
        .post("/v1/kv:ingest?restore=1")
        .then();
  }
}
