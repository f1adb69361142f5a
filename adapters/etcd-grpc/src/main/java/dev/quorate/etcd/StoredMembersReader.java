package dev.quorate.etcd;

import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.database.StreamingMemberReader;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.NoAnswerCause;
import dev.quorate.etcd.connection.TlsContextCache;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.SnapshotRequest;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;

/// Reads the member list from a member's database while its snapshot streams by, and disconnects once it has the list.
record StoredMembersReader(AuthTokens logins) {
    StoredMembers readMembers(Url endpoint, Duration within) {
        try {
            return logins.callMaintenanceAlone(endpoint, within, StoredMembersReader::scanSnapshot);
        } catch (StatusRuntimeException | TlsContextCache.UnusableFilesException e) {
            return new StoredMembers.Unread(
                    NoAnswerCause.of(e, endpoint, within).clause());
        }
    }

    private static StoredMembers scanSnapshot(MaintenanceGrpc.MaintenanceBlockingStub etcd) {
        var database = new StreamingMemberReader();
        var parts = etcd.snapshot(SnapshotRequest.getDefaultInstance());
        try {
            while (parts.hasNext()) {
                var part = parts.next().getBlob().toByteArray();
                if (database.consume(part, 0, part.length)) {
                    break;
                }
            }
            return database.members();
        } catch (IOException e) {
            return new StoredMembers.Unread("its database is damaged: " + e.getMessage());
        }
    }
}
