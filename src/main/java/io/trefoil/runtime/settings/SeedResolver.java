package io.trefoil.runtime.settings;

import io.trefoil.core.model.Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Resolves the host names of the seeds. This is repeated, because names get new addresses when
/// nodes move. It waits for name servers, so it must not run on an event loop.
///
/// If a name has several addresses of one family, all of them count. Such a name cannot tell seeds
/// apart, and the founding of a cluster must notice that.
public final class SeedResolver {

  private final List<Address> seeds;
  private final boolean prefersIpv6;

  /// A resolver for one list of seeds.
  ///
  /// @param prefersIpv6 which addresses to use if a name has both kinds
  public SeedResolver(List<Address> seeds, boolean prefersIpv6) {
    this.seeds = seeds;
    this.prefersIpv6 = prefersIpv6;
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
  public Resolved resolve() {
    List<String> unknown = new ArrayList<>();
    List<Address> addresses =
        seeds.stream().flatMap(seed -> lookUp(seed, unknown)).distinct().toList();
    return new Resolved(addresses, unknown);
  }

  private Stream<Address> lookUp(Address seed, List<String> unknown) {
    try {
      List<InetAddress> all = List.of(InetAddress.getAllByName(seed.host()));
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
