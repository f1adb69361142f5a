package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeQuery;
import dev.quorate.core.changelog.ChangeSummary;
import dev.quorate.core.changelog.HistorySummarizer;
import dev.quorate.core.changelog.Interval;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.gate.keys.HistoryKeySource;
import dev.quorate.core.gate.keys.KeySelection;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.ForwardingEtcdReader;
import dev.quorate.core.port.SnapshotReader;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The read-only access of scheduled snapshots to a cluster.
public final class SnapshotSource {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration HASH_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

    private final SnapshotReader etcd;
    private final Supplier<List<Url>> members;

    /// `members` gives the endpoints of the present members.
    public SnapshotSource(SnapshotReader etcd, Supplier<List<Url>> members) {
        this.etcd = etcd;
        this.members = members;
    }

    List<EndpointView.Answered> readEndpoints() {
        return endpoints().stream()
                .map(endpoint -> etcd.observe(endpoint, READ_TIMEOUT))
                .flatMap(view -> view instanceof EndpointView.Answered answered ? Stream.of(answered) : Stream.empty())
                .toList();
    }

    /// Asks twice, because one timeout may be the bot's own pause.
    boolean isAnswering(Url endpoint) {
        return IntStream.range(0, 2)
                .anyMatch(_ -> etcd.observe(endpoint, READ_TIMEOUT) instanceof EndpointView.Answered);
    }

    /// Asks one member, and in the next turn another.
    Optional<Metrics> readMetrics(int turn) {
        return etcd.readVitals(endpointInTurn(turn), Set.of(Vitals.Part.METRICS), READ_TIMEOUT)
                .latest();
    }

    /// False also if the member does not tell, because the next turn asks another.
    boolean requiresLogin(int turn) {
        return etcd.readLoginRequired(endpointInTurn(turn), READ_TIMEOUT).orElse(false);
    }

    private Url endpointInTurn(int turn) {
        var endpoints = endpoints();
        return endpoints.get(Math.floorMod(turn, endpoints.size()));
    }

    Optional<DataHash.Hashed> readHash(Url endpoint, long revision) {
        return etcd.readHash(endpoint, revision, HASH_TIMEOUT) instanceof DataHash.Hashed hashed
                ? Optional.of(hashed)
                : Optional.empty();
    }

    /// Adds the hashes of the voters that `isAsked` allows when their turn comes.
    ClusterState withHashes(ClusterState seen, Predicate<Url> isAsked, Clock clock) throws InterruptedException {
        return new Observer(clock).addHashes(new SelectiveHashReader(etcd, isAsked), seen);
    }

    private record SelectiveHashReader(EtcdReader etcd, Predicate<Url> isAsked) implements ForwardingEtcdReader {
        @Override
        public DataHash readHash(Url endpoint, long revision, Duration deadline) {
            return isAsked.test(endpoint)
                    ? etcd.readHash(endpoint, revision, deadline)
                    : new DataHash.Unable("I did not ask");
        }
    }

    boolean lacksChange(StoredChange change, Url endpoint) {
        return etcd.hasChange(change, endpoint, READ_TIMEOUT) == Shared.NO;
    }

    List<Url> endpoints() {
        return members.get();
    }

    ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        return etcd.openChangeWatch(endpoint);
    }

    /// Asks a follower if one serves, because the member applies no write while it loads its history.
    ChangeSummary.OfHistory summarizeHistory(ChangeQuery query, Interval part, Supplier<LeasedKeys> leased, Clock clock)
            throws IOException {
        var member = findServingFollower().orElseThrow(() -> new IOException("no member has a quorum"));
        var last = ((EndpointView.Current) member.reading()).revision();
        return new HistorySummarizer(etcd, member.endpoint(), clock).summarize(query, part, last, leased);
    }

    /// Asks all members at once, because a person waits, also while none answers.
    private Optional<EndpointView.Answered> findServingFollower() {
        try {
            return BatchRunner.mapAllInParallel(endpoints(), endpoint -> etcd.observe(endpoint, READ_TIMEOUT)).stream()
                    .flatMap(view -> view instanceof EndpointView.Answered one ? Stream.of(one) : Stream.empty())
                    .filter(EndpointView.Answered::isServing)
                    .min(Comparator.comparing(view -> view.status().isLeader()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /// Returns the keys that the cluster serves now, unless it has no quorum.
    Optional<PastKeys.Source> findLiveKeys() {
        return findServingFollower()
                .map(member ->
                        new LiveKeys(etcd, member.endpoint(), ((EndpointView.Current) member.reading()).revision()));
    }

    private record LiveKeys(SnapshotReader etcd, Url endpoint, long revision) implements PastKeys.Source {
        @Override
        public void scan(KeySelection selection, PastKeys.Collector collector) throws IOException {
            try (var reader = etcd.openKeyReader(endpoint, READ_TIMEOUT)) {
                new HistoryKeySource(reader, revision).scan(selection, collector);
            }
        }

        @Override
        public void scanAll(KeySelection selection, KeyValueFields.Visitor visitor) throws IOException {
            try (var reader = etcd.openKeyReader(endpoint, READ_TIMEOUT)) {
                new HistoryKeySource(reader, revision).scanAll(selection, visitor);
            }
        }
    }

    CallOutcome save(String fileName, Url endpoint, SnapshotReader.TransferListener transfer) {
        return etcd.save(new EtcdCall.Save(fileName), endpoint, STALL_TIMEOUT, transfer);
    }
}
