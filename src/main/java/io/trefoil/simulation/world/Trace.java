package io.trefoil.simulation.world;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.Outcome;

/// One number for a whole run: a rolling hash over all events in their order. Runs with equal
/// hashes were equal.
///
/// For each input it hashes the time, the host, the kind, the sender and the hybrid time. Any other
/// difference soon shows in one of these. Kinds have fixed numbers instead of class names, so that
/// renaming a class leaves every hash as it was.
public final class Trace implements Observer {

  private static final long PRIME = 0x9e3779b97f4a7c15L;

  private long hash = PRIME;

  /// The hash so far.
  public long hash() {
    return hash;
  }

  @Override
  public void delivered(Host host, Input<Envelope, Alarm> input, long nanos) {
    mix(nanos);
    mix(host.number());
    mix(input);
  }

  @Override
  public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
    if (effect instanceof Effect.Reply<Envelope, Alarm, Write>(long number, Outcome outcome)) {
      mix(number);
      mix(label(outcome));
    }
  }

  @Override
  public void changed(Host host, long nanos) {
    mix(nanos);
    mix(host.number());
    mix(host.status().ordinal());
  }

  private void mix(Input<Envelope, Alarm> input) {
    switch (input) {
      case Input.Heard<Envelope, Alarm>(var _, Envelope envelope) -> {
        mix(envelope.from().bits());
        mix(envelope.run());
        mix(envelope.epoch());
        mix(envelope.at().bits());
      }
      case Input.Fired<Envelope, Alarm>(Alarm alarm, long late) -> {
        mix(label(alarm));
        mix(late);
      }
      case Input.Persisted<Envelope, Alarm>(long requestId) -> mix(2 * requestId);
      case Input.Fetched<Envelope, Alarm>(long requestId, var _) -> mix(2 * requestId + 1);
      case Input.Scanned<Envelope, Alarm>(long requestId, var page) -> {
        mix(2 * requestId + 1);
        mix(page.registers().size());
      }
      case Input.Unreadable<Envelope, Alarm>(long requestId, var _) -> mix(-requestId);
      case Input.Asked<Envelope, Alarm>(long number, _, _) -> mix(number);
      case Input.Told<Envelope, Alarm>(var notice) -> mix(label(notice));
    }
  }

  private static long label(Alarm alarm) {
    return switch (alarm) {
      case Alarm.OfMembership _ -> 1;
      case Alarm.OfMap _ -> 2;
      case Alarm.OfRegister _, Alarm.PulseDue _ -> 3;
      case Alarm.OfStabilization _ -> 4;
      case Alarm.OfListing _ -> 5;
      case Alarm.OfWatch _ -> 6;
      case Alarm.OfSnapshot _ -> 7;
      case Alarm.OfBroadcast _ -> 8;
    };
  }

  private static long label(Notice notice) {
    return switch (notice) {
      case Notice.Started _ -> 1;
      case Notice.SeedsResolved _ -> 2;
      case Notice.MapAdopted _ -> 3;
      case Notice.Commanded _ -> 4;
      case Notice.Leaving _ -> 5;
      case Notice.Restarting _ -> 6;
      case Notice.DiskMeasured _ -> 7;
      case Notice.Stopped _ -> 8;
      case Notice.WarmedUp _ -> 9;
      case Notice.CaughtUp _ -> 10;
    };
  }

  private static long label(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Found _ -> 1;
      case Outcome.Inspected _ -> 2;
      case Outcome.Done _ -> 3;
      case Outcome.Refused _, Outcome.Unchanged _, Outcome.Invalid _ -> 4;
      case Outcome.NotDone _ -> 5;
      case Outcome.Unknown _ -> 6;
      case Outcome.Listed _, Outcome.OfStore _ -> 7;
      case Outcome.Transacted _ -> 8;
    };
  }

  private void mix(long number) {
    hash = (hash ^ number) * PRIME;
    hash ^= hash >>> 29;
  }
}
