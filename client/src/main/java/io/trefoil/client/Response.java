package io.trefoil.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;

/** The successful HTTP response of a node, as docs/reference/http.md describes it. */
public interface Response {
  /** The node that answered. */
  URI endpoint();

  /** The HTTP status, 200 to 299. */
  int status();

  /** A header's value; empty text if it has none. */
  String header(String name);

  /** The body. It must not be changed. */
  byte[] body();

  /** The body as JSON; Jackson's {@code MissingNode} if it is not JSON. */
  JsonNode json();
}
