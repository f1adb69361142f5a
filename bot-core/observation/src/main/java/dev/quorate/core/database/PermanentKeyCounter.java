package dev.quorate.core.database;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import dev.quorate.core.cluster.keys.KubernetesKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Counts the keys that go neither with a lease nor with a Kubernetes namespace.
final class PermanentKeyCounter {
    private static final int VALUE_FIELD = 5;
    private static final int LEASE_FIELD = 6;

    /// Enough for three numbers, and for the length of the value or for a lease.
    private static final int NUMBER_FIELDS_BYTES = 44;

    private long unleasedKeys;
    private long namespacedKeys;
    private boolean isKubernetes;

    /// `afterKey` is the offset of the fields that follow the key in this `KeyValue`.
    void add(ByteBuffer key, BucketEntry entry, long afterKey) throws IOException {
        var name = StandardCharsets.ISO_8859_1.decode(key).toString();
        if (!hasLease(entry, afterKey)) {
            unleasedKeys++;
            namespacedKeys += KubernetesKeys.findNamespaceKey(name).isPresent() ? 1 : 0;
            isKubernetes |= KubernetesKeys.DEFAULT_NAMESPACE_KEYS.contains(name);
        }
    }

    long unleasedCount() {
        return unleasedKeys;
    }

    long count() {
        return isKubernetes ? unleasedKeys - namespacedKeys : unleasedKeys;
    }

    /// The lease is the only field after the value. Each of the two is left out if it is empty.
    private static boolean hasLease(BucketEntry entry, long afterKey) throws IOException {
        var fields = CodedInputStream.newInstance(entry.readValue(afterKey, NUMBER_FIELDS_BYTES));
        try {
            while (!fields.isAtEnd()) {
                var field = WireFormat.getTagFieldNumber(fields.readTag());
                var number = fields.readInt64();
                if (field >= VALUE_FIELD) {
                    return field == LEASE_FIELD
                            || entry.valueOffset() + afterKey + fields.getTotalBytesRead() + number < entry.endOffset();
                }
            }
            return false;
        } catch (InvalidProtocolBufferException _) {
            throw new CorruptFileException("a revision in it is truncated");
        }
    }
}
