package io.trefoil.cli.backup.file;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import io.trefoil.service.proto.BackupProto.Saved;
import java.io.IOException;

/// A [SavedRecord] as a node sends it. A backup has the same encoding, so it is only copied.
///
/// @param message a [Saved]
/// @param bytes the size of its key and its value
public record EncodedRecord(ByteString message, long bytes) {

  /// Finds the size of a message's key and value.
  public static EncodedRecord of(ByteString message) throws IOException {
    CodedInputStream in = message.newCodedInput();
    long bytes = 0;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      int field = WireFormat.getTagFieldNumber(tag);
      if (field == Saved.KEY_FIELD_NUMBER || field == Saved.VALUE_FIELD_NUMBER) {
        int length = in.readRawVarint32();
        in.skipRawBytes(length);
        bytes += length;
      } else {
        in.skipField(tag);
      }
    }
    return new EncodedRecord(message, bytes);
  }

  /// The record itself.
  public SavedRecord decode() throws InvalidProtocolBufferException {
    return SavedRecord.of(Saved.parseFrom(message));
  }
}
