package dev.quorate.core.keyvalue;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The fields of one small protobuf message: enough to read what etcd stores without a dependency.
public record ProtobufFields(Map<Integer, Long> numbers, Map<Integer, ByteBuffer> pieces) {
    private static final int WIRE_VARINT = 0;
    private static final int WIRE_FIXED64 = 1;
    private static final int WIRE_DELIMITED = 2;
    private static final int WIRE_FIXED32 = 5;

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
        var bytes = message.duplicate();
        try {
            var more = true;
            while (more && bytes.hasRemaining()) {
                more = readField(bytes, isTruncated, visitor);
            }
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            // The message ends in the middle of a field. The earlier fields are kept.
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

    private static boolean readField(ByteBuffer bytes, boolean isTruncated, Visitor visitor) {
        var tag = readVarint(bytes);
        var field = (int) (tag >>> 3);
        switch ((int) (tag & 7)) {
            case WIRE_VARINT -> visitor.visitNumber(field, readVarint(bytes));
            case WIRE_FIXED64 -> bytes.position(bytes.position() + Long.BYTES);
            case WIRE_FIXED32 -> bytes.position(bytes.position() + Integer.BYTES);
            case WIRE_DELIMITED -> {
                var length = isTruncated ? Math.min(readVarint(bytes), bytes.remaining()) : readVarint(bytes);
                if (length < 0 || length > bytes.remaining()) {
                    return false;
                }
                visitor.visitBytes(field, bytes.slice(bytes.position(), (int) length));
                bytes.position(bytes.position() + (int) length);
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    /// Appends a field with a number to a message.
    public static void writeNumber(ByteArrayOutputStream message, int field, long value) {
        message.write(field << 3 | WIRE_VARINT);
        writeVarint(message, value);
    }

    public static void writeBytes(ByteArrayOutputStream message, int field, byte[] value) {
        message.write(field << 3 | WIRE_DELIMITED);
        writeVarint(message, value.length);
        message.writeBytes(value);
    }

    public static void writeBytes(ByteArrayOutputStream message, int field, ByteBuffer value) {
        var bytes = new byte[value.remaining()];
        value.duplicate().get(bytes);
        writeBytes(message, field, bytes);
    }

    /// Writes seven bits per byte, lowest first. A set high bit means that more bytes follow.
    private static void writeVarint(ByteArrayOutputStream message, long value) {
        var rest = value;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            message.write((int) (rest & 0x7f) | 0x80);
        }
        message.write((int) rest);
    }

    public static long readVarint(ByteBuffer bytes) {
        var value = 0L;
        for (var shift = 0; shift < Long.SIZE; shift += 7) {
            var next = bytes.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a number of more than 64 bits");
    }
}
