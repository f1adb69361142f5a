package dev.quorate.core.database;

import dev.quorate.core.cluster.KubernetesKeys;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Counts the keys that go neither with a lease nor with a Kubernetes namespace.
final class PermanentKeyCounter {
    private static final int VALUE = 5;
    private static final int LEASE = 6;

    /// Enough for three numbers, and for the length of the value or for a lease.
    private static final int NUMBERS = 44;

    private long unleased;
    private long namespaced;
    private boolean isKubernetes;

    /// `afterKey` is the offset of the fields that follow the key in this `KeyValue`.
    void add(ByteBuffer key, BucketEntry entry, long afterKey) throws IOException {
        var name = StandardCharsets.ISO_8859_1.decode(key).toString();
        if (!hasLease(entry, afterKey)) {
            unleased++;
            namespaced += KubernetesKeys.findNamespaceKey(name).isPresent() ? 1 : 0;
            isKubernetes |= KubernetesKeys.DEFAULT_NAMESPACE.contains(name);
        }
    }

    long unleasedCount() {
        return unleased;
    }

    long count() {
        return isKubernetes ? unleased - namespaced : unleased;
    }

    /// The lease is the only field after the value. Each of the two is left out if it is empty.
    private static boolean hasLease(BucketEntry entry, long afterKey) throws IOException {
        var fields = entry.readValue(afterKey, NUMBERS).slice();
        try {
            while (fields.hasRemaining()) {
                var field = ProtobufFields.readVarint(fields) >>> 3;
                var number = ProtobufFields.readVarint(fields);
                if (field >= VALUE) {
                    return field == LEASE || entry.offset() + afterKey + fields.position() + number < entry.endOffset();
                }
            }
            return false;
        } catch (BufferUnderflowException | IllegalArgumentException _) {
            throw new CorruptFileException("a change in it is cut off");
        }
    }
}
