/// The types of the watch machine that other packages may use: its messages, alarms and positions.
package io.trefoil.core.watch.protocol;
