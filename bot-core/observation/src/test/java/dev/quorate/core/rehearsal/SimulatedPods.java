package dev.quorate.core.rehearsal;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.members.MemberId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What happens to the pods of a simulated StatefulSet without the bot, and what is really there. Pods are named by
/// their ordinals. Kubernetes reacts only as the clock goes on.
public final class SimulatedPods {

    private final SimulatedStatefulSet cluster;
    private final SimulatedPodController set;

    SimulatedPods(SimulatedStatefulSet cluster) {
        this.cluster = cluster;
        set = cluster.set;
    }

    /// Lets Kubernetes catch up with the clock.
    public void advance() {
        cluster.advanceSimulation();
    }

    /// etcd dies, in whichever container it runs. kubelet restarts only the pod's own.
    public void kill(int ordinal) {
        change(ordinal, SimulatedPods::crash);
    }

    /// etcd dies, and its volume is emptied, with all that was set aside on it.
    public void wipe(int ordinal) {
        change(ordinal, replica -> {
            crash(replica);
            replica.emptyVolume();
        });
    }

    /// etcd dies, and panics at each start from this data.
    public void damageDatabase(int ordinal) {
        change(ordinal, replica -> {
            crash(replica);
            replica.host.data.ifPresent(replica.damagedDatabases::add);
        });
    }

    public void damageLog(int ordinal) {
        change(ordinal, replica -> {
            crash(replica);
            replica.host.data.ifPresent(replica.damagedLogs::add);
        });
    }

    private static void crash(SimulatedReplica replica) {
        replica.host.exitWithError("");
    }

    /// Somebody removes the member, if there is a quorum. Its pod lives on.
    public void removeMember(int ordinal) {
        change(
                ordinal,
                replica -> set.world
                        .leader()
                        .ifPresent(leader -> leader.data
                                .findMember(replica.host.peerUrl())
                                .ifPresent(member ->
                                        set.world.raft.propose(new Change.RemoveMember(member.id()), leader))));
    }

    /// The node loses power. Its pod keeps the status that kubelet has last reported.
    public void loseNode(int ordinal) {
        change(ordinal, replica -> {
            crash(replica);
            replica.host.isCutOff = true;
            replica.nodeLost = replica.nodeLost.or(() -> Optional.of(cluster.clock.now()));
        });
    }

    /// Does nothing if the pod has moved to another node.
    public void bringNodeBack(int ordinal) {
        change(
                ordinal,
                replica -> replica.nodeLost.ifPresent(_ -> {
                    replica.nodeLost = Optional.empty();
                    replica.host.isCutOff = false;
                    replica.pod.ifPresent(
                            pod -> new SimulatedKubelet(set, replica, pod, cluster.clock.now()).noticeBoot());
                }));
    }

    /// Deletes the pod, as a drain or a person does.
    public void evict(int ordinal) {
        change(ordinal, replica -> replica.pod.ifPresent(pod -> pod.delete(cluster.clock.now())));
    }

    /// The claim lasts as long as its pod.
    public void deleteClaim(int ordinal) {
        change(ordinal, replica -> replica.isClaimDeleted = true);
    }

    public void deleteByForce(int ordinal) {
        change(ordinal, replica -> replica.removePod(cluster.clock.now()));
    }

    /// Holds the pod as the printed commands do, without a helper.
    public void hold(int ordinal) {
        change(
                ordinal,
                replica ->
                        replica.pod.ifPresent(pod -> pod.held = pod.held.or(() -> Optional.of(cluster.clock.now()))));
    }

    /// Begins a rollout of a template that works.
    public void changeTemplate() {
        change(set::changeTemplate);
    }

    /// Begins a rollout of a template with which etcd does not start.
    public void breakTemplate() {
        change(() -> {
            set.changeTemplate();
            set.brokenRevisions.add(set.updateRevision);
        });
    }

    /// Goes back to the template from before the rollout. A pod that is not ready stays until the rollout reaches it.
    public void undoRollout() {
        change(() -> set.updateRevision = set.currentRevision);
    }

    /// A rollout replaces no pod below this ordinal.
    public void setPartition(int ordinal) {
        change(() -> {
            set.partition = ordinal;
            set.updatesOnDelete = false;
        });
    }

    /// Until `setPartition`, a pod gets the newest template only when somebody deletes it.
    public void updateOnDelete() {
        change(() -> {
            set.partition = 0;
            set.updatesOnDelete = true;
        });
    }

    /// Sets the reclaim policy of all volumes to `Retain`, as at first, or to `Delete`.
    public void setVolumesRetained(boolean isRetained) {
        change(() -> set.retainsVolumes = isRetained);
    }

