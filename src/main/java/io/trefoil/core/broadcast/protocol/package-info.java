/// The messages and alarms of broadcasts.
package io.trefoil.core.broadcast.protocol;
