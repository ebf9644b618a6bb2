/// The types through which other packages use stabilization: its messages, alarms, settings and
/// checksums. This package contains no protocol logic.
package io.trefoil.core.stabilization.protocol;
