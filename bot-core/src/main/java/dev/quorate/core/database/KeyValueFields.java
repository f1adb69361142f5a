package dev.quorate.core.database;

import dev.quorate.core.cluster.StoredChange;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/// What Quorate reads of `mvccpb.KeyValue{key=1, create_revision=2, mod_revision=3, version=4, value=5, lease=6}`.
public record KeyValueFields(ByteBuffer key, long version, long lease) {

    public static KeyValueFields of(ByteBuffer stored) {
        var fields = ProtobufFields.of(stored);
        return new KeyValueFields(fields.bytes(1), fields.number(4), fields.number(6));
    }

    public static StoredChange toChange(ByteBuffer stored, long revision) {
        var fields = ProtobufFields.of(stored);
        var key = new byte[fields.bytes(1).remaining()];
        fields.bytes(1).get(key);
        return new StoredChange(HexFormat.of().formatHex(key), revision, fields.number(2));
    }
}
