package dev.quorate.core.keyvalue;

import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;

/// Writes a protobuf message that has no generated class. The fields are written in the order of their numbers, also
/// those that are zero or empty.
public final class ProtobufBuilder {
    private final UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();

    public ProtobufBuilder addNumber(int field, long value) {
        fields.mergeField(
                field, UnknownFieldSet.Field.newBuilder().addVarint(value).build());
        return this;
    }

    public ProtobufBuilder addBytes(int field, byte[] value) {
        return addBytes(field, ByteBuffer.wrap(value));
    }

    /// The value is copied only when the message is written, so it must not change until then.
    public ProtobufBuilder addBytes(int field, ByteBuffer value) {
        fields.mergeLengthDelimitedField(field, UnsafeByteOperations.unsafeWrap(value));
        return this;
    }

    public byte[] toByteArray() {
        return fields.build().toByteArray();
    }

    public ByteBuffer toByteBuffer() {
        return ByteBuffer.wrap(toByteArray());
    }
}
