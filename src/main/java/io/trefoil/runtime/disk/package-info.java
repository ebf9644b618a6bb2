/// Checks a data directory that no node is using for damage. `trefoil check-disk` runs the check.
package io.trefoil.runtime.disk;
