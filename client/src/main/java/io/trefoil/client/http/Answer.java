package io.trefoil.client.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.Response;
import java.net.URI;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The result of an HTTP request after all retries: {@link Done} or {@link Failed}. */
public sealed interface Answer {

  /**
   * The header in which a node names itself. A 2xx answer without it is not a success: another web
   * server at the same address may answer 200 without having done anything.
   */
  String COORDINATOR = "Trefoil-Coordinator";

  /** This answer, or else the exception for its problem. */
  default <E extends Exception> Done orElseThrow(Function<RequestProblem, E> exception) throws E {
    if (this instanceof Failed failed) {
      throw exception.apply(failed.problem());
    }
    return (Done) this;
  }

  /** The request succeeded. */
  final class Done implements Answer, Response {
    private final URI endpoint;
    private final CallReply response;
    private volatile @Nullable JsonNode json;

    Done(URI endpoint, CallReply response) {
      this.endpoint = endpoint;
      this.response = response;
    }

    @Override
    public URI endpoint() {
      return endpoint;
    }

    @Override
    public int status() {
      return response.status();
    }

    @Override
    public String header(String name) {
      return response.header(name);
    }

    @Override
    public byte[] body() {
      return response.body();
    }

    @Override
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
