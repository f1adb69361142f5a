package dev.quorate.core.port;

import java.nio.ByteBuffer;

/// One write or deletion of a key. A transaction makes several under one revision.
///
/// - `stored`: `mvccpb.KeyValue`, as etcd keeps it in its database. That of a deletion has only the key
public record KeyChange(long revision, boolean isDeletion, boolean endsRevision, ByteBuffer stored) {

    /// Returns a view of its own, so that reading it leaves this change as it is.
    @Override
    public ByteBuffer stored() {
        return stored.duplicate();
    }
}
