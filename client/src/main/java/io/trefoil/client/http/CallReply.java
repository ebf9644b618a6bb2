package io.trefoil.client.http;

/** The response to one call: a whole {@link HttpReply}, or its part of a shared one. */
sealed interface CallReply permits HttpReply, SharedReply {
  int status();

  /** A header's value; empty text if there is none. */
  String header(String name);

  byte[] body();
}
