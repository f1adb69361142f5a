package dev.quorate.core.changelog;

import dev.quorate.core.keyvalue.ProtobufBuilder;
import dev.quorate.core.port.KeyChange;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/// Changes as a watch delivers them.
final class Changes {
    private Changes() {}

    static KeyChange put(long revision, String key, String value) {
        var stored = new ProtobufBuilder()
                .addBytes(1, key.getBytes(StandardCharsets.UTF_8))
                .addBytes(5, value.getBytes(StandardCharsets.UTF_8));
        return new KeyChange(revision, false, true, stored.toByteBuffer());
    }

    static KeyChange put(long revision, String key, long version, long lease) {
        var stored = new ProtobufBuilder()
                .addBytes(1, key.getBytes(StandardCharsets.UTF_8))
                .addNumber(4, version)
                .addNumber(6, lease);
        return new KeyChange(revision, false, true, stored.toByteBuffer());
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
