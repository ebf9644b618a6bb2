/// The commands for scripts, and the registers in which all nodes find a script by its hash.
package io.trefoil.resp.scripting;
