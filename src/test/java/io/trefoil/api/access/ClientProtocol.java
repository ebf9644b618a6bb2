package io.trefoil.api.access;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.arc.Arc;
import io.trefoil.api.ApiTest;
import io.trefoil.resp.RawResp;
import io.trefoil.resp.server.RespPort;
import java.io.IOException;
import java.util.Map;

/// The protocols of clients, for tests that must hold for both.
enum ClientProtocol {
  HTTP,
  RESP;

  /// What a client can ask in both.
  enum Action {
    READ("GET", "/v1/kv/%s", "GET %s"),
    WRITE("PUT", "/v1/kv/%s", "SET %s 1"),
    ADD("POST", "/v1/kv/%s?add=1", "INCR %s"),
    EXPIRE("POST", "/v1/kv/%s?expire=9s", "EXPIRE %s 9"),
    DELETE("DELETE", "/v1/kv/%s", "DEL %s"),
    LIST("GET", "/v1/kv?prefix=%s", "KEYS %s*");

    private final String method;
    private final String target;
    private final String command;

    Action(String method, String target, String command) {
      this.method = method;
      this.target = target;
      this.command = command;
    }
  }

  static int respPort() {
    return Arc.container().instance(RespPort.class).get().port().orElseThrow();
  }

  /// Gives `served`, or HTTP's status for the refusal and its message.
  ///
  /// @param token null for none
  String ask(String token, Action action, String key) throws IOException {
    if (this == HTTP) {
      var answer =
          ApiTest.request()
              .headers(
                  token == null
                      ? Map.<String, String>of()
                      : Map.of("Authorization", "Bearer " + token))
              .request(action.method, action.target.formatted(key));
      int status = answer.statusCode();
      return status < 300 || status == 404
          ? "served"
          : status + " " + answer.jsonPath().getString("detail");
    }
    try (var client = new RawResp(respPort())) {
      String login = token == null ? "" : client.ask("AUTH " + token);
      String reply = client.ask(action.command.formatted(key));
      if (!reply.startsWith("-") && !reply.equals(RawResp.CLOSED)) {
        return "served";
      }
      return (login.startsWith("-") ? login : reply)
          .replaceFirst("^-(NOAUTH|WRONGPASS)", "401")
          .replaceFirst("^-NOPERM", "403")
          .replaceFirst("^-NOTDONE", "429");
    }
  }

  /// Asserts how the answer of each protocol begins.
  static void assertBoth(String expected, String token, Action action, String key)
      throws IOException {
    for (ClientProtocol protocol : values()) {
      String answer = protocol.ask(token, action, key);
      assertTrue(answer.startsWith(expected), protocol + ": " + answer);
    }
  }
}
