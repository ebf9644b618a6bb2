package io.trefoil.core.listing.protocol;

/// The alarms of the listing machine.
public sealed interface ListingAlarm {

  /// A listing still lacks answers: it asks again, or fails if its deadline has come.
  ///
  /// @param number the listing's [ListingMessage#number]
  record RepeatDue(long number) implements ListingAlarm {}

  /// The count with this number has waited long enough for its voters.
  record CountDue(long number) implements ListingAlarm {}
}
