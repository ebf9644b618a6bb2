package io.trefoil.core.model.table;

import io.trefoil.core.model.StoredRegister;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// One page of the registers of a [Selection].
///
/// @param registers in the order of the selection
/// @param last whether the selection ends with this page
/// @param sums present only for [Selection.Sizes]
public record ScanPage(List<StoredRegister> registers, boolean last, Optional<IndexSums> sums) {

  /// A page of registers.
  public ScanPage(List<StoredRegister> registers, boolean last) {
    this(registers, last, Optional.empty());
  }

  /// A page of [Selection.Sizes].
  public ScanPage(IndexSums sums) {
    this(List.of(), sums.end().isEmpty(), Optional.of(sums));
  }

  /// Takes registers from an iterator until the page has reached a size. It takes at least one, if
  /// there is any.
  ///
  /// @param maxBytes the approximate size of the page. The last register may exceed it
  public static ScanPage take(Iterator<StoredRegister> from, int maxBytes) {
    return take(from, Integer.MAX_VALUE, maxBytes, UnaryOperator.identity());
  }

  /// Like [#take], but with at most `most` registers.
  public static ScanPage take(Iterator<StoredRegister> from, int most, int maxBytes) {
    return take(from, most, maxBytes, UnaryOperator.identity());
  }

  /// Like [#take], but keeps only a part of each register, so that many pages fit into memory.
  ///
  /// @param most the maximum number of registers
  /// @param maxBytes approximately how much is read, including what is not kept
  public static ScanPage take(
      Iterator<StoredRegister> from, int most, int maxBytes, UnaryOperator<StoredRegister> kept) {
    var taken = new ArrayList<StoredRegister>();
    long bytes = 0;
    while (from.hasNext() && (taken.isEmpty() || taken.size() < most && bytes < maxBytes)) {
      StoredRegister next = from.next();
      taken.add(kept.apply(next));
      bytes += next.bytes();
    }
    return new ScanPage(taken, !from.hasNext());
  }
}
