package io.trefoil.cli.cluster;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.KeyPath;

/// Requests for an action on a member of the cluster.
final class MemberCall {
  private MemberCall() {}

  /// @param action such as `decommission`
  /// @throws CommandFailedException if no member can have that name
  static HttpCall of(String name, String action) {
    if (name.isEmpty() || name.length() > 128 || name.contains("/")) {
      throw new CommandFailedException(
          ExitCode.USAGE, "'" + name + "' cannot be the name of a member");
    }
    return HttpCall.post(KeyPath.of("/v1/cluster/members", name) + ":" + action, "");
  }
}
