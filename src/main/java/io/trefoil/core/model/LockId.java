package io.trefoil.core.model;

/// Identifies one [KeyLock]. Once it has been released, no lock has the same id again.
public record LockId(Key key, Version version) {}
