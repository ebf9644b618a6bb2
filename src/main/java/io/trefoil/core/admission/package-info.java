/// The parts of admission control that know nothing of keys: an adaptive concurrency limit, and a
/// fair queue in front of it (docs/internals/overload.md).
package io.trefoil.core.admission;
