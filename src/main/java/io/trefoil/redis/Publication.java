package io.trefoil.redis;

import java.util.List;

/// A message that a script has published. It is sent after the script's writes are committed.
///
/// @param command the index of the script among the commands of its program
/// @param words the command PUBLISH or SPUBLISH, the channel, and the message
public record Publication(int command, List<Bytes> words) {}
