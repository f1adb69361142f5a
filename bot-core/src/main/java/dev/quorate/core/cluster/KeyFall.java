package dev.quorate.core.cluster;

/// A mass deletion of keys: the number of keys before it and after it.
///
/// - `isInBulk`: a client deleted many at a time. A lease that ends and a deleted Kubernetes namespace do not count
public record KeyFall(KeyCount before, KeyCount after, boolean isInBulk) {
    public KeyFall(KeyCount before, KeyCount after) {
        this(before, after, before.fellInBulkTo(after));
    }
}
