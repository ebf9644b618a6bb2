package io.trefoil.client;

/**
 * The result of {@link Trefoil#size}.
 *
 * @param keys how many keys have a value
 * @param bytes the size of these keys and their values, in one replica
 */
public record Size(long keys, long bytes) {}
