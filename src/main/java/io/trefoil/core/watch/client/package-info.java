/// The side of a watch that runs on the watcher's node. A change passes through these classes:
/// 1. [ChangeFollower] polls the change log of every voter, and keeps its place in each log in a
///    [Feed].
/// 2. [OpenChanges] holds the change until a quorum of the key's voters has reported it.
/// 3. [PublishedChanges] drops duplicates, and remembers the change for watchers that resume later.
/// 4. [Watchers] sends it to the watchers of the key.
/// 5. [ValueReader] adds the value for watchers that want it.
///
/// [PendingWatchers] decides whether a watcher that connects can resume, or must list its keys
/// again (resync). [Coverage] tells whether the followed logs are enough to miss no change.
package io.trefoil.core.watch.client;
