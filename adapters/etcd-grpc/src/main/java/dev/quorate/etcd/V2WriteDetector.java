package dev.quorate.etcd;

import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.members.Url;
import io.grpc.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Decides whether a v2 store that lists no key was ever written to. Only the silence of a watch proves that it was
/// not, and that takes time.
///
/// Each change of the members raises the store's index, so a repair would wait at each such step. Soon after a proof,
/// the wait is therefore short. That finds nearly every write, and the full wait is made up when the proof lapses.
final class V2WriteDetector {
    static final Duration FULL_WAIT = Duration.ofMillis(100);
    static final Duration SHORT_WAIT = Duration.ofMillis(10);
    static final Duration PROOF_TIME = Duration.ofSeconds(10);

    /// A watch from the first index.
    interface Watch {
        boolean reportsWithin(Duration time) throws IOException;
    }

    /// No key was written up to this index.
    private record Proof(long index, Deadline lapse) {}

    private final Deadline.Ticker ticker;
    private final Map<Url, Proof> proofs = new ConcurrentHashMap<>();

    V2WriteDetector(Deadline.Ticker ticker) {
        this.ticker = ticker;
    }

    /// - `known`: the last reading, unless the member may have restarted since
    /// - `decidesPresence`: whether the member has no other data, so that a miss would make it look empty
    boolean hasAnyWrite(Url endpoint, long index, Optional<V2Store> known, boolean decidesPresence, Watch watch)
            throws IOException {
        var earlier = known.filter(last -> last.index() > 0 && last.index() <= index);
        if (earlier.filter(V2Store::hasKeys).isPresent()) {
            return true;
        }
        var proof = earlier.filter(last -> last.presence() == DataPresence.NONE)
                .flatMap(_ -> Optional.ofNullable(proofs.get(endpoint)));
        if (proof.filter(one -> one.index() == index).isEmpty()) {
            if (!decidesPresence
                    && proof.filter(one -> !one.lapse().isExpired()).isPresent()) {
                return earlier.orElseThrow().index() < index && watch.reportsWithin(SHORT_WAIT);
            }
            if (watch.reportsWithin(FULL_WAIT)) {
                return true;
            }
        }
        proofs.put(endpoint, new Proof(index, Deadline.after(PROOF_TIME.toMillis(), TimeUnit.MILLISECONDS, ticker)));
        return false;
    }
}
