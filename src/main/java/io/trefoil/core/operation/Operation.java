package io.trefoil.core.operation;

import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.DecidedWrite;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.Lane;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.BiFunction;

/// An operation on one key, or a [Transaction] on several.
public sealed interface Operation {

  /// The key.
  Key key();

  /// The size of the value or the program that it carries, in bytes; 0 if it has none.
  default int valueBytes() {
    return switch (this) {
      case Put put -> put.value().bytes().length;
      case Call call -> call.program().length;
      case Get _, Inspect _, Delete _, Add _, Expire _, Check _ -> 0;
      case TransactionStep.Offer offer -> offer.stage().bytes();
      case TransactionStep step -> DecidedWrite.bytesOf(step.writes());
      case Transaction transaction -> transaction.bytes();
    };
  }

  /// The lane of the batches that carry it to a proposer.
  default Lane lane() {
    return Lane.ORDINARY;
  }

  /// The kind under which the operation appears in the operation log and the metrics.
  default OperationKind kind() {
    return switch (this) {
      case Get _, Check _ -> OperationKind.READ;
      case Inspect _ -> OperationKind.INSPECT;
      case Delete _ -> OperationKind.DELETE;
      case Add _ -> OperationKind.ADD;
      case Call _ -> OperationKind.CALL;
      case Expire _ -> OperationKind.EXPIRE;
      case Put(_, _, Condition condition) ->
          switch (condition) {
            case Condition.Always _ -> OperationKind.WRITE;
            case Condition.Absent _ -> OperationKind.CREATE;
            case Condition.Present _, Condition.VersionIn _ -> OperationKind.UPDATE;
          };
      case Transaction _ -> OperationKind.TRANSACTION;
      case TransactionStep.Lock _, TransactionStep.Offer _, TransactionStep.Pin _ ->
          OperationKind.LOCK;
      case TransactionStep.Commit _ -> OperationKind.COMMIT;
      case TransactionStep.Release _, TransactionStep.Abort _ -> OperationKind.RELEASE;
    };
  }

  /// Reads the key.
  ///
  /// @param consistency the guarantee for the answer
  record Get(Key key, Consistency consistency) implements Operation {}

  /// Asks every voter for its register, for users who want to see how the store works. The result
  /// is not linearizable.
  record Inspect(Key key) implements Operation {}

  /// Makes its [OperationList] fail unless the condition holds. It cannot be executed on its own.
  ///
  /// @param claim a parameter such as `claim=17`. The check also passes for any value whose media
  ///   type ends with it, so that a lock's holder need not know the version of its last renewal
  record Check(Key key, Condition condition, Optional<String> claim) implements Operation {

    /// A check of the condition alone.
    public Check(Key key, Condition condition) {
      this(key, condition, Optional.empty());
    }

    /// Whether it passes for a key's visible record.
    public boolean passes(Optional<Record> current) {
      Optional<String> type = current.flatMap(Record::value).map(Value::contentType);
      return condition.holdsFor(current.map(Record::version))
          || claim.isPresent()
              && type.filter(each -> each.endsWith("; " + claim.get())).isPresent();
    }
  }

