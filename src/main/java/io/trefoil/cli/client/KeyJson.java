package io.trefoil.cli.client;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.client.Response;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.EntityTag;
import io.trefoil.core.model.Key;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/// What `--json` prints about an operation on a key.
public final class KeyJson {
  private KeyJson() {}

  /// The fields that all operations have.
  public static ObjectNode summary(Key key, Response done) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("key", key.text())
        .put("outcome", "done")
        .put("status", done.status())
        .put("etag", EntityTag.bare(done.header("ETag")))
        .put("endpoint", done.endpoint().toString())
        .put("coordinator", done.header(Answer.COORDINATOR))
        .put("epoch", done.header("Trefoil-Epoch"));
  }

  /// The same with the value that was read: as text, or in Base64 if it is not UTF-8.
  public static ObjectNode withValue(Key key, Response done) {
    String expires = done.header("Trefoil-Expires");
    ObjectNode json =
        summary(key, done)
            .put("lastModified", done.header("Last-Modified"))
            .put("expires", expires.isEmpty() ? null : expires)
            .put("contentType", done.header("Content-Type"))
            .put("bytes", done.body().length);
    try {
      ByteBuffer bytes = ByteBuffer.wrap(done.body());
      return json.put("value", StandardCharsets.UTF_8.newDecoder().decode(bytes).toString());
    } catch (CharacterCodingException _) {
      return json.put("valueBase64", done.body());
    }
  }
}
