/// The statistics and timelines that nodes exchange for display to people. The core only transports
/// them; the hosts produce and read them.
package io.trefoil.core.model.report;
