package io.trefoil.api.access;

import io.trefoil.api.problem.Problem;
import io.trefoil.api.problem.ProblemException;
import io.trefoil.api.problem.ProblemKind;
import io.trefoil.runtime.access.ClientRights;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Limits how many requests of one kind are open at the same time, such as watches. One client may
/// have half of them, so that others find room.
public final class ClientLimit {

  private static final int SHARE = 2;

  private final int most;
  private final String what;
  private final Map<String, Integer> byClient = new HashMap<>();
  private int all;

  /// A limit.
  ///
  /// @param what names the kind for explanations, such as `watches`
  public ClientLimit(int most, String what) {
    this.most = most;
    this.what = what;
  }

  /// The sender of a request: clients with tokens of the same name are one, and without a token
  /// those from the same [ClientNetwork].
  public static String clientOf(RoutingContext http) {
    return clientOf(Access.of(http), http.request().remoteAddress());
  }

  /// @param rights without a name if the client sent no token
  static String clientOf(Optional<ClientRights> rights, SocketAddress from) {
    return rights
        .map(ClientRights::name)
        .filter(name -> !name.isEmpty())
        .orElseGet(() -> networkOf(from));
  }

  /// An address of IPv4 counts whole, so it need not be parsed for each request.
  private static String networkOf(SocketAddress from) {
    String address = String.valueOf(from.hostAddress());
    if (address.indexOf(':') < 0) {
      return address;
    }
    try {
      return ClientNetwork.of(InetAddress.ofLiteral(address.split("%", 2)[0]));
    } catch (IllegalArgumentException _) {
      return address;
    }
  }

  /// Counts a request until its answer ends.
  ///
  /// @throws ProblemException if too many requests are open, or if the client disconnected while
  ///   its token was checked (the end of that request would never be reported). The request is then
  ///   not counted.
  public void count(RoutingContext http) {
    if (http.response().closed()) {
      throw new ProblemException(Problem.of(ProblemKind.REQUEST_TIMEOUT, "The client broke off."));
    }
    String client = clientOf(http);
    begin(client);
    http.addEndHandler(_ -> end(client));
  }

  synchronized void begin(String client) {
    if (all >= most) {
      throw refusal("This node has %d %s, which is its limit. Try another node.", most);
    }
    int own = byClient.getOrDefault(client, 0);
    if (own >= Math.max(1, most / SHARE)) {
      throw refusal("This client has %d %s at this node. The rest is for others.", own);
    }
    byClient.put(client, own + 1);
    all++;
  }

  private ProblemException refusal(String sentence, int number) {
    return new ProblemException(
        Problem.of(ProblemKind.OVERLOADED, sentence.formatted(number, what)));
  }

  synchronized void end(String client) {
    byClient.computeIfPresent(client, (_, own) -> own > 1 ? own - 1 : null);
    all--;
  }

  /// How many are open.
  public synchronized int open() {
    return all;
  }
}
