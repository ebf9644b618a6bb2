package io.trefoil.api.cluster;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Version;
import io.trefoil.runtime.view.KeyView;
import java.util.List;
import java.util.stream.IntStream;

/// The partition of a key, and what each of its replicas stores, as JSON. Unknown values are null.
///
/// @param key the key
/// @param ringPosition its place on the ring, 16 hexadecimal digits
/// @param partition its partition; null while no map is known
/// @param epoch the map epoch of the partition's last change of voters
/// @param replicas its voters in ring order
public record KeyAnswer(
    String key, String ringPosition, Integer partition, long epoch, List<Replica> replicas) {

  private static final List<String> ROLES = List.of("primary", "secondary", "tertiary");

  /// One voter of the key.
  ///
  /// @param role primary, secondary, tertiary, or voter for any further one
  /// @param id its identity
  /// @param name the operator's name for it
  /// @param alive whether membership considers it alive
  /// @param answered whether it answered this request
  /// @param accepted the ballot that it last accepted; null if there is none or it did not answer
  /// @param version the version that it stores, as in an ETag; null if there is none or it did not
  ///   answer
  /// @param complete whether its replica of the partition is complete, by its last report to the
  ///   council; null if unknown
  /// @param deleted whether it stores a tombstone
  public record Replica(
      String role,
      String id,
      String name,
      boolean alive,
      boolean answered,
      String accepted,
      String version,
      Boolean complete,
      boolean deleted) {

    private static Replica of(int place, KeyView.Replica replica) {
      return new Replica(
          place < ROLES.size() ? ROLES.get(place) : "voter",
          replica.id().toString(),
          replica.name(),
          replica.alive(),
          replica.accepted().isPresent(),
          replica.accepted().filter(b -> b.above(Ballot.ZERO)).map(Ballot::toString).orElse(null),
          replica.version().map(Version::tag).orElse(null),
          replica.complete().orElse(null),
          replica.deleted());
    }
  }

  /// Converts a view.
  static KeyAnswer of(KeyView view) {
    return new KeyAnswer(
        view.key().text(),
        "%016x".formatted(view.ringPosition()),
        view.partition() < 0 ? null : view.partition(),
        view.epoch(),
        IntStream.range(0, view.replicas().size())
            .mapToObj(place -> Replica.of(place, view.replicas().get(place)))
            .toList());
  }
}
