/// Sends this node's broadcasts, and collects their answers.
package io.trefoil.core.broadcast.sender;
