/// The layer between the client protocols and the node: rights, rate limits, fairness and memory
/// limits. It does not depend on any protocol. Begin with [KeyService].
///
/// Both ports get a `Caller` from the `Authenticator`, and reach keys only through `KeyService`. So
/// no port can forget a check.
///
/// Tokens are in a file of hashes. If they were in the store, nobody could authorize the repair of
/// a cluster that has lost its quorum. Plain SHA-256 is enough for 32 random bytes. An identity
/// provider is optional, because it is another service that must run first. A listing beyond a
/// role's prefix is refused instead of shortened, because a client could take a shortened list for
/// all keys.
///
/// A node that cannot authenticate other machines refuses to serve them. A warning would not do,
/// since people do not read the log of a node that works.
package io.trefoil.service;
