package io.trefoil.core.register.protocol;

/// How many operations of its clients a node works on at once.
///
/// @param minSlots the lower bound of the adaptive limit, at which a node also starts. A small
///   operation takes one slot
/// @param maxSlots the upper bound. A higher one makes batches of messages and writes larger, but
///   takes more memory and makes each operation slower
/// @param maxOpen the most operations that may have begun and have no answer, including those that
///   have given up their slots. Further ones are refused as overloaded
public record AdmissionSettings(int minSlots, int maxSlots, int maxOpen) {

  /// About the settings of a node with the default memory.
  public static final AdmissionSettings DEFAULT = adaptive(88, 10_000);

  private static final int MIN_SLOTS = 4;
  private static final int MAX_SLOTS = 256;

  /// A limit that adapts to the speed of the cluster.
  ///
  /// @param room the number of slots for which there is memory
  public static AdmissionSettings adaptive(int room, int maxOpen) {
    return new AdmissionSettings(MIN_SLOTS, Math.clamp(room, MIN_SLOTS, MAX_SLOTS), maxOpen);
  }

  /// A limit that does not adapt.
  public static AdmissionSettings fixed(int slots, int maxOpen) {
    return new AdmissionSettings(slots, slots, maxOpen);
  }
}