  /// A function from the records of several keys to writes and a result. It takes effect as a
  /// whole, at one instant (docs/internals/transactions.md). It runs at its coordinator, perhaps
  /// more than once, so it has no side effects.
  non-sealed interface Transaction extends Operation {
    /// The limit of [#size].
    int MAX_SIZE = KeyLock.RESERVED_VERSIONS;

    /// The limit on the total size of the values that it writes, in bytes.
    int MAX_WRITE_BYTES = Value.MAX_BYTES;

    /// The limit on the total size of the values that it reads, in bytes.
    int MAX_READ_BYTES = 4 << 20;

    /// The limit on the total size of the values that an [optional][#isOptional] transaction locks,
    /// in bytes. A lock is stored and sent with its key's value, even if nobody needs that.
    int MAX_OPTIONAL_BYTES = 512 << 10;

    /// The keys that it is known to use; at least one. It may ask its workspace for others too.
    /// These are then locked, and it runs again.
    SortedSet<Key> keys();

    /// The first key, which keeps the outcome of the request's Idempotency-Key.
    @Override
    default Key key() {
      return keys().first();
    }

    /// Whether it needs the bytes of a key's value. If not, they may be left out of the workspace.
    boolean needsValue(Key key);

    /// False if it only reads. It then takes no locks, unless its keys keep changing.
    boolean mayWrite();

    /// Whether it is known to write no value, although it needs its locks.
    default boolean onlyLocks() {
      return false;
    }

    /// Whether its client only wants to save time, and can also run the parts one by one. Such a
    /// transaction rather ends without an effect than locks large values, or waits long for its
    /// commit.
    default boolean isOptional() {
      return false;
    }

    /// At least the number of its [#keys], and at least as often as it writes any one key.
    int size();

    /// The size of its arguments in bytes.
    int bytes();

    /// Reads and writes the workspace. The writes count only if the result is a success.
    ChangeResult run(Workspace workspace);
  }

  /// A function from a key's current record to its next one. It is plain data, so that it can be
  /// sent to the key's proposer. A proposer may evaluate it more than once, so it has no side
  /// effects.
  ///
  /// Source: Rystsov, CASPaxos: Replicated State Machines without logs, 2018.
  sealed interface Change extends Operation permits BuiltIn, Call, TransactionStep {

    /// The condition on the key's current record. If it does not hold, the change is refused
    /// without being evaluated.
    Condition condition();
  }

  /// A change whose function is part of the core, unlike the program of a [Call].
  sealed interface BuiltIn extends Change {

    /// Computes the key's next record.
    ///
    /// @param current the key's record; empty if it has no value or the value has expired
    /// @param expiresAtMillis the expiry that follows from the request's time to live, in
    ///   milliseconds since 1970; 0 if the request has none
    Update apply(Optional<Record> current, long expiresAtMillis);
  }

  /// What the function of a change returns.
  sealed interface Update {
    /// Carries out the update, and returns its result.
    ///
    /// @param write stores a value or a deletion with its expiry, and returns the new version
    default ChangeResult result(BiFunction<Optional<Value>, Long, Version> write) {
      return switch (this) {
        case To(var value, long expiresAtMillis, var reply) ->
            new ChangeResult.Written(write.apply(value, expiresAtMillis), reply);
        case Keep(var reply) -> new ChangeResult.Kept(reply);
        case Impossible(var cause) -> new ChangeResult.Invalid(cause);
      };
    }

    /// The size of the reply in bytes; 0 if there is none.
    default int replyBytes() {
      return switch (this) {
        case To(_, _, var reply) -> reply.map(value -> value.bytes().length).orElse(0);
        case Keep(var reply) -> reply.bytes().length;
        case Impossible _ -> 0;
      };
    }

    /// The key gets a new record.
    ///
    /// @param value empty to delete the key
    /// @param expiresAtMillis milliseconds since 1970; 0 for never
    /// @param reply data for the client. It is stored in the batch's receipt, so that it survives a
    ///   failure of the proposer
    record To(Optional<Value> value, long expiresAtMillis, Optional<Value> reply)
        implements Update {}

    /// The key stays as it is, and the client gets a reply.
    record Keep(Value reply) implements Update {}

    /// The key stays as it is, and the client gets an error.
    record Impossible(ChangeResult.Cause cause) implements Update {}
  }

  /// A change whose function is a program for the node's [Interpreter]. The program decides on the
  /// expiry, so the request has no time to live. With an Idempotency-Key, its reply must be
  /// [short][io.trefoil.core.model.DedupState#SHORT_REPLY_BYTES].
  ///
  /// @param program shared and never copied, so nothing may change it
  record Call(Key key, byte[] program, Condition condition) implements Change {

