package io.trefoil.resp.channel;

/// A connection that gets messages. Its methods are for any thread.
public interface Subscriber {

  /// Sends a message to the client.
  void receive(Delivery delivery);

  /// Ends the connection if it has subscribed to anything, because only that tells its client that
  /// it has missed messages.
  void messagesLost();
}
