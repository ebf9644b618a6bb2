package io.trefoil.client;

/**
 * A write that was done.
 *
 * @param version the key's new version
 * @param fencingToken rises with each write of the key; 0 after a delete and in a batch
 */
public record Written(String version, long fencingToken) {}
