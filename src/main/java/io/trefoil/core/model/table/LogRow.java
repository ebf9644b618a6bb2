package io.trefoil.core.model.table;

/// The next change in the change log on disk. It is stored in the same write as its register.
///
/// @param number the number of the change, which becomes [LogHead#end]
/// @param first the new [LogHead#first]; older changes are no longer needed
public record LogRow(long number, HeldKey change, long first) {}
