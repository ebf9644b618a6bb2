/// What other packages may see of the register machine: messages, alarms, writes, settings. Nothing
/// here decides anything.
package io.trefoil.core.register.protocol;
