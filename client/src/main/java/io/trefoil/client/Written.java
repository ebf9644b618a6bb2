package io.trefoil.client;

/**
 * The result of a successful write.
 *
 * @param version the key's new version, for {@link WriteOptions#ifVersion}. It is opaque, and never
 *     reused
 * @param fencingToken a number that rises with each write of the key (docs/guides/locks.md); 0 for
 *     a delete, a fenced write, and any write in a batch or a transaction
 */
public record Written(String version, long fencingToken) {}
