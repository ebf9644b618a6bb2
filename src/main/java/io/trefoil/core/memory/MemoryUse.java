package io.trefoil.core.memory;

/// What a [MemoryPool] is used for. Each use has three sizes, in 192ths of the heap, which are
/// about MiB on a node with the default memory:
/// - its *guarantee*, which no other use can take;
/// - its *ceiling*;
/// - its *headroom*: so much of the pool it leaves free when it grows beyond its guarantee. As the
///   pool fills up, the uses with the most headroom are therefore refused first.
public enum MemoryUse {
  // The work of a proposer and a replica comes first, because it also serves other nodes' clients.
  /// Packets of peers that have arrived in part.
  INCOMING_PACKETS(4, 24, 4),
  OUTGOING_DATA(4, 24, 4),
  /// Messages of membership and the map, which data must not crowd out.
  OUTGOING_URGENT(1, 24, 4),
  /// Batches of changes that wait at their proposer.
  BATCHES(2, 24, 4),
  /// The values of running rounds of Paxos.
  ROUNDS(2, 12, 4),
  /// Requests and writes that wait for the disk.
  DISK_QUEUE(3, 24, 4),
  /// Its size says how far back a watcher can resume, so all of it is guaranteed.
  CHANGE_LOG(6, 6, 0),

  // What this node's own clients send and wait for.
  /// Also the heads of their requests.
  CONNECTIONS(2, 88, 4),
  /// Connections and small requests of other clients, while one client has taken all the rest.
  RESERVE(2, 2, 0),
  UNAUTHENTICATED(1, 8, 8),
  REQUESTS(4, 36, 8),
  /// Also published messages on their way to subscribers.
  ANSWERS(4, 48, 8),
  /// What running transactions hold and fetch.
  TRANSACTIONS(2, 48, 8),
  /// What a node with watchers remembers from the logs of all voters.
  WATCHED_CHANGES(2, 15, 8),
  /// Events that wait for their values.
  WATCH_QUEUES(1, 3, 8),
  /// A value of the largest size for each that is being read for watchers.
  WATCHED_VALUES(8, 24, 12),
  SUBSCRIPTIONS(1, 24, 12),

  // What can be dropped, at the price of work later.
  SCRIPTS(1, 8, 12),
  PENDING_KEYS(1, 8, 12),
  /// Keys in which another voter may differ.
  SUSPECTS(1, 8, 12),
  /// Tombstones that wait for their removal.
  TOMBSTONES(1, 8, 12),
  /// Chosen values that are still sent to a slow voter.
  LINGERING(1, 12, 16),

  // These would fill any pool. They give memory back within milliseconds when others need it.
  /// A value of the largest size for each read, because it begins before its size is known.
  READS(4, 96, 24),
  CACHED_REGISTERS(2, 24, 32);

  static final int PARTS = 192;

  final int guarantee;
  final int ceiling;
  final int headroom;

  MemoryUse(int guarantee, int ceiling, int headroom) {
    this.guarantee = guarantee;
    this.ceiling = ceiling;
    this.headroom = headroom;
  }
}
