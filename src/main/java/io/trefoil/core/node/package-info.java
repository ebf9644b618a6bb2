/// One node of the store: seven protocol machines, composed into a single machine. Start reading at
/// [Node], which routes inputs to the machines and wraps their effects.
package io.trefoil.core.node;
