/// Files on the local disk: who may read and use them, how they are written as a whole, and what is
/// wrong when they cannot be used. The node and the command line have this in common.
package io.trefoil.files;
