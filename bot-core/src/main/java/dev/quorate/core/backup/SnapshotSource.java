package dev.quorate.core.backup;

import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.StoredChange;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.Outcome;
import dev.quorate.core.port.SnapshotReader;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// All that the schedule can do with a cluster: read it.
public final class SnapshotSource {
    private static final Duration LOOK = Duration.ofSeconds(5);
    private static final Duration HASH = Duration.ofMinutes(2);
    private static final Duration STILL = Duration.ofMinutes(1);

    private final SnapshotReader etcd;
    private final List<Url> endpoints;

    public SnapshotSource(SnapshotReader etcd, List<Url> endpoints) {
        this.etcd = etcd;
        this.endpoints = List.copyOf(endpoints);
    }

    /// Returns the members that are proven to have the newest data, the leader last.
    List<EndpointView.Answered> current() {
        return endpoints.stream()
                .map(endpoint -> etcd.look(endpoint, LOOK))
                .flatMap(view -> view instanceof EndpointView.Answered answered
                                && answered.reading() instanceof EndpointView.Current
                        ? Stream.of(answered)
                        : Stream.empty())
                .sorted(Comparator.comparing(
                        view -> view.status().memberId().equals(view.status().leader())))
                .toList();
    }

    /// Asks twice, because one timeout may be the bot's own pause.
    boolean answers(Url endpoint) {
        return IntStream.range(0, 2).anyMatch(_ -> etcd.look(endpoint, LOOK) instanceof EndpointView.Answered);
    }

    Optional<DataHash.Hashed> hash(Url endpoint, long revision) {
        return etcd.hash(endpoint, revision, HASH) instanceof DataHash.Hashed hashed
                ? Optional.of(hashed)
                : Optional.empty();
    }

    boolean lacks(StoredChange change, Url endpoint) {
        return etcd.has(change, endpoint, LOOK) == Shared.NO;
    }

    Outcome save(String fileName, Url endpoint, SnapshotReader.Transfer transfer) {
        return etcd.save(new EtcdCall.Save(fileName), endpoint, STILL, transfer);
    }
}
