/// What all HTTP requests have in common: a filter checks the target, and a mapper turns exceptions
/// into problem documents. The subpackages answer the requests.
///
/// A node listens for HTTP before it opens its store, so that a probe can tell a slow start from a
/// dead process. Single keys are served by a Vert.x route instead of a Jakarta REST resource,
/// because values are bytes, and nothing has to be negotiated or converted. The port for health
/// checks is Trefoil's own, because Quarkus fixes at build time whether its management port exists.
package io.trefoil.api;
