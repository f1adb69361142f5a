package dev.quorate.etcd;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.CallFailure;
import dev.quorate.etcd.connection.GrpcDeadlines;
import dev.quorate.etcd.connection.NoAnswerCause;
import dev.quorate.etcd.connection.TlsContextCache;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.HashRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Asks one member for the hash of what it holds up to a revision, over a connection of its own.
final class KvHashReader {
    private static final long UINT32_MASK = 0xffff_ffffL;
    /// A second try must begin at once, or the next compaction overtakes it too.
    private static final Duration PAGE_CACHE_LIFETIME = Duration.ofMinutes(2);

    private final AuthTokens authTokens;
    private final Map<Url, Deadline> cacheWarmUntil = new ConcurrentHashMap<>();

    KvHashReader(AuthTokens authTokens) {
        this.authTokens = authTokens;
    }

    DataHash readHash(Url endpoint, long revision, Duration within) {
        try {
            var answer = authTokens.callMaintenance(endpoint, within, etcd -> requestHash(etcd, endpoint, revision));
            return new DataHash.Hashed(revision, answer.getCompactRevision(), answer.getHash() & UINT32_MASK);
        } catch (StatusRuntimeException | TlsContextCache.UnusableFilesException e) {
            return explainFailure(e, endpoint, within);
        }
    }

    private HashKVResponse requestHash(MaintenanceGrpc.MaintenanceBlockingStub etcd, Url endpoint, long revision) {
        var status = etcd.status(StatusRequest.getDefaultInstance());
        var newest = status.getHeader().getRevision();
        if (status.getDbSize() > EtcdReader.PREFETCH_ABOVE_BYTES && newest >= revision && !isPageCacheWarm(endpoint)) {
            // This older call touches every page, and holds no lock that a write or a compaction needs. Its result
            // belongs to no revision.
            etcd.hash(HashRequest.getDefaultInstance());
            cacheWarmUntil.put(endpoint, GrpcDeadlines.after(PAGE_CACHE_LIFETIME));
        }
        return hashAtRevision(etcd, revision, newest);
    }

    private boolean isPageCacheWarm(Url endpoint) {
        var until = cacheWarmUntil.get(endpoint);
        return until != null && !until.isExpired();
    }

    /// Asks for the newest revision without naming it, in case that the last compaction was at just that one. Named,
    /// some releases refuse it. Others answer with the hash that they made while compacting, which covers another
    /// history than that of a member that has restarted or joined since.
    private static HashKVResponse hashAtRevision(
            MaintenanceGrpc.MaintenanceBlockingStub etcd, long revision, long newest) {
        if (revision == newest) {
            var hash = etcd.hashKV(HashKVRequest.getDefaultInstance());
            if (hash.getHeader().getRevision() == revision) {
                return hash;
            }
        }
        return etcd.hashKV(HashKVRequest.newBuilder().setRevision(revision).build());
    }

    /// Goes by the message, because etcd uses one code for both of its refusals.
    private static DataHash explainFailure(Throwable thrown, Url endpoint, Duration within) {
        var failure = CallFailure.of(thrown);
        if (failure.mentions("is a future revision")) {
            return new DataHash.Behind();
        }
        if (failure.mentions("has been compacted")) {
            return new DataHash.Compacted();
        }
        return failure.code() == Status.Code.UNIMPLEMENTED
                ? new DataHash.Unable("its etcd cannot hash its keys")
                : new DataHash.Failed(NoAnswerCause.of(thrown, endpoint, within).clause());
    }
}
