package io.trefoil.core.map.consensus;

import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// The resolved seeds, what each says about itself, and which ones do not answer.
public final class GenesisSeeds {

  /// A seed that has not answered for this many periods counts as missing.
  private static final int MAX_SILENT_PERIODS = 3;

  private final MapMember self;
  private final int configured;
  private final TreeMap<Address, MapMember> members = new TreeMap<>();
  private final TreeMap<Address, Integer> silence = new TreeMap<>();

  /// The seeds of each seed, as it says.
  private final TreeMap<Address, List<Address>> lists = new TreeMap<>();

  private List<Address> addresses = List.of();

  GenesisSeeds(MapMember self, int configured) {
    this.self = self;
    this.configured = configured;
  }

  void resolved(List<Address> resolved) {
    List<Address> before = addresses;
    addresses = resolved.stream().distinct().sorted().toList();
    if (!addresses.equals(before)) {
      lists.clear();
    }
    members.keySet().retainAll(addresses);
    if (includeSelf()) {
      members.put(self.address(), self);
    }
  }

  /// The addresses in order, without duplicates.
  List<Address> addresses() {
    return addresses;
  }

  /// The addresses of the other seeds.
  public List<Address> others() {
    return addresses.stream().filter(address -> !address.equals(self.address())).toList();
  }

  /// Whether this node is a seed.
  boolean includeSelf() {
    return addresses.contains(self.address());
  }

  /// The number of seeds before this one.
  int rank() {
    return addresses.indexOf(self.address());
  }

  /// @param list the seeds that this one has
  void heard(MapMember member, List<Address> list) {
    if (addresses.contains(member.address())) {
      members.put(member.address(), member);
      lists.put(member.address(), list);
      silence.put(member.address(), 0);
    }
  }

  void periodPassed() {
    silence.replaceAll((_, periods) -> periods + 1);
  }

  /// The seeds that have not answered for some periods, or never.
  public List<Address> unheard() {
    return others().stream()
        .filter(seed -> silence.getOrDefault(seed, MAX_SILENT_PERIODS) >= MAX_SILENT_PERIODS)
        .toList();
  }

  /// A message that says why these seeds can never found a cluster, even if all of them answer.
  /// Empty if they can.
  public Optional<String> failureReason() {
    if (addresses.size() != configured) {
      return Optional.of(
          "%d seeds are configured, and they resolve to %d addresses: %s"
              .formatted(configured, addresses.size(), addresses));
    }
    return sameIds(members.values()).or(() -> sameNames(members.values())).or(this::differentLists);
  }

  /// A seed without a list is still resolving its names.
  private Optional<String> differentLists() {
    return lists.entrySet().stream()
        .filter(entry -> includeSelf() && !entry.getKey().equals(self.address()))
        .filter(entry -> !entry.getValue().isEmpty() && !entry.getValue().equals(addresses))
        .findFirst()
        .map(
            entry ->
                ("the seed at %s has other seeds: %s instead of %s. Compare the lists of all nodes,"
                        + " and how the names resolve there")
                    .formatted(entry.getKey(), entry.getValue(), addresses));
  }

  /// Two seeds with the same id are one node with two addresses, or a copied data directory.
  static Optional<String> sameIds(Collection<MapMember> members) {
    return shared("id", MapMember::id, members);
  }

  /// Names must be unique: operators use them, and a new node replaces a lost one of the same name.
  static Optional<String> sameNames(Collection<MapMember> members) {
    return shared("name", MapMember::name, members);
  }

  private static <P> Optional<String> shared(
      String what, Function<MapMember, P> property, Collection<MapMember> members) {
    var having = new LinkedHashMap<P, List<Address>>();
    for (var member : members) {
      having.computeIfAbsent(property.apply(member), _ -> new ArrayList<>()).add(member.address());
    }
    return having.entrySet().stream()
        .filter(entry -> entry.getValue().size() > 1)
        .findFirst()
        .map(e -> "the seeds at %s have the same %s: %s".formatted(e.getValue(), what, e.getKey()));
  }
}