    public void setRepairRole(boolean isGranted) {
        change(() -> set.hasRepairRole = isGranted);
    }

    /// An admission policy refuses the bot's changes of pods, also as dry runs.
    public void denyAdmission() {
        change(() -> set.admitsChanges = false);
    }

    /// Gives the pods a startup and a liveness probe on `/health`. kubelet then kills etcd after 30 s without a quorum,
    /// and two pods that were wiped together found an empty cluster while the survivor is down.
    public void useProbesThatNeedQuorum() {
        change(() -> set.probesNeedQuorum = true);
    }

    /// How often kubelet has killed etcd for a probe.
    public int countProbeKills() {
        return read(0, _ -> set.probeKills);
    }

    public void setFreeBytes(int ordinal, long bytes) {
        change(ordinal, replica -> replica.host.freeBytes = bytes);
    }

    /// etcd's image has neither etcdutl nor etcdctl.
    public void removeRestoreTool() {
        change(() -> set.hasRestoreTool = false);
    }

    /// As with `--log-level=warn`.
    public void logNoElections() {
        change(() -> set.logsElections = false);
    }

    /// While it is away, the bot reaches neither pods nor etcd. The members go on.
    public void setApiAway(boolean isAway) {
        change(() -> set.isApiAway = isAway);
    }

    public boolean isHeld(int ordinal) {
        return read(ordinal, replica -> replica.pod.flatMap(pod -> pod.held).isPresent());
    }

    public boolean isNodeLost(int ordinal) {
        return read(ordinal, replica -> replica.nodeLost.isPresent());
    }

    /// Empty while there is no pod.
    public Optional<String> uid(int ordinal) {
        return read(ordinal, replica -> replica.pod.map(pod -> pod.uid));
    }

    /// The names of the pod's ephemeral containers.
    public List<String> ephemeralContainers(int ordinal) {
        return read(
                ordinal,
                replica -> replica.pod.stream()
                        .flatMap(pod -> pod.ephemerals.stream())
                        .map(container -> container.name)
                        .toList());
    }

    public boolean isReady(int ordinal) {
        return read(
                ordinal,
                replica -> replica.pod
                        .filter(pod -> pod.isReady && pod.deleted.isEmpty() && pod.held.isEmpty())
                        .isPresent());
    }

    /// Whether its volume has the undamaged data of a present voter.
    public boolean hasVoterData(int ordinal) {
        return read(
                ordinal,
                replica -> replica.host
                        .data
                        .filter(data -> !replica.isDamaged(data))
                        .filter(data -> data.revision > 1 && set.world.lastLeaderData.isVoter(data.member))
                        .isPresent());
    }

    /// The members whose data is on its volume or on an earlier one that was kept, also if it was set aside.
    public Set<MemberId> membersWithData(int ordinal) {
        return read(
                ordinal,
                replica -> Stream.of(
                                replica.host.data.stream(),
                                replica.host.dataSetAside.values().stream(),
                                replica.released.values().stream())
                        .flatMap(directories -> directories.map(data -> data.member))
                        .collect(Collectors.toSet()));
    }

    /// Whether each pod is ready, with etcd in its own container.
    public boolean areAllReady() {
        return set.replicas.stream().allMatch(one -> isReady(one.ordinal));
    }

    /// The changes in each directory that is not damaged: `etcd-1 member`. On a volume that has outlived its claim,
    /// that is `disk-1-1 member (released)`.
    public Map<String, int[]> intactDisks() {
        synchronized (cluster) {
            var disks = new TreeMap<String, int[]>();
            for (var replica : set.replicas) {
                var all = new TreeMap<String, SimulatedMemberData>();
                replica.host.data.ifPresent(data -> all.put(replica.name() + " member", data));
                replica.host.dataSetAside.forEach(
                        (suffix, data) -> all.put(replica.name() + " member." + suffix, data));
                replica.released.forEach((name, data) -> all.put(name + " (released)", data));
                all.values().removeIf(replica::isDamaged);
                all.forEach((name, data) -> disks.put(name, SimulatedMachines.changesIn(data)));
            }
            return disks;
        }
    }

    private <T> T read(int ordinal, Function<SimulatedReplica, T> question) {
        synchronized (cluster) {
            advance();
            return question.apply(set.replicas.get(ordinal));
        }
    }

    private void change(int ordinal, Consumer<SimulatedReplica> fault) {
        change(() -> fault.accept(set.replicas.get(ordinal)));
    }

    private void change(Runnable fault) {
        synchronized (cluster) {
            advance();
            fault.run();
            set.world.runUntilStable();
            advance();
        }
    }
}
