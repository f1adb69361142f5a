package dev.quorate.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.EtcdHttpConnection;
import dev.quorate.etcd.connection.EtcdHttpResponse;
import dev.quorate.etcd.connection.GrpcDeadlines;
import dev.quorate.etcd.connection.TlsContextCache;
import io.grpc.Deadline;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.zip.CRC32C;

/// Adds the v2 store to a member's answer. It sends only local reads, which put nothing into the Raft log. A member
/// without the v2 API is asked again only after a long time, or if it may have restarted.
final class V2StoreReader {
    private static final String TOP_LEVEL_PATH = "/v2/keys/";
    private static final String INDEX_HEADER = "X-Etcd-Index";
    private static final int MAX_TOP_LEVEL_KEYS = 64;

    /// A watch from the first index is the only request that shows hidden keys. It reports the first write at once,
    /// fails if that is more than 1,000 events ago, and otherwise waits.
    private static final String FIRST_WRITE_PATH = "/v2/keys/?wait=true&recursive=true&waitIndex=1";

    private static final Duration MIN_READ_TIME = Duration.ofMillis(750);
    private static final Duration MAX_READ_TIME = Duration.ofSeconds(2);
    private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(10);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

    private final DeadlineExecutor executor;
    private final BiFunction<Url, Duration, EtcdHttpConnection> connector;
    private final Map<Url, Reading> lastReadings = new ConcurrentHashMap<>();
    private final V2WriteDetector writes = new V2WriteDetector(Deadline.getSystemTicker());

    /// Until `recheck`, a store that is off is not asked, and one with too many keys is not listed.
    private record Reading(V2Store store, long term, Deadline recheck) {
        boolean isCurrent(EndpointView.Status status) {
            return term == status.term() && !recheck.isExpired();
        }
    }

    V2StoreReader(DeadlineExecutor executor, BiFunction<Url, Duration, EtcdHttpConnection> connector) {
        this.executor = executor;
        this.connector = connector;
    }

    EndpointView addTo(EndpointView view, Duration timeLeft) {
        var endpoint = view.endpoint();
        if (!(view instanceof EndpointView.Answered(_, var evidence, var status, var reading))) {
            lastReadings.computeIfPresent(endpoint, (_, last) -> new Reading(last.store(), -1, last.recheck()));
            return view;
        }
        return status.version().has(Capability.V2_STORE)
                ? new EndpointView.Answered(
                        endpoint, evidence, status.withV2(read(endpoint, status, timeLeft)), reading)
                : view;
    }

    private V2Store read(Url endpoint, EndpointView.Status status, Duration timeLeft) {
        var last = Optional.ofNullable(lastReadings.get(endpoint));
        var current = last.filter(one -> one.isCurrent(status));
        if (current.filter(one -> one.store().equals(V2Store.OFF)).isPresent()) {
            return V2Store.OFF;
        }
        // A member without a quorum has used up the deadline. If its database is empty, much depends on this answer.
        var decidesPresence = DataPresence.ofDatabase(status.revision()).isEmpty();
        var least = decidesPresence ? MIN_READ_TIME : Duration.ZERO;
        var within = Duration.ofMillis(Math.clamp(timeLeft.toMillis(), least.toMillis(), MAX_READ_TIME.toMillis()));
        var unread = new V2Store(
                DataPresence.UNKNOWN, 0, Optional.empty(), !status.version().has(Capability.SNAPSHOTS));
        var seemsOff = last.map(one -> one.store().equals(V2Store.OFF))
                .orElse(!status.version().has(Capability.V2_API_BY_DEFAULT));
        var afterFailure = seemsOff ? V2Store.OFF : unread;
        var afterTimeout = decidesPresence && last.isEmpty() ? unread : afterFailure;
        var found = executor.runWithin(within, () -> {
                    try (var http = connector.apply(endpoint, within)) {
                        var store = request(
                                http, endpoint, current.map(Reading::store), unread.isOnlyStore(), decidesPresence);
                        return new Reading(
                                store,
                                status.term(),
                                current.map(Reading::recheck).orElse(GrpcDeadlines.after(RECHECK_INTERVAL)));
                    } catch (InterruptedIOException _) {
                        return toFailedReading(afterTimeout, status);
                    } catch (IOException | TlsContextCache.UnusableFilesException _) {
                        return toFailedReading(afterFailure, status);
                    }
                })
                .orElseGet(() -> toFailedReading(afterTimeout, status));
        lastReadings.put(endpoint, found);
        return found.store();
    }

    /// A listing that took too long is not repeated at the next poll.
    private static Reading toFailedReading(V2Store assumed, EndpointView.Status status) {
        return new Reading(assumed, status.term(), GrpcDeadlines.after(RETRY_INTERVAL));
    }

    private V2Store request(
            EtcdHttpConnection http,
            Url endpoint,
            Optional<V2Store> known,
            boolean isOnlyStore,
            boolean decidesPresence)
            throws IOException {
        var lists = known.map(last -> last.topLevel().isPresent()).orElse(true);
        var listing = lists ? listTopLevel(http) : Optional.<EtcdHttpResponse>empty();
        var answer = listing.isPresent() ? listing.get() : http.get(TOP_LEVEL_PATH + AuthTokens.PROBE_KEY);
        if (answer.isDenial()) {
            // The v2 API has users of its own, so somebody has set it up.
            return new V2Store(DataPresence.V2_KEYS, 0, Optional.empty(), isOnlyStore);
        }
        var index = answer.numberHeader(INDEX_HEADER).orElse(0);
        if (index == 0) {
            return V2Store.OFF;
        }
        var nodes = listing.filter(EtcdHttpResponse::isSuccess)
                .map(found -> found.json().path("node").path("nodes"));
        var isWritten = nodes.filter(listed -> !listed.isEmpty()).isPresent()
                || writes.hasAnyWrite(endpoint, index, known, decidesPresence, time -> reportsWrite(http, time));
        var topLevel =
                nodes.filter(listed -> listed.size() <= MAX_TOP_LEVEL_KEYS).map(V2StoreReader::toChecksums);
        return new V2Store(isWritten ? DataPresence.V2_KEYS : DataPresence.NONE, index, topLevel, isOnlyStore);
    }

    /// Empty if the answer is too long. Any other failure repeats itself at the next request.
    private static Optional<EtcdHttpResponse> listTopLevel(EtcdHttpConnection http) {
        try {
            return Optional.of(http.get(TOP_LEVEL_PATH));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static Map<Long, Long> toChecksums(JsonNode nodes) {
        var checksums = new HashMap<Long, Long>();
        for (var node : nodes) {
            var sum = new CRC32C();
            sum.update(node.path("key").asText().getBytes(StandardCharsets.UTF_8));
            checksums.put(node.path("createdIndex").asLong(), sum.getValue());
        }
        return checksums;
    }

    /// A key that is hidden or was deleted again counts too.
    private static boolean reportsWrite(EtcdHttpConnection http, Duration within) throws IOException {
        try (var watch = http.stream(FIRST_WRITE_PATH)) {
            var events = watch.body().source();
            events.timeout().timeout(within.toNanos(), TimeUnit.NANOSECONDS);
            try {
                return !events.exhausted();
            } catch (SocketTimeoutException _) {
                return false;
            }
        }
    }
}
