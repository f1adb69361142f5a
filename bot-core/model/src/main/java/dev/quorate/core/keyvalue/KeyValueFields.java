package dev.quorate.core.keyvalue;

import dev.quorate.core.cluster.data.StoredChange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.TreeMap;

/// `mvccpb.KeyValue{key=1, create_revision=2, mod_revision=3, version=4, value=5, lease=6}`.
public record KeyValueFields(
        ByteBuffer key, long createRevision, long modRevision, long version, ByteBuffer value, long lease) {

    public interface Visitor {
        void visit(KeyValueFields stored) throws IOException;
    }

    /// A plan reads millions of these, so they are not collected in maps first.
    private static final class Parsed implements ProtobufFields.Visitor {
        private final long[] numbers = new long[7];
        private ByteBuffer key = ByteBuffer.allocate(0);
        private ByteBuffer value = key;

        @Override
        public void visitBytes(int field, ByteBuffer bytes) {
            key = field == 1 ? bytes : key;
            value = field == 5 ? bytes : value;
        }

        @Override
        public void visitNumber(int field, long number) {
            if (field < numbers.length) {
                numbers[field] = number;
            }
        }
    }

    public static KeyValueFields of(ByteBuffer stored) {
        var parsed = new Parsed();
        ProtobufFields.parse(stored, false, parsed);
        var numbers = parsed.numbers;
        return new KeyValueFields(parsed.key, numbers[2], numbers[3], numbers[4], parsed.value, numbers[6]);
    }

    /// Returns the key with one character for each of its bytes.
    public String name() {
        return toText(key);
    }

    static String toText(ByteBuffer buffer) {
        var bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /// Returns a text that is the same only for the same key with the same value.
    public String nameAndValue() {
        return key.remaining() + " " + name() + toText(value);
    }

    public static StoredChange toChange(ByteBuffer stored, long revision) {
        var fields = of(stored);
        return new StoredChange(fields.keyAsHex(), revision, fields.createRevision, new TreeMap<>());
    }

    public String keyAsHex() {
        return HexFormat.of().formatHex(name().getBytes(StandardCharsets.ISO_8859_1));
    }
}
