package io.trefoil.api.memory;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;

/// A JSON document with a long list. Each element is written when it is added, so that a large
/// answer is in memory once, and not as a tree, a text and an array of bytes.
public final class ListDocument {

  private final Buffer text = Buffer.buffer();
  private boolean isEmpty = true;

  /// A document with an empty list.
  ///
  /// @param name the field of the list
  public ListDocument(String name) {
    text.appendString("{\"" + name + "\":[");
  }

  /// Adds an element to the list, and returns its size in bytes.
  public int add(JsonObject element) {
    int before = text.length();
    if (!isEmpty) {
      text.appendByte((byte) ',');
    }
    isEmpty = false;
    text.appendBuffer(element.toBuffer());
    return text.length() - before;
  }

  /// Ends the document.
  ///
  /// @param others the other fields; may be empty
  public Buffer end(JsonObject others) {
    String fields = others.encode();
    return text.appendString(others.isEmpty() ? "]}" : "]," + fields.substring(1));
  }
}
