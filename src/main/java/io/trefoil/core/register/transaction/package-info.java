/// Transactions over several keys, made of changes of single keys (docs/internals/transactions.md).
/// The protocol is in `Attempt`.
package io.trefoil.core.register.transaction;
