package dev.quorate.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.StoredChange;
import dev.quorate.core.cluster.Url;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.CallFailure;
import dev.quorate.etcd.connection.TlsContextCache;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;

/// Asks a member whether a change is a part of its history: reads the key as it was at that revision, without its
/// value.
record SharedChangeFinder(AuthTokens logins) {
    /// A read without a revision returns the current state.
    private static final long CURRENT_REVISION = 0;

    /// As both ends of a range it means all keys.
    private static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[] {0});

    /// To search by revision, a member loads all its values into memory.
    private static final long MAX_SEARCH_BYTES = 64L << 20;

    Shared checkMemberHasChange(StoredChange change, Url endpoint, Duration within) {
        try {
            return logins.callMember(endpoint, within, (channel, deadline) -> {
                var keys = KVGrpc.newBlockingStub(channel).withDeadline(deadline);
                var shared = checkMemberHasChange(change, keys);
                return shared == Shared.UNKNOWN && !change.recent().isEmpty() && isDatabaseSmall(channel, deadline)
                        ? compareRecentKeys(change, keys)
                        : shared;
            });
        } catch (StatusRuntimeException | TlsContextCache.UnusableFilesException _) {
            return Shared.UNKNOWN;
        }
    }

    private static Shared checkMemberHasChange(StoredChange change, KVGrpc.KVBlockingStub keys) {
        try {
            var found = readKeyAt(change.revision(), change, keys);
            if (change.deletion()) {
                return toShared(found.isEmpty()
                        && readKeyAt(change.revision() - 1, change, keys).isPresent());
            }
            return toShared(found.isPresent() && found.get().getModRevision() == change.revision());
        } catch (StatusRuntimeException e) {
            var failure = CallFailure.of(e);
            if (failure.mentions("is a future revision")) {
                return Shared.NO;
            }
            return failure.mentions("has been compacted") ? compareByKeyRevisions(change, keys) : Shared.UNKNOWN;
        }
    }

    /// Decides by the key's revisions, which survive compaction if the key still exists.
    private static Shared compareByKeyRevisions(StoredChange change, KVGrpc.KVBlockingStub keys) {
        return readKeyAt(CURRENT_REVISION, change, keys)
                .filter(key -> !change.deletion() && key.getCreateRevision() <= change.revision())
                .map(key -> {
                    if (key.getCreateRevision() != change.created() || key.getModRevision() < change.revision()) {
                        return Shared.NO;
                    }
                    // An old key that is written again and again, like a lock, has a later change in any history.
                    return change.creation() || key.getModRevision() == change.revision() ? Shared.YES : Shared.UNKNOWN;
                })
                .orElse(Shared.UNKNOWN);
    }

    /// Compaction keeps the last change of every key. If the cluster has one from the copy's last revisions that the
    /// copy lacks, the two have different histories.
    private static Shared compareRecentKeys(StoredChange change, KVGrpc.KVBlockingStub keys) {
        var stayed = keys.range(RangeRequest.newBuilder()
                .setKey(ALL_KEYS)
                .setRangeEnd(ALL_KEYS)
                .setMinModRevision(change.recent().firstKey())
                .setMaxModRevision(change.revision())
                .setKeysOnly(true)
                .build());
        var isForeign = stayed.getKvsList().stream()
                .anyMatch(key -> !change.recent()
                        .getOrDefault(key.getModRevision(), Set.of())
                        .contains(HexFormat.of().formatHex(key.getKey().toByteArray())));
        return isForeign ? Shared.NO : Shared.UNKNOWN;
    }

    private static boolean isDatabaseSmall(Channel channel, Deadline deadline) {
        var etcd = MaintenanceGrpc.newBlockingStub(channel).withDeadline(deadline);
        return etcd.status(StatusRequest.getDefaultInstance()).getDbSizeInUse() <= MAX_SEARCH_BYTES;
    }

    private static Optional<KeyValue> readKeyAt(long revision, StoredChange change, KVGrpc.KVBlockingStub keys) {
        var key = ByteString.copyFrom(HexFormat.of().parseHex(change.key()));
        var request =
                RangeRequest.newBuilder().setKey(key).setRevision(revision).setKeysOnly(true);
        return keys.range(request.build()).getKvsList().stream().findFirst();
    }

    private static Shared toShared(boolean isShared) {
        return isShared ? Shared.YES : Shared.NO;
    }
}
