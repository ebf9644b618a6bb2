package io.trefoil.wire.codec;

import static com.google.protobuf.WireFormat.WIRETYPE_FIXED32;
import static com.google.protobuf.WireFormat.WIRETYPE_FIXED64;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import io.trefoil.core.model.Check;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/// Writes the fields of a message in protobuf's wire format, straight from the model (decision
/// 0089).
///
/// A nested message stands after its length. So an encoder runs twice: first to [#measure] the
/// lengths, and later to write into an array of the exact size. A large value is copied only once.
///
/// An encoder must write its fields in the order of their numbers, because [ProtoReader] demands
/// that. Numbers that are 0 are left out, as in proto3.
///
/// Source: <https://protobuf.dev/programming-guides/encoding/>
public final class ProtoWriter {

  /// A `fixed64` at any index of a byte array.
  static final VarHandle FIXED64 =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /// A `fixed32` at any index of a byte array.
  static final VarHandle FIXED32 =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  /// Null while measuring.
  private final byte[] target;

  /// The lengths of the nested messages, in the order in which they begin.
  private int[] lengths;

  private int nested;
  private int position;

  /// A message that has been measured, and can be written any number of times.
  public static final class Measured {
    private final Consumer<ProtoWriter> encoder;
    private final int[] lengths;
    private final int bytes;

    private Measured(Consumer<ProtoWriter> encoder, int[] lengths, int bytes) {
      this.encoder = encoder;
      this.lengths = lengths;
      this.bytes = bytes;
    }

    /// The size of the message in bytes.
    public int bytes() {
      return bytes;
    }

    /// Writes the message into an array that has room for it, and returns the index after it.
    public int writeTo(byte[] target, int offset) {
      var out = new ProtoWriter(target, lengths, offset);
      encoder.accept(out);
      Check.that(out.position == offset + bytes, "a message does not change after it is measured");
      return out.position;
    }
  }

  private ProtoWriter(byte[] target, int[] lengths, int position) {
    this.target = target;
    this.lengths = lengths;
    this.position = position;
  }

  /// Measures a message.
  ///
  /// @param encoder writes the message's fields, and must write the same each time
  public static Measured measure(Consumer<ProtoWriter> encoder) {
    var out = new ProtoWriter(null, new int[16], 0);
    encoder.accept(out);
    return new Measured(encoder, out.lengths, out.position);
  }

  /// Begins a nested message or a packed list.
  ///
  /// @return the argument for [#end]
  public int begin(int field) {
    tag(field, WIRETYPE_LENGTH_DELIMITED);
    if (target != null) {
      rawVarint(lengths[nested]);
    } else {
      lengths = nested < lengths.length ? lengths : Arrays.copyOf(lengths, 2 * nested);
      lengths[nested] = position;
    }
    return nested++;
  }

  /// Ends what [#begin] has begun.
  public void end(int begun) {
    if (target == null) {
      lengths[begun] = position - lengths[begun];
      rawVarint(lengths[begun]);
    }
  }

  /// Writes a nested message without fields.
  void empty(int field) {
    end(begin(field));
  }

  /// Writes a `uint64`, an `int64` or the number of an enum's constant.
  public void varint(int field, long value) {
    if (value != 0) {
      optionalVarint(field, value);
    }
  }

  /// Like [#varint], but also writes 0: for a field that is `optional`, or part of a `oneof`.
  void optionalVarint(int field, long value) {
    tag(field, WIRETYPE_VARINT);
    rawVarint(value);
  }

  /// Writes a `uint32`.
  public void uint32(int field, int value) {
    varint(field, Integer.toUnsignedLong(value));
  }

  /// Writes a `sint64` or a `sint32`.
  void signed(int field, long value) {
    varint(field, CodedOutputStream.encodeZigZag64(value));
  }

  void bool(int field, boolean value) {
    varint(field, value ? 1 : 0);
  }

  /// Writes a `fixed64`.
  public void fixed64(int field, long value) {
    if (value != 0) {
      tag(field, WIRETYPE_FIXED64);
      rawFixed64(value);
    }
  }

  /// Writes a `fixed32`.
  public void fixed32(int field, int value) {
    if (value != 0) {
      tag(field, WIRETYPE_FIXED32);
      if (target != null) {
        FIXED32.set(target, position, value);
      }
      position += Integer.BYTES;
    }
  }

  /// Writes `bytes`, also if there are none.
  void bytes(int field, byte[] value) {
    tag(field, WIRETYPE_LENGTH_DELIMITED);
    rawVarint(value.length);
    if (target != null) {
      System.arraycopy(value, 0, target, position, value.length);
    }
    position += value.length;
  }

  /// Writes a `string`, also an empty one.
  void string(int field, String value) {
    bytes(field, value.getBytes(StandardCharsets.UTF_8));
  }

  /// Writes a repeated `uint32` or enum.
  <T> void uint32s(int field, List<T> values, ToIntFunction<T> number) {
    if (!values.isEmpty()) {
      int list = begin(field);
      for (T value : values) {
        rawVarint(Integer.toUnsignedLong(number.applyAsInt(value)));
      }
      end(list);
    }
  }

  /// Writes a repeated `uint64`.
  void varints(int field, long[] values) {
    if (values.length > 0) {
      int list = begin(field);
      for (long value : values) {
        rawVarint(value);
      }
      end(list);
    }
  }

  /// Writes a repeated `fixed64`.
  void fixed64s(int field, long... values) {
    if (values.length > 0) {
      int list = begin(field);
      for (long value : values) {
        rawFixed64(value);
      }
      end(list);
    }
  }

  /// Writes all fields of a message of the generated code.
  public void generated(MessageLite message) {
    int size = message.getSerializedSize();
    if (target != null) {
      try {
        message.writeTo(CodedOutputStream.newInstance(target, position, size));
      } catch (IOException e) {
        throw new UncheckedIOException("the array has the exact size", e);
      }
    }
    position += size;
  }

  private void tag(int field, int type) {
    rawVarint(field << 3 | type);
  }

  private void rawVarint(long value) {
    if (target == null) {
      position += CodedOutputStream.computeUInt64SizeNoTag(value);
      return;
    }
    long rest = value;
    for (; rest >>> 7 != 0; rest >>>= 7) {
      target[position++] = (byte) (rest | 0x80);
    }
    target[position++] = (byte) rest;
  }

  private void rawFixed64(long value) {
    if (target != null) {
      FIXED64.set(target, position, value);
    }
    position += Long.BYTES;
  }
}
