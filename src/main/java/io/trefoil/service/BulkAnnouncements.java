package io.trefoil.service;

import io.smallrye.mutiny.Uni;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.trefoil.runtime.view.BulkOperation;
import io.trefoil.runtime.view.BulkOperation.Action;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.OptionalInt;

/// Puts the work of clients on many keys into the audit log and on the timeline, before it begins.
@Singleton
public final class BulkAnnouncements {

  /// A flood of lines would rotate the admin commands out of the log, but none may be left out. So
  /// a client that announces more is delayed.
  private static final int PER_SECOND = 50;

  private final NodeFacade node;
  private final AccessLog log;
  private final RateLimit rate;

  /// Announcements at one node.
  @Inject
  public BulkAnnouncements(NodeFacade node, AccessLog log, Vertx vertx) {
    this.node = node;
    this.log = log;
    this.rate =
        new RateLimit(
            vertx,
            OptionalInt.of(PER_SECOND),
            "bulk-operations-per-second",
            "at most " + PER_SECOND + " bulk operations a second");
  }

  /// Announces a loop of the client. A backup needs the role `backup`, as its snapshot does. The
  /// other actions need the role `writer` for the prefix.
  ///
  /// @param prefix empty for all keys
  public Uni<Void> announce(Caller caller, Action action, String prefix) {
    caller.require(action == Action.BACKUP ? Need.of(Role.BACKUP) : Need.of(Role.WRITER, prefix));
    return note(caller, action, prefix, Optional.empty());
  }

  /// Announces a flush, whose rights must have been checked.
  ///
  /// @param database its number, or `all`
  public Uni<Void> announceFlush(Caller caller, String database) {
    return note(caller, Action.FLUSH, "", Optional.of(database));
  }

  private Uni<Void> note(Caller caller, Action action, String prefix, Optional<String> database) {
    var operation =
        new BulkOperation(
            action,
            prefix,
            database,
            caller.publicName(),
            caller.host(),
            caller.may(Need.of(Role.OPERATOR)));
    return rate.await(
        caller.client(),
        1,
        _ -> {
          log.begins(caller, operation.wish(true));
          node.note(operation);
          return Uni.createFrom().voidItem();
        });
  }
}
