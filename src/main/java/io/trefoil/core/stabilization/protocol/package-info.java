/// The part of stabilization that other packages use: messages, alarms and settings. Nothing here
/// decides anything.
package io.trefoil.core.stabilization.protocol;
