package io.trefoil.core.model.table;

import io.trefoil.core.model.Key;
import java.util.List;
import java.util.Optional;

/// Keys of a listing, in their order.
///
/// @param next the next page begins behind this key; empty if this is the last one
public record ListedPage(List<ListedKey> keys, Optional<Key> next) {}
