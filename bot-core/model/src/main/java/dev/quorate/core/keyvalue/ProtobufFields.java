package dev.quorate.core.keyvalue;

import com.google.common.primitives.Ints;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The fields of a protobuf message that has no generated class, and may be damaged or cut off. A field of bytes is a
/// view of the message. Pass no read-only buffer, because protobuf would copy it.
public record ProtobufFields(Map<Integer, Long> numbers, Map<Integer, ByteBuffer> pieces) {
    /// Gets the fields in the order of the message.
    interface Visitor {
        void visitBytes(int field, ByteBuffer value);

        default void visitNumber(int field, long value) {}
    }

    /// Parses a message up to the first bytes that are not valid protobuf.
    public static ProtobufFields of(ByteBuffer message) {
        return collect(message, false);
    }

    /// Parses the start of a message. Of a field that goes on beyond it, the bytes that are there are kept.
    public static ProtobufFields ofTruncated(ByteBuffer start) {
        return collect(start, true);
    }

    private static ProtobufFields collect(ByteBuffer message, boolean isTruncated) {
        var fields = new ProtobufFields(new HashMap<>(), new HashMap<>());
        parse(message, isTruncated, new Visitor() {
            @Override
            public void visitBytes(int field, ByteBuffer value) {
                fields.pieces.put(field, value);
            }

            @Override
            public void visitNumber(int field, long value) {
                fields.numbers.put(field, value);
            }
        });
        return fields;
    }

    static void parse(ByteBuffer message, boolean isTruncated, Visitor visitor) {
        var in = CodedInputStream.newInstance(message);
        try {
            for (var tag = in.readTag(); tag != 0; tag = in.readTag()) {
                var field = WireFormat.getTagFieldNumber(tag);
                switch (WireFormat.getTagWireType(tag)) {
                    case WireFormat.WIRETYPE_VARINT -> visitor.visitNumber(field, in.readInt64());
                    case WireFormat.WIRETYPE_LENGTH_DELIMITED -> {
                        var declared = Ints.saturatedCast(in.readInt64());
                        var start = message.position() + in.getTotalBytesRead();
                        var length = isTruncated ? Math.min(declared, message.limit() - start) : declared;
                        in.skipRawBytes(length);
                        visitor.visitBytes(field, message.slice(start, length));
                    }
                    default -> in.skipField(tag);
                }
            }
        } catch (IOException _) {
            // The earlier fields are kept.
        }
    }

    /// Returns all values of a repeated field of strings or bytes.
    public static List<ByteBuffer> readRepeated(ByteBuffer message, int wanted) {
        var values = new ArrayList<ByteBuffer>();
        parse(message, false, (field, value) -> {
            if (field == wanted) {
                values.add(value);
            }
        });
        return values;
    }

    /// Returns zero for an absent field, as protobuf does.
    public long number(int field) {
        return numbers.getOrDefault(field, 0L);
    }

    public ByteBuffer bytes(int field) {
        var piece = pieces.get(field);
        return piece == null ? ByteBuffer.allocate(0) : piece;
    }
}
