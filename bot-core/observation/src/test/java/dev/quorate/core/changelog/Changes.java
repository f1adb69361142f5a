package dev.quorate.core.changelog;

import dev.quorate.core.keyvalue.ProtobufFields;
import dev.quorate.core.port.KeyChange;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/// Changes as a watch delivers them.
final class Changes {
    private Changes() {}

    static KeyChange put(long revision, String key, String value) {
        var stored = new ByteArrayOutputStream();
        ProtobufFields.writeBytes(stored, 1, key.getBytes(StandardCharsets.UTF_8));
        ProtobufFields.writeBytes(stored, 5, value.getBytes(StandardCharsets.UTF_8));
        return new KeyChange(revision, false, true, ByteBuffer.wrap(stored.toByteArray()));
    }

    static KeyChange put(long revision, String key, long version, long lease) {
        var stored = new ByteArrayOutputStream();
        ProtobufFields.writeBytes(stored, 1, key.getBytes(StandardCharsets.UTF_8));
        ProtobufFields.writeNumber(stored, 4, version);
        ProtobufFields.writeNumber(stored, 6, lease);
        return new KeyChange(revision, false, true, ByteBuffer.wrap(stored.toByteArray()));
    }

    static List<KeyChange> deletion(long revision, int keys) {
        return IntStream.rangeClosed(1, keys)
                .mapToObj(at -> new KeyChange(
                        revision,
                        true,
                        at == keys,
                        put(revision, "/k/" + at, 0, 0).stored()))
                .toList();
    }
}
