/// Tells watchers which keys change. Every node logs the changes that it accepts (`server`). A node
/// with watchers follows the logs of all voters, and passes on the changes that a quorum has
/// reported (`client`).
///
/// Start reading at [WatchMachine]. docs/internals/watch.md has a worked example and the reasons
/// for the rules.
package io.trefoil.core.watch;
