package io.trefoil.client.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpResponse;

/** The result of an HTTP request after all retries: {@link Done} or {@link Failed}. */
public sealed interface Answer {

  /**
   * The header in which a node names itself. A 2xx answer without it is not a success: another web
   * server at the same address may answer 200 without having done anything.
   */
  String COORDINATOR = "Trefoil-Coordinator";

  /** The request succeeded. */
  final class Done implements Answer {
    private final URI endpoint;
    private final HttpResponse<byte[]> response;
    private volatile JsonNode json;

    Done(URI endpoint, HttpResponse<byte[]> response) {
      this.endpoint = endpoint;
      this.response = response;
    }

    /** The node that answered. */
    public URI endpoint() {
      return endpoint;
    }

    /** The HTTP status, 200 to 299. */
    public int status() {
      return response.statusCode();
    }

    /** A header's value; empty text if it has none. */
    public String header(String name) {
      return response.headers().firstValue(name).orElse("");
    }

    /** The body. It must not be changed. */
    public byte[] body() {
      return response.body();
    }

    /**
     * The body as JSON; Jackson's {@code MissingNode} if it is not JSON. See {@link
     * HttpCall#expecting}.
     */
    public JsonNode json() {
      if (json == null) {
        json = Json.parse(body());
      }
      return json;
    }

    @Override
    public String toString() {
      return status() + " from " + endpoint;
    }
  }

  /** The request was refused or not done, or its outcome is unknown. */
  record Failed(RequestProblem problem) implements Answer {}
}
