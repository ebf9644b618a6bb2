/// Sends and receives messages between nodes, over datagrams and TCP streams on one port. Begin
/// with [Transport]; delivery is not guaranteed, so the protocols above repeat what is lost.
///
/// ## Rejected alternatives
///
/// - **TLS and DTLS.** They need a certificate for each node and a handshake for each pair, and
///   Vert.x has no DTLS.
/// - **Random nonces under the shared key.** A busy cluster would send enough packets within hours
///   to risk a repetition.
/// - **A replay window for each sender.** It would be empty after a restart of the receiver, or
///   have to be on disk.
/// - **Counting failed connections instead of checking paths.** An idle cluster has none, and a
///   frozen member looks the same.
package io.trefoil.transport;
