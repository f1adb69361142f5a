package dev.quorate.core.observe;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Reads the data of members that do not answer, and then asks the cluster what [Copies] needs to compare it. The
/// order matters: files that are read after the cluster are ahead of it whenever a client writes.
record StoredDataReader(ClusterReader cluster, Clock clock) {
    private static final Duration DATABASE_DEADLINE = Duration.ofSeconds(10);
    private static final Duration ENDPOINT_DEADLINE = Duration.ofSeconds(2);

    /// A member reports its log index before its linearizable read, so only its second answer is sure to have all
    /// that was committed before the first.
    private static final int MAX_READS = 2;

    /// Adds the stored data of all hosts to the observation.
    ClusterState addStoredData(ClusterState seen) throws InterruptedException {
        return addStoredData(seen, new LiveWalReader(cluster.hosts(), false));
    }

    /// Like `addStoredData`. Without a quorum it also tells where the logs of running members end, which decides an
    /// election.
    ClusterState addDataForElection(ClusterState seen) throws InterruptedException {
        return addStoredData(seen, new LiveWalReader(cluster.hosts(), true));
    }

    /// Like `addDataForElection`, for an observation that may have the databases of running members without their
    /// logs.
    ClusterState rereadForElection(ClusterState seen) throws InterruptedException {
        var unread = seen;
        UnaryOperator<DataDirectory> forget = data -> data.end().isEmpty() && !data.damaged()
                ? data.withLogAndDatabase(Optional.empty(), Optional.empty())
                : data;
        for (var host : seen.hosts()) {
            unread = updateData(unread, host.address(), forget);
        }
        return addDataForElection(unread);
    }

    private ClusterState addStoredData(ClusterState seen, LiveWalReader running) throws InterruptedException {
        var read = running.addLiveWals(new StoppedWalReader(cluster.hosts()).addWalEnds(seen));
        var hosts = read.hosts().stream().map(HostView::address).toList();
        var compared = compareWithCluster(hosts, read);
        return compared.withAside(compared.hosts().stream()
                .flatMap(host -> findStrandedCopies(host, compared))
                .toList());
    }

    /// Reads what undone lone starts have left on this host, and keeps what may hold writes of its own.
    private Stream<AsideCopy> findStrandedCopies(HostView host, ClusterState seen) {
        var own = host.data().flatMap(DataDirectory::database);
        var address = host.address();
        var lone = KeptCopies.pathsOn(host).stream().filter(path -> path.endsWith(KeptCopies.LONE));
        return lone.flatMap(path -> {
            var stored = cluster.hosts().readSetAsideDatabase(address, path, DATABASE_DEADLINE);
            // A database does not show v2 writes.
            var safe = stored.filter(_ -> !seen.hasV2Keys())
                    .filter(copy -> isRedundantCopy(copy, own, seen) || hasLastWriteOn(address, copy, seen));
            long revision = stored.map(DatabaseEnd::revision).orElse(0L);
            return safe.isPresent()
                    ? Stream.empty()
                    : Stream.of(new AsideCopy(address, path, revision, true, Optional.empty(), false));
        });
    }

    private boolean isRedundantCopy(DatabaseEnd copy, Optional<DatabaseEnd> own, ClusterState seen) {
        return DataPresence.ofDatabase(copy.revision()).isEmpty()
                || own.filter(used -> used.revision() == copy.revision()
                                && used.newest().equals(copy.newest()))
                        .isPresent()
                || compareWithCluster(copy, seen).shared() == Shared.YES;
    }

    /// In a split there is no one cluster to ask, but the host's own side may have the copy's last write.
    private boolean hasLastWriteOn(Address host, DatabaseEnd copy, ClusterState seen) {
        var newest = copy.newest();
        return ClusterHealth.of(seen) instanceof ClusterHealth.Blind
                && newest.isPresent()
                && seen.answered().stream()
                        .filter(view -> view.endpoint().address().equals(host) && view.isServing())
                        .anyMatch(view -> cluster.etcd().hasChange(newest.get(), view.endpoint(), ENDPOINT_DEADLINE)
                                == Shared.YES);
    }

