/// The types through which other packages use the register machine: its messages, alarms, disk
/// writes and settings. This package contains no protocol logic.
package io.trefoil.core.register.protocol;
