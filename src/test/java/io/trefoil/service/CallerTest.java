package io.trefoil.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.access.ClientRights;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.trefoil.service.Caller.Realm;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CallerTest {

  @Test
  void namesAndRealmsDoNotShareIdempotencyKeys() {
    List<Long> hashes =
        List.of(
            scoped(Realm.TOKEN_FILE, "shop", "10.0.0.1", 7),
            scoped(Realm.TOKEN_FILE, "shop", "10.0.0.1", 8),
            scoped(Realm.TOKEN_FILE, "bank", "10.0.0.1", 7),
            scoped(Realm.PROVIDER, "shop", "10.0.0.1", 7),
            scoped(Realm.TOKEN_FILE, "anyone", "10.0.0.1", 7),
            scoped(Realm.ANONYMOUS, "anyone", "10.0.0.1", 7));

    assertEquals(hashes, hashes.stream().distinct().toList());
  }

  @Test
  void aRetryMayComeFromAnotherAddress() {
    assertEquals(
        scoped(Realm.TOKEN_FILE, "shop", "10.0.0.1", 7),
        scoped(Realm.TOKEN_FILE, "shop", "10.0.0.2", 7));
    assertEquals(
        scoped(Realm.ANONYMOUS, "anyone", "127.0.0.1", 7),
        scoped(Realm.ANONYMOUS, "", "10.0.0.2", 7));
  }

  @Test
  void aRequestWithoutAnIdempotencyKeyGetsNone() {
    assertEquals(0, scoped(Realm.TOKEN_FILE, "shop", "10.0.0.1", 0));
  }

  @Test
  void onlyTheRequestsOfARestoreAreMarked() {
    var origin = new Caller.Origin(SocketAddress.inetSocketAddress(50_000, "10.0.0.1"), () -> "");
    var caller = new Caller(Realm.ANONYMOUS, ClientRights.ALL, origin, () -> true, null);
    Request delete = Request.of(new Operation.Delete(new Key("a"), new Condition.Present()));

    assertEquals(delete, caller.scoped(delete));
    assertEquals(delete.asRestore(true), caller.restoring().scoped(delete));
  }

  private static long scoped(Realm realm, String name, String address, long idempotency) {
    var origin = new Caller.Origin(SocketAddress.inetSocketAddress(50_000, address), () -> "");
    var delete = new Operation.Delete(new Key("a"), new Condition.Present());
    return new Caller(realm, new ClientRights(name, List.of()), origin, () -> true, null)
        .scoped(new Request(delete, Request.Ack.QUORUM, idempotency, 1))
        .idempotency();
  }

  @Test
  void atANodeWithoutTokensEachAddressOfItsOwnMachineIsAClient() {
    var origin = new Caller.Origin(SocketAddress.inetSocketAddress(50_000, "127.0.0.2"), () -> "");

    assertEquals(
        "127.0.0.2",
        new Caller(Realm.ANONYMOUS, ClientRights.ALL, origin, () -> true, null).client());
  }

  @Test
  void aUserOfAProviderDoesNotShareTheLimitsOfATokenWithItsName() {
    var rights = new ClientRights("shop", List.of());

    assertNotEquals(
        new Caller(Caller.Realm.TOKEN_FILE, rights, null, () -> true, null).client(),
        new Caller(Caller.Realm.PROVIDER, rights, null, () -> true, null).client());
  }

  @Test
  void aRefusalNamesMalformedRolesButNotThoseOfOtherPrograms() {
    List<String> malformed =
        List.of(
            "writer:",
            "writer:5%",
            "operator:a/",
            "reader:t",
            "Writer",
            "/writer",
            "writer orders/");
    var origin = new Caller.Origin(SocketAddress.inetSocketAddress(1, "10.0.0.1"), () -> "");
    for (String role : malformed) {
      var rights = ClientRights.ofRoles("ann", List.of(role, "offline_access", "reader-of-mail"));
      var caller = new Caller(Realm.PROVIDER, rights, origin, () -> true, new AccessLog());
      var need = new Need(Role.READER, Optional.empty());
      String detail =
          assertThrows(ProblemException.class, () -> caller.require(need)).problem().detail();
      assertTrue(detail.contains("Its role '" + role + "' does not count: "), detail);
      assertFalse(detail.contains("offline") || detail.contains("mail"), detail);
    }
  }
}