    /// The longest program and the longest reply: the longest value, and room around it.
    public static final int MAX_BYTES = Value.MAX_BYTES + (64 << 10);

    @Override
    public boolean equals(Object other) {
      return other instanceof Call call
          && key.equals(call.key)
          && Arrays.equals(program, call.program)
          && condition.equals(call.condition);
    }

    @Override
    public int hashCode() {
      return 31 * key.hashCode() + Arrays.hashCode(program);
    }

    @Override
    public String toString() {
      return "call of " + program.length + " bytes on " + key;
    }
  }

  /// Writes a value.
  record Put(Key key, Value value, Condition condition) implements BuiltIn {
    @Override
    public Update apply(Optional<Record> current, long expiresAtMillis) {
      return new Update.To(Optional.of(value), expiresAtMillis, Optional.empty());
    }
  }

  /// Deletes the key.
  record Delete(Key key, Condition condition) implements BuiltIn {
    @Override
    public Update apply(Optional<Record> current, long expiresAtMillis) {
      return new Update.To(Optional.empty(), 0, Optional.empty());
    }
  }

  /// Sets the expiry of the key's value from the request's time to live, or removes the expiry if
  /// the request has none.
  ///
  /// @param condition [Condition.Present] or [Condition.VersionIn]
  record Expire(Key key, Condition condition) implements BuiltIn {
    @Override
    public Update apply(Optional<Record> current, long expiresAtMillis) {
      return new Update.To(current.flatMap(Record::value), expiresAtMillis, Optional.empty());
    }
  }

  /// Adds to the decimal integer that the key holds, and replies with the sum in decimal digits.
  /// The value keeps its expiry. A key without a value counts as 0, and gets the request's time to
  /// live. The change is invalid if the value is not a 64-bit integer, or if the sum overflows or
  /// is out of bounds.
  ///
  /// @param maxBytes the size limit for values
  /// @param min the lowest sum that is allowed
  /// @param max the highest sum that is allowed
  record Add(Key key, long amount, int maxBytes, Condition condition, long min, long max)
      implements BuiltIn {

    /// The longest value that is parsed as a number, including the whitespace around it.
    private static final int MAX_NUMBER_LENGTH = 100;

    /// An addition without bounds.
    public Add(Key key, long amount, int maxBytes, Condition condition) {
      this(key, amount, maxBytes, condition, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    @Override
    public Update apply(Optional<Record> current, long expiresAtMillis) {
      try {
        long number = current.flatMap(Record::value).map(Add::number).orElse(0L);
        long total = Math.addExact(number, amount);
        if (total < min || total > max) {
          return new Update.Impossible(ChangeResult.Cause.OUT_OF_BOUNDS);
        }
        byte[] sum = Long.toString(total).getBytes(StandardCharsets.US_ASCII);
        if (sum.length > maxBytes) {
          return new Update.Impossible(ChangeResult.Cause.TOO_LARGE);
        }
        return new Update.To(
            Optional.of(new Value(sum, "text/plain")),
            current.map(Record::expiresAtMillis).orElse(expiresAtMillis),
            Optional.of(Value.of(sum)));
      } catch (NumberFormatException _) {
        return new Update.Impossible(ChangeResult.Cause.NOT_A_NUMBER);
      } catch (ArithmeticException _) {
        return new Update.Impossible(ChangeResult.Cause.OVERFLOW);
      }
    }

    /// Parses a value or a reply as a decimal integer. Surrounding whitespace is ignored.
    ///
    /// @throws NumberFormatException if it is not an integer that fits into 64 bits
    public static long number(Value value) {
      if (value.bytes().length > MAX_NUMBER_LENGTH) {
        throw new NumberFormatException("it has too many characters");
      }
      return Long.parseLong(new String(value.bytes(), StandardCharsets.US_ASCII).strip());
    }
  }
}