    /// Adds the stored data of one host to the observation.
    ClusterState addStoredDataOf(Address host, ClusterState seen) {
        var stopped = new StoppedWalReader(cluster.hosts()).addWalEndOf(host, seen);
        return compareWithCluster(List.of(host), new LiveWalReader(cluster.hosts(), false).addLiveWalOf(host, stopped));
    }

    private ClusterState compareWithCluster(List<Address> hosts, ClusterState read) {
        var seen = read;
        for (var host : hosts) {
            seen = withReadTime(host, seen);
        }
        for (var reads = 0; reads < MAX_READS && seemsBehind(seen); reads++) {
            seen = rereadEndpoints(seen);
        }
        var asked = seen;
        for (var host : hosts) {
            seen = updateData(seen, host, data -> compareWithCluster(data, asked));
        }
        return seen;
    }

    /// The view of a host whose files were read is as young as that reading.
    private ClusterState withReadTime(Address host, ClusterState seen) {
        var read = seen.data(host)
                .filter(data -> data.end().isPresent() || data.database().isPresent());
        if (read.isPresent()
                && seen.host(host).orElse(null) instanceof HostView.Reached(_, var evidence, var facts)) {
            var renewed = new Evidence(clock.now(), evidence.source(), evidence.took());
            return seen.replaceHost(new HostView.Reached(host, renewed, facts));
        }
        return seen;
    }

    private static boolean seemsBehind(ClusterState seen) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health && new Copies(seen, health).seemsBehind();
    }

    /// Asks only the members that had a current answer, so that a silent one costs no second deadline. If the answers
    /// are not clear, the old ones stay, and their age keeps them from being compared.
    private ClusterState rereadEndpoints(ClusterState seen) {
        var again = seen.withEndpoints(seen.endpoints().stream()
                        .map(view -> TimeoutPolicy.hasQuorumRead(view)
                                ? cluster.etcd().observe(view.endpoint(), ENDPOINT_DEADLINE)
                                : view)
                        .toList())
                .withBefore(seen.before());
        return ClusterHealth.of(again) instanceof ClusterHealth.Clear ? again : seen;
    }

    private DataDirectory compareWithCluster(DataDirectory data, ClusterState seen) {
        var database = data.database().map(stored -> compareWithCluster(stored, seen));
        return data.damaged()
                ? data.damaged(database)
                : new RaftLogComparer(cluster.hosts())
                        .compareWithVoters(data.withLogAndDatabase(data.end(), database), seen);
    }

    /// Two histories may have the same revisions, so the cluster is asked whether it has the copy's newest change.
    /// The copy may have taken that from the cluster, on top of other data, so its oldest change must agree too.
    DatabaseEnd compareWithCluster(DatabaseEnd stored, ClusterState seen) {
        return stored.newest()
                .filter(newest -> ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                        && newest.revision() <= health.revision())
                .flatMap(newest -> seen.answered().stream()
                        .filter(EndpointView.Answered::isServing)
                        .max(Comparator.comparingLong(view -> ((EndpointView.Current) view.reading()).revision()))
                        .map(view -> stored.withShared(findChanges(newest, stored.oldest(), view.endpoint()))))
                .orElse(stored);
    }

    private Shared findChanges(StoredChange newest, List<StoredChange> oldest, Url endpoint) {
        var shared = cluster.etcd().hasChange(newest, endpoint, ENDPOINT_DEADLINE);
        var differs = shared == Shared.NO
                || oldest.stream()
                        .limit(1)
                        .anyMatch(first -> cluster.etcd().hasChange(first, endpoint, ENDPOINT_DEADLINE) == Shared.NO);
        return differs ? Shared.NO : shared;
    }

    static ClusterState updateData(ClusterState seen, Address host, UnaryOperator<DataDirectory> change) {
        return seen.host(host).orElse(null) instanceof HostView.Reached(_, var evidence, var facts)
                ? facts.data()
                        .map(data -> seen.replaceHost(
                                new HostView.Reached(host, evidence, facts.withDataDirectory(change.apply(data)))))
                        .orElse(seen)
                : seen;
    }
}
