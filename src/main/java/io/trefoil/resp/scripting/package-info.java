/// The Redis port's commands for scripts, and the store in which every node finds a script by its
/// hash.
package io.trefoil.resp.scripting;
