/// Who may use a cluster: `trefoil init` writes the keys, certificates and settings of its nodes,
/// and `trefoil token` looks after the tokens of its clients.
///
/// `trefoil init` writes plain files and needs no connection. The key of its certificate authority
/// stays with the operator, and the command cannot replace that authority. Each node gets an
/// operator's token for a safe stop, which gives it no more power than the cluster key does.
///
/// The Helm chart makes its secrets in a job, because a template can keep a random value only with
/// `lookup`, which returns nothing under Argo CD. Another job notes in a secret that the first
/// cluster exists, so that later ones are founded closed. An operator would be a second program
/// with wider rights. Starting pods ask a load balancer for each other's addresses, because DNS
/// keeps old ones for half a minute (`SeedDiscovery`). Asking the Kubernetes API instead would give
/// every node a token for it.
package io.trefoil.cli.access;
