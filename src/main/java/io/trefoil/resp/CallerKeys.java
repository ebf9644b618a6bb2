package io.trefoil.resp;

import io.trefoil.core.model.Key;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.KeyName;
import io.trefoil.redis.program.KeyAccess;
import io.trefoil.runtime.access.Grant;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.trefoil.service.Caller;
import io.trefoil.service.problem.ProblemException;
import java.util.List;

/// The keys and channels that a caller's programs may use.
record CallerKeys(Caller caller) implements KeyAccess {

  @Override
  public Key locate(KeyName name, boolean toWrite) {
    try {
      Key key = caller.stored(name.database(), name.name().array());
      caller.require(Need.of(toWrite ? Role.WRITER : Role.READER, key.text()));
      return key;
    } catch (ProblemException refused) {
      throw new CommandException(ErrorReplies.of(refused).text() + " Nothing was written.");
    }
  }

  /// The prefixes of the channels on which the caller may publish.
  List<Bytes> channels() {
    return caller.grants().stream()
        .map(Grant::prefix)
        .filter(prefix -> caller.may(Need.of(Role.WRITER, prefix)))
        .map(Bytes::of)
        .toList();
  }
}
