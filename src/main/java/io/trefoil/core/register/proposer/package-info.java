/// The proposer: applies the batches of all coordinators to a key, one round after the other.
package io.trefoil.core.register.proposer;
