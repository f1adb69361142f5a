package dev.quorate.core.database;

import dev.quorate.core.cluster.StoredChange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// `mvccpb.KeyValue{key=1, create_revision=2, mod_revision=3, version=4, value=5, lease=6}`.
public record KeyValueFields(
        ByteBuffer key, long createRevision, long modRevision, long version, ByteBuffer value, long lease) {

    public interface Visitor {
        void visit(KeyValueFields stored) throws IOException;
    }

    public static KeyValueFields of(ByteBuffer stored) {
        var fields = ProtobufFields.of(stored);
        return new KeyValueFields(
                fields.bytes(1),
                fields.number(2),
                fields.number(3),
                fields.number(4),
                fields.bytes(5),
                fields.number(6));
    }

    /// Returns the key with one character for each of its bytes.
    public String name() {
        return StandardCharsets.ISO_8859_1.decode(key.duplicate()).toString();
    }

    /// Returns a text that is the same only for the same key with the same value.
    public String nameAndValue() {
        return key.remaining() + " " + name() + StandardCharsets.ISO_8859_1.decode(value.duplicate());
    }

    public static StoredChange toChange(ByteBuffer stored, long revision) {
        var fields = ProtobufFields.of(stored);
        var key = new byte[fields.bytes(1).remaining()];
        fields.bytes(1).get(key);
        return new StoredChange(HexFormat.of().formatHex(key), revision, fields.number(2));
    }
}
