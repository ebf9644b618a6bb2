package io.trefoil.quarkus;

import java.util.Optional;

/**
 * The state of a watched key.
 *
 * @param value empty if the key has no value
 */
public record KeyState<T>(String key, Optional<T> value) {}
