/// Who may use a cluster: `trefoil init` writes the keys, certificates and settings of its nodes,
/// and `trefoil token` looks after the tokens of its clients.
package io.trefoil.cli.access;
