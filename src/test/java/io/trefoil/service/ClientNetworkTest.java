package io.trefoil.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.trefoil.runtime.access.ClientRights;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientNetworkTest {

  @Test
  void callersWithoutANameAreToldApartByTheirAddress() {
    assertNotEquals(clientAt("10.0.0.1", ""), clientAt("10.0.0.2", ""));
    assertEquals(clientAt("10.0.0.1", "shop"), clientAt("10.0.0.2", "shop"));
  }

  private static String clientAt(String address, String name) {
    var origin = new Caller.Origin(SocketAddress.inetSocketAddress(50_000, address), () -> "");
    return new Caller(
            Caller.Realm.TOKEN_FILE, new ClientRights(name, List.of()), origin, () -> true, null)
        .client();
  }

  @Test
  void addressesOfOneIpv6NetworkAreOneClient() {
    assertEquals(network("2001:db8:0:1::1"), network("2001:db8:0:1:ffff::2"));
    assertNotEquals(network("2001:db8:0:1::1"), network("2001:db8:0:2::1"));
  }

  @Test
  void everyIpv4AddressIsAClientOfItsOwn() {
    assertNotEquals(network("10.0.0.1"), network("10.0.0.2"));
  }

  private static String network(String address) {
    return ClientNetwork.of(InetAddress.ofLiteral(address));
  }
}
