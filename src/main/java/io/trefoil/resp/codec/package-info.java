/// Reads commands from the bytes of a connection. Begin with [CommandDecoder].
package io.trefoil.resp.codec;
