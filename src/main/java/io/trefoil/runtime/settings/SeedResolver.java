package io.trefoil.runtime.settings;

import io.trefoil.core.model.Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Resolves the host names of the seeds. This is repeated, because names get new addresses when
/// nodes move. It waits for name servers, so it must not run on an event loop.
///
/// If a name has several addresses of one family, all of them count. Such a name cannot tell seeds
/// apart, and the founding of a cluster must notice that.
public final class SeedResolver {

  private final List<Address> seeds;
  private final String ownName;
  private final Address own;
  private final Optional<SeedDiscovery> discovery;

  /// A resolver for one list of seeds.
  ///
  /// @param own this node's address. If a name has addresses of both families, those of its family
  ///   are used
  /// @param discovery a load balancer in front of the nodes' health ports, if there is one
  public SeedResolver(
      List<Address> seeds, String ownName, Address own, Optional<Address> discovery) {
    this.seeds = seeds;
    this.ownName = ownName;
    this.own = own;
    this.discovery = discovery.map(SeedDiscovery::new);
  }

  /// Switches off Java's own cache of host names, for the whole process. This has an effect only
  /// before the first name is looked up.
  ///
  /// Java keeps an address for 30 s and a failure for 10 s, in addition to the time that the name
  /// server keeps them. A seed that has just started or moved would be found that much later. A
  /// node needs no such cache: it keeps the addresses that it uses, and looks them up again every
  /// few seconds.
  public static void disableJavaCache() {
    // Setting a security property starts the logging, which looks up this machine's name. A second
    // one would come too late. Only the time for failures needs one, because java.security sets it.
    System.setProperty("sun.net.inetaddr.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  /// The result of resolving.
  ///
  /// @param addresses the addresses of all names that could be resolved
  /// @param unknown the names that could not
  public record Resolved(List<Address> addresses, List<String> unknown) {}

  /// Resolves all names.
  ///
  /// @param isSearching whether the node has yet to find its cluster. A seed whose host name begins
  ///   with the name of a node and a dot is then where that node says it is, if there is a
  ///   [SeedDiscovery]
  public Resolved resolve(boolean isSearching) {
    Map<String, String> discovered = new LinkedHashMap<>();
    if (isSearching && discovery.isPresent()) {
      discovered.putAll(discovery.get().ask());
      // Not every network lets a node reach itself through a load balancer.
      discovered.put(ownName, own.host());
    } else {
      discovery.ifPresent(SeedDiscovery::forget);
    }
    List<String> unknown = new ArrayList<>();
    List<Address> addresses =
        seeds.stream().flatMap(seed -> lookUp(seed, discovered, unknown)).distinct().toList();
    return new Resolved(addresses, unknown);
  }

  private Stream<Address> lookUp(
      Address seed, Map<String, String> discovered, List<String> unknown) {
    boolean prefersIpv6 = own.host().contains(":");
    String host = discovered.getOrDefault(seed.host().split("\\.", 2)[0], seed.host());
    try {
      List<InetAddress> all = List.of(InetAddress.getAllByName(host));
      List<InetAddress> preferred =
          all.stream().filter(one -> one instanceof Inet6Address == prefersIpv6).toList();
      return (preferred.isEmpty() ? all : preferred)
          .stream().map(one -> new Address(one.getHostAddress(), seed.port()));
    } catch (UnknownHostException _) {
      unknown.add(seed.host());
      return Stream.empty();
    }
  }
}
