/// Who is at the other end of an HTTP request: its caller, and its certificate.
///
/// `AccessPolicy` is a plain filter, because Quarkus's handlers for security would cost processor
/// time on every request for a key. A path that `AccessPolicy` does not know needs the operator's
/// role, so a new endpoint is closed until somebody opens it.
///
/// The node loads its TLS files itself (`ServerTls`). Quarkus would accept a key that does not fit
/// its certificate, and cut connections during a reload. New files give a whole new TLS context,
/// because otherwise a client could resume its session after its issuer was removed. The price is
/// that there are no key stores, encrypted keys or revocation lists, and that an open connection
/// outlasts the trust in its client's certificate.
package io.trefoil.api.access;
