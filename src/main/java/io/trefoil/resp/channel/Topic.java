package io.trefoil.resp.channel;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Glob;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import java.util.List;

/// What a client can subscribe to.
///
/// @param name a channel, or a pattern
public record Topic(Kind kind, Bytes name) {

  /// The channel on which a node tells its own clients of a new master. Every client may subscribe
  /// to it. None may publish on it, or it could send the others, with their tokens, to any server.
  public static final Topic SWITCH_MASTER = new Topic(Kind.CHANNEL, Bytes.of("+switch-master"));

  private static final int MAX_NAME_BYTES = 1_024;

  /// The three separate sets of names.
  public enum Kind {
    CHANNEL(""),
    PATTERN("p"),
    SHARD_CHANNEL("s");

    private final String letter;

    Kind(String letter) {
      this.letter = letter;
    }

    /// The name of a command or reply for this kind, such as `pmessage` for `message`.
    public String word(String plain) {
      return letter + plain;
    }
  }

  /// Refuses a name that is too long, with a [CommandException].
  public Topic {
    if (name.length() > MAX_NAME_BYTES) {
      throw new CommandException(
          "ERR A channel or pattern has at most " + MAX_NAME_BYTES + " bytes.");
    }
  }

  /// The channel of a PUBLISH or SPUBLISH.
  ///
  /// @throws CommandException if clients may not publish on it
  public static Topic ofPublish(List<Bytes> words) {
    var topic =
        new Topic(
            words.getFirst().is("SPUBLISH") ? Kind.SHARD_CHANNEL : Kind.CHANNEL, words.get(1));
    if (topic.equals(SWITCH_MASTER)) {
      throw new CommandException("NOPERM Only nodes publish on " + topic.name + ".");
    }
    return topic;
  }

  /// The right that a subscriber needs. A channel counts as the key with the same name.
  public Need toRead() {
    Bytes prefix = kind == Kind.PATTERN ? new Glob(name).prefix() : name;
    return equals(SWITCH_MASTER) ? Need.of(Role.READER) : Need.of(Role.READER, prefix.text());
  }
}
