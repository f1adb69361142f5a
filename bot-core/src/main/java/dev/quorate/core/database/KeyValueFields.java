package dev.quorate.core.database;

import java.nio.ByteBuffer;

/// What Quorate reads of `mvccpb.KeyValue{key=1, create_revision=2, mod_revision=3, version=4, value=5, lease=6}`.
public record KeyValueFields(ByteBuffer key, long version, long lease) {

    public static KeyValueFields of(ByteBuffer stored) {
        var fields = ProtobufFields.of(stored);
        return new KeyValueFields(fields.bytes(1), fields.number(4), fields.number(6));
    }
}
