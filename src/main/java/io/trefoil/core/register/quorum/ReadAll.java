package io.trefoil.core.register.quorum;

import io.trefoil.core.model.OperationKind;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.RegisterMessage.Ask;
import io.trefoil.core.register.protocol.RegisterMessage.Read;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RoundId;
import java.util.function.BiConsumer;

/// Asks every voter of a key what it holds, for a repair or for an operator. If some voter has not
/// answered after a few repetitions, the caller gets the answers of the others.
public final class ReadAll extends RoundTrip {

  private static final int MAX_REPEATS = 3;

  private final OperationKind kind;
  private final BiConsumer<Tally, RegisterTurn> then;

  /// @param kind [OperationKind#REPAIR] asks only for ballots
  /// @param then takes the answers, once
  public ReadAll(
      RoundTrips trips, Topic topic, OperationKind kind, BiConsumer<Tally, RegisterTurn> then) {
    super(trips, topic);
    this.kind = kind;
    this.then = then;
  }

  @Override
  protected Ask question(RoundId roundId, KeyLocation location) {
    return new Read(roundId, location, kind, false);
  }

  @Override
  protected void advance(boolean late, RegisterTurn turn) {
    if (tally.isUnanimous() || repeats >= MAX_REPEATS) {
      close(turn);
      then.accept(tally, turn);
    }
  }

  @Override
  protected void expired(RegisterTurn turn) {
    then.accept(tally, turn);
  }
}
