package io.trefoil.client.http;

import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;

/** An HTTP response with any status, from a node or from any other server. */
record HttpReply(ClassicHttpResponse head, byte[] body) implements CallReply {
  @Override
  public int status() {
    return head.getCode();
  }

  @Override
  public String header(String name) {
    Header found = head.getFirstHeader(name);
    return found == null ? "" : found.getValue();
  }

  /** Whether this is a success of a node, and not of another server at the same address. */
  boolean isSuccess() {
    return status() / 100 == 2 && head.containsHeader(Answer.COORDINATOR);
  }
}
