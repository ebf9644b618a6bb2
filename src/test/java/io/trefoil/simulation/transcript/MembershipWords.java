package io.trefoil.simulation.transcript;

import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipMessage;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Texts for the messages of membership.
record MembershipWords(Names names) {

  String of(MembershipMessage message) {
    return switch (message) {
      case MembershipMessage.Ping m ->
          "Ping "
              + names.number(m.number())
              + ", meant for "
              + names.node(m.target())
              + ", I am "
              + claim(m.sender())
              + claims(m.claims());
      case MembershipMessage.Ack m ->
          "Ack " + names.number(m.number()) + " from " + claim(m.responder()) + claims(m.claims());
      case MembershipMessage.Relay m ->
          "Relay "
              + names.number(m.number())
              + ": try "
              + names.peer(m.target())
              + " within "
              + m.timeout().toMillis()
              + " ms"
              + claims(m.claims());
      case MembershipMessage.Nack m -> "Nack " + names.number(m.number());
      case MembershipMessage.WrongTarget m ->
          "WrongTarget "
              + names.number(m.number())
              + ": not "
              + names.node(m.meant())
              + ", I am "
              + claim(m.sender());
      case MembershipMessage.Gossip m -> "Gossip" + claims(m.claims());
      case MembershipMessage.Join m ->
          "Join " + names.number(m.number()) + ", I am " + claim(m.sender());
      case MembershipMessage.Welcome m ->
          "Welcome "
              + names.number(m.number())
              + ", I am "
              + claim(m.sender())
              + claims(m.claims());
      case MembershipMessage.Compare _ -> "Compare digests";
      case MembershipMessage.Differ m ->
          "Differ in " + m.buckets().size() + " buckets" + claims(m.claims());
      case MembershipMessage.Reconcile m -> "Reconcile" + claims(m.claims());
    };
  }

  private String claims(List<Claim> claims) {
    return claims.isEmpty()
        ? ""
        : claims.stream().map(this::claim).collect(Collectors.joining(", ", "; claims: ", ""));
  }

  /// Subject, state, run.incarnation, and the accuser if it is not the subject.
  private String claim(Claim claim) {
    String accuser =
        claim.accuser().equals(claim.subject()) ? "" : " says " + names.node(claim.accuser());
    return names.node(claim.subject())
        + " "
        + claim.state().name().toLowerCase(Locale.ROOT)
        + " "
        + claim.run()
        + "."
        + claim.incarnation()
        + accuser;
  }
}
