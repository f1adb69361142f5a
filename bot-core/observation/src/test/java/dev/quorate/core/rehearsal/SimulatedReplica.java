package dev.quorate.core.rehearsal;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/// One ordinal of the StatefulSet: its claim with a local volume, the node of that volume, and its pod if there is
/// one. `host` has the volume's content and the process of etcd. Guarded by its cluster.
final class SimulatedReplica {

    final int ordinal;
    final SimulatedHost host;

    /// The data of the volumes that have outlived their claims, by volume and directory.
    final Map<String, SimulatedMemberData> released = new TreeMap<>();

    /// The data whose database has broken pages, and that whose log cannot be read.
    final Set<SimulatedMemberData> damagedDatabases = new HashSet<>();

    final Set<SimulatedMemberData> damagedLogs = new HashSet<>();

    /// What the restore tool has written, by directory.
    final Map<String, SimulatedMemberData> restored = new TreeMap<>();

    Optional<SimulatedPod> pod = Optional.empty();
    Optional<Instant> nodeLost = Optional.empty();
    Instant podGone = Instant.EPOCH;
    Instant claimCreated = Instant.EPOCH;
    boolean isClaimDeleted;

    private int claims = 1;
    private int pods;

    SimulatedReplica(int ordinal, SimulatedHost host) {
        this.ordinal = ordinal;
        this.host = host;
    }

    String name() {
        return SimulatedPodController.SET.podName(ordinal);
    }

    String node() {
        return "node-" + ordinal + "-" + claims;
    }

    String volume() {
        return "disk-" + ordinal + "-" + claims;
    }

    String claimUid() {
        return toUid("claim " + volume());
    }

    String nextPodUid() {
        return toUid(name() + " " + ++pods);
    }

    private static String toUid(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /// The API server forgets the pod, whether or not kubelet has stopped it.
    void removePod(Instant now) {
        host.stopEtcd();
        pod = Optional.empty();
        podGone = now;
    }

    /// The next claim gets an empty volume on another node.
    void replaceClaim(boolean isRetained) {
        if (isRetained) {
            host.data.ifPresent(data -> released.put(volume() + " member", data));
            host.dataSetAside.forEach((suffix, data) -> released.put(volume() + " member." + suffix, data));
        }
        emptyVolume();
        claims++;
        isClaimDeleted = false;
        nodeLost = Optional.empty();
        host.isCutOff = false;
    }

    boolean isDamaged(SimulatedMemberData data) {
        return damagedDatabases.contains(data) || damagedLogs.contains(data);
    }

    /// The copy with this suffix is as damaged as the data.
    void copyDamage(String suffix) {
        for (var damaged : List.of(damagedDatabases, damagedLogs)) {
            host.data
                    .filter(damaged::contains)
                    .map(_ -> host.dataSetAside.get(suffix))
                    .ifPresent(damaged::add);
        }
    }

    void emptyVolume() {
        restored.clear();
        host.wipeData();
        host.dataSetAside.clear();
        host.dataDirEntries.clear();
    }
}
