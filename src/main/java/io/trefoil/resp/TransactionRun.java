package io.trefoil.resp;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Key;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Reply;
import io.trefoil.redis.ReplyEncoder;
import io.trefoil.redis.program.ProgramAnswer;
import io.trefoil.redis.program.WatchedState;
import io.trefoil.service.Budget;
import io.trefoil.service.ClientMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// One EXEC. All commands on keys are one program, which takes effect atomically. Then the other
/// commands run and the scripts' messages are sent, in the order of the transaction.
final class TransactionRun {
  private final Session session;
  private final Budget.Hold memory;
  private final List<AllowedCommand> program = new ArrayList<>();

  /// For each queued command, what gives its reply after the program has run.
  private final List<Function<ProgramAnswer.Replies, Uni<Reply>>> endings = new ArrayList<>();

  private long keptBytes;
  private long scriptBytes;

  TransactionRun(Session session) {
    this.session = session;
    this.memory = session.memory().answers().open(session.client());
  }

  Uni<Reply> run(List<RespTransaction.Queued> queued, Map<Key, WatchedState> watched) {
    return Multi.createFrom()
        .iterable(queued)
        .onItem()
        .call(this::plan)
        .onItem()
        .ignoreAsUni()
        .chain(() -> new ProgramCall(session, program, watched).run())
        .chain(
            answer ->
                answer
                    .map(this::replies)
                    .map(session::inParts)
                    .orElseGet(() -> Uni.createFrom().item(Reply.NULL_ARRAY)))
        .onTermination()
        .invoke(memory::close);
  }

  /// As in Redis, a command's own error leaves the others in effect.
  private Uni<?> plan(RespTransaction.Queued next) {
    return switch (next.command().body()) {
      case PortCommand.Planned(var function) ->
          Uni.createFrom()
              .deferred(() -> function.apply(session, next.words()))
              .onFailure(CommandException.class)
              .recoverWithItem(error -> new CommandPlan.Answered(ErrorReplies.of(error)))
              .invoke(this::add);
      case PortCommand.Alone(var function, _) -> {
        endings.add(_ -> function.apply(session, next.words()).map(this::keep));
        yield Uni.createFrom().voidItem();
      }
    };
  }

  private void add(CommandPlan plan) {
    switch (plan) {
      case CommandPlan.Answered(Reply reply) -> {
        Reply kept = keep(reply);
        endings.add(_ -> Uni.createFrom().item(kept));
      }
      case CommandPlan.Run(var words) -> {
        int index = program.size();
        program.add(session.allow(words));
        if (program.getLast().isScript()) {
          // Each EVALSHA may have got its own copy of its script.
          scriptBytes += words.get(1).length();
          ProgramCall.requireFits(scriptBytes);
          memory.grow(words.get(1).length());
        }
        endings.add(
            answer ->
                session
                    .publish(
                        answer.publications().stream()
                            .filter(each -> each.command() == index)
                            .toList())
                    .replaceWith(answer.replies().get(index)));
      }
    }
  }

  /// The program has taken effect, so a failure from here on is only the reply of one command.
  private Uni<Reply> replies(ProgramAnswer.Replies answer) {
    return Multi.createFrom()
        .iterable(endings)
        .onItem()
        .transformToUniAndConcatenate(
            ending ->
                Uni.createFrom()
                    .<Reply>deferred(() -> ending.apply(answer))
                    .onFailure()
                    .recoverWithItem(error -> ErrorReplies.of(ErrorReplies.withoutNoAuth(error))))
        .collect()
        .asList()
        .map(Reply.Array::new);
  }

  /// Counts a reply until the run ends, and throws if there is no memory for it.
  private Reply keep(Reply reply) {
    byte[] encoded = ReplyEncoder.encode(reply, session.protocol());
    keptBytes += encoded.length;
    if (keptBytes > ClientMemory.SMALL_BYTES) {
      memory.grow(encoded.length);
    }
    return new Reply.Encoded(Bytes.of(encoded));
  }
}
