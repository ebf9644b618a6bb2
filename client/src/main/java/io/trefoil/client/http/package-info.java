/// Any request to any node, with failover. The typed API is built on
/// [io.trefoil.client.http.Transport]. This package is internal.
///
/// The library and the command line share one `Failover`. It blocks, so that it reads as one loop,
/// and asynchronous calls run it on a thread each. It needs only HttpCore and Jackson: Netty could
/// clash with the application's version, and Java's own `HttpClient` passes each request between
/// several threads.
///
/// - **It probes before it hedges.** If a node is quiet and a probe is late too, the request also
///   goes to the next node. A short timeout for each attempt would never let a large batch finish,
///   and hedging without a probe would double the load just when nodes are slow.
/// - **The outcome says whether a retry is safe**, so there is no retry policy to choose. The nodes
///   tell the client how long an Idempotency-Key lasts, because a setting in the client could
///   differ.
/// - **A write that may have been executed stays in doubt** (`WriteDoubt`). With an
///   Idempotency-Key, it is sent again only while the nodes remember that key, and never to a
///   cluster that has replaced the first. If no attempt settles it, it ends as unknown, even if the
///   last node says that it has done nothing.
/// - **Retries draw on a token bucket.** A request that finds it empty waits instead of failing,
///   since the next node could probably serve it. Bulk jobs adapt their concurrency and batch size
///   as TCP does.
/// - **Concurrent calls share a request** (`Sharing`), because HTTP is half of a read's cost. Only
///   a call's first attempt is shared, so the rules for retries stay in one place. An unordered
///   batch is as fast as a binary protocol on a socket, so REST stays the only one.
/// - **No request of a batch has a key twice.** An Idempotency-Key makes each write happen once,
///   but keeps no order, so a repeated read would see the write behind it.
/// - **Routing only orders the nodes.** The nodes compute the routes, and a stale route costs one
///   hop. Redirects, as in Redis Cluster, would fail behind NAT. Each node has its own share of the
///   connections, so a frozen one cannot take them all. A client that talks to a proxy learns no
///   addresses, because the proxy may add a token or keep an audit log. The command line does not
///   route, because an operator who names a node wants that node's view.
@NullMarked
package io.trefoil.client.http;

import org.jspecify.annotations.NullMarked;
