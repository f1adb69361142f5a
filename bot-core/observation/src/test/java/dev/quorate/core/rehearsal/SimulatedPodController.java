package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.cluster.versions.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The StatefulSet with its controller and the scheduler. Its policy is `Parallel`, and it updates by rolling. Guarded
/// by its cluster.

final class SimulatedPodController {

    static final StatefulSetName SET = new StatefulSetName("store", "etcd");
    static final String CONTAINER = "etcd";

    private static final Duration CREATION = Duration.ofSeconds(1);
    private static final Duration SETUP = Duration.ofSeconds(3);

    final SimulationState world;
    final List<SimulatedReplica> replicas;

    /// The revisions of the template with which etcd does not start.
    final Set<String> brokenRevisions = new HashSet<>();

    String currentRevision = "etcd-r1";
    String updateRevision = currentRevision;
    int partition;
    boolean updatesOnDelete;
    boolean retainsVolumes = true;
    boolean hasRepairRole = true;
    boolean admitsChanges = true;
    boolean logsElections = true;
    boolean hasRestoreTool = true;
    boolean probesNeedQuorum;
    boolean isApiAway;
    int probeKills;

    private int revisions = 1;

    SimulatedPodController(SimulationState world) {
        this.world = world;
        replicas = IntStream.range(0, world.hosts.size())
                .mapToObj(ordinal -> new SimulatedReplica(ordinal, world.host(ordinal + 1)))
                .toList();
    }

    static Address addressOf(int ordinal) {
        return new Address(SET.podName(ordinal) + ".etcd.store.svc.cluster.local");
    }

    Optional<SimulatedReplica> find(Address address) {
        return replicas.stream().filter(one -> one.host.address.equals(address)).findFirst();
    }

    String image() {
        return "registry.example/etcd:"
                + taggedVersion().map(version -> "v" + version).orElse("latest");
    }

    Optional<Version> taggedVersion() {
        return world.host(1) instanceof ShapedHost shaped && shaped.hidesVersion()
                ? Optional.empty()
                : Optional.of(world.version);
    }

    /// The flags of the template, by their variables.
    SortedMap<String, String> settings(SimulatedReplica replica) {
        if (replica.host instanceof ShapedHost shaped) {
            return new TreeMap<>(shaped.settings);
        }
        var members = replicas.stream().map(one -> one.name() + "=" + one.host.peerUrl());
        return new TreeMap<>(Map.of(
                "ETCD_NAME", replica.name(),
                "ETCD_DATA_DIR", replica.host.installation.dataDirectory(),
                "ETCD_LISTEN_CLIENT_URLS", "http://0.0.0.0:2379",
                "ETCD_LISTEN_PEER_URLS", "http://0.0.0.0:2380",
                "ETCD_ADVERTISE_CLIENT_URLS", replica.host.clientUrl().toString(),
                "ETCD_INITIAL_ADVERTISE_PEER_URLS", replica.host.peerUrl().toString(),
                "ETCD_INITIAL_CLUSTER", members.collect(Collectors.joining(",")),
                "ETCD_INITIAL_CLUSTER_STATE", "new"));
    }

    void changeTemplate() {
        updateRevision = "etcd-r" + ++revisions;
    }

    void reconcile(Instant now) {
        if (isApiAway) {
            return;
        }
        for (var replica : replicas) {
            if (replica.pod.isEmpty() && !now.isBefore(replica.podGone.plus(CREATION))) {
                createPod(replica, now);
            }
            replica.pod
                    .filter(pod -> pod.node.isEmpty() && replica.nodeLost.isEmpty())
                    .ifPresent(pod -> {
                        pod.node = Optional.of(replica.node());
                        pod.nextStart = now.plus(SETUP);
                    });
        }
        if (!updatesOnDelete) {
            rollOut(now);
        }
    }

    void createPod(SimulatedReplica replica, Instant now) {
        if (replica.isClaimDeleted) {
            replica.replaceClaim(retainsVolumes);
            replica.claimCreated = now;
        }
        var revision = replica.ordinal >= partition ? updateRevision : currentRevision;
        replica.pod = Optional.of(new SimulatedPod(replica.nextPodUid(), revision, now, now.plus(SETUP)));
    }

    /// Goes down from the highest ordinal, and waits only for the pods that it has passed. So it deletes a healthy
    /// pod while a lower one is down.
    private void rollOut(Instant now) {
        for (var replica : replicas.subList(partition, replicas.size()).reversed()) {
            var pod = replica.pod.orElse(null);
            if (pod != null && !pod.revision.equals(updateRevision)) {
                pod.delete(now);
            }
            if (pod == null || !pod.isReady || pod.deleted.isPresent()) {
                return;
            }
        }
        if (partition == 0) {
            currentRevision = updateRevision;
        }
    }
}
