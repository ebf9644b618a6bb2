/// Keeps HTTP clients from exhausting a node's memory or connections. The handlers here measure
/// what each connection makes the node hold, count it in the budgets of the service, and close
/// connections that stall. Begin with [ConnectionGuard] for new connections, and [UnreadAnswers]
/// for requests.
package io.trefoil.api.memory;
