/// Tells watchers which keys change. Begin with [WatchMachine]; rules and reasons are in
/// docs/internals/protocols/watch.md.
package io.trefoil.core.watch;
