package dev.quorate.core.cluster.keys;

import java.util.List;

/// A mass deletion of keys: the number of keys before it and after it.
///
/// - `isInBulk`: a client deleted many at a time. A lease that ends and a deleted Kubernetes namespace do not count
/// - `sample`: a few of the deleted keys, in hex, if etcd's history has shown them
public record KeyFall(KeyCount before, KeyCount after, boolean isInBulk, List<String> sample) {
    public KeyFall {
        sample = List.copyOf(sample);
    }

    public static KeyFall of(KeyCount before, KeyCount after, boolean isInBulk) {
        return new KeyFall(before, after, isInBulk, List.of());
    }

    public static KeyFall between(KeyCount before, KeyCount after) {
        return new KeyFall(before, after, before.fellInBulkTo(after), List.of());
    }

    /// Whether some revision is a part of both.
    public boolean overlaps(KeyFall other) {
        return before.revision() < other.after.revision() && other.before.revision() < after.revision();
    }
}
