/// The one pool of heap memory for all that clients can make a node hold. Begin with [MemoryPool].
package io.trefoil.core.memory;
