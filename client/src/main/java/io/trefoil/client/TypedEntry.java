package io.trefoil.client;

import java.time.Instant;
import java.util.Optional;

/**
 * Like an {@link Entry}, with the value as an object.
 *
 * @param version as in {@link Entry#version}
 * @param expires when the value expires, by the cluster's time; empty if it never does
 */
public record TypedEntry<T>(String key, T value, String version, Optional<Instant> expires) {}
