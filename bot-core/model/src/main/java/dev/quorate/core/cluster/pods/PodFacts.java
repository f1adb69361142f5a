package dev.quorate.core.cluster.pods;

import dev.quorate.core.annotation.Copyable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// What Kubernetes says about one member's pod. Free text is without secrets and control characters. A name of an
/// object or a container, and a UID, is a valid name of Kubernetes, and so is safe in a shell.
///
/// - `template`: from the pod, or from the StatefulSet if there is no pod
/// - `status`: empty if there is no pod of this name
/// - `claim`: the claim with the data; empty if there is none, or it was not read
/// - `events`: the warnings about this very pod and its claim, the oldest first. Without a pod, those about the
///   StatefulSet. They are read only if the pod is not ready, or has restarted
/// - `unread`: one clause for each part that Kubernetes did not hand out, such as for a missing right
/// - `configMapDigest`: changes with the variables that etcd's container takes from ConfigMaps; empty if it names no
///   ConfigMap, or one is unread
/// - `unreadConfigMaps`: the names of those ConfigMaps that the bot may not read, has not read yet, or that are
///   required and do not exist. `template` lacks their values. That is no fault, so `unread` does not list them
@Copyable
public record PodFacts(
        String name,
        int ordinal,
        StatefulSetFacts set,
        PodTemplate template,
        Optional<Status> status,
        Optional<Claim> claim,
        List<Event> events,
        List<String> unread,
        PodRepairFacts repair,
        Optional<String> configMapDigest,
        List<String> unreadConfigMaps)
        implements PodFactsBuilder.With {

    public PodFacts {
        events = List.copyOf(events);
        unread = List.copyOf(unread);
        unreadConfigMaps = List.copyOf(unreadConfigMaps);
    }

    /// Supposes that the pod is not ready, and that etcd's container has changed its state like this.
    public PodFacts asUnready(UnaryOperator<State> change) {
        var unready = status.map(
                real -> real.withIsReady(false).withAreContainersReady(false).withState(change.apply(real.state())));
        return withStatus(unready);
    }

    /// Returns what a later pod needs to find this one's data, as kubectl names it: the node of a `hostPath`, or else
    /// the PersistentVolume.
    public Optional<String> findDataPlace() {
        return template.storage().isOnHostPath()
                ? status.flatMap(Status::node).map("node/"::concat)
                : claim.flatMap(Claim::volume).map("pv/"::concat);
    }

    /// The one answer to "would the next pod find this pod's data?". A claim without a volume has no data to lose.
    public PodStorage storage() {
        if (claim.isEmpty()) {
            return template.storage() == PodStorage.CLAIM ? PodStorage.UNREAD_CLAIM : template.storage();
        }
        return claim.get().isDeleted() && claim.get().volume().isPresent()
                ? PodStorage.DELETED_CLAIM
                : template.storage();
    }

    /// When its claim was created, or the pod itself if it has no claim.
    public Optional<Instant> storageCreated() {
        return claim.isPresent() ? claim.get().created() : status.map(Status::created);
    }

    /// Returns the arguments of kubectl that keep a volume when its claim is gone.
    public static String retainCommand(String volume) {
        return "patch pv " + volume + " -p '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'";
    }

    /// Returns the UID of the pod, unless there is none or it is terminating.
    public Optional<String> liveUid() {
        return status.filter(now -> now.deleted().isEmpty()).map(Status::uid);
    }

    /// Whether etcd's container is known to run, or to have run, in this pod.
    public boolean hasRun() {
        return status.filter(now -> !(now.state() instanceof Waiting)
                        || now.restarts() > 0
                        || now.lastExit().isPresent())
                .isPresent();
    }

    /// How etcd's container ended the last time.
    public Optional<Exited> lastExit() {
        return status.flatMap(now -> now.state() instanceof Exited exit ? Optional.of(exit) : now.lastExit());
    }

    /// Whether a rolling update has yet to replace this pod.
    public boolean awaitsRollout() {
        return set.partition().filter(lowest -> ordinal >= lowest).isPresent()
                && status.filter(now -> !now.revision().equals(set.updateRevision()))
                        .isPresent();
    }

    /// Whether a Service sends clients to it.
    public boolean isReady() {
        return status.filter(now -> now.isReady() && now.deleted().isEmpty()).isPresent();
    }

    /// Whether kubelet has last said that etcd's container runs.
    public boolean isRunning() {
        return status.filter(now -> now.state() instanceof Running).isPresent();
    }

    /// A lost node's kubelet reports nothing, so the pod still seems to run. Kubernetes only takes away its `Ready`,
    /// which a readiness gate can do too, and records an event.
    public boolean isNodeSilent() {
        return status.filter(now -> !now.isReady() && (now.areContainersReady() || isNodeEventNewest(now)))
                .isPresent();
    }

    private boolean isNodeEventNewest(Status now) {
        return !events.isEmpty()
                && "NodeNotReady".equals(events.getLast().reason())
                && !(now.state() instanceof Running(var since)
                        && since.isAfter(events.getLast().at()));
    }

    /// - `node`: empty until the pod is scheduled
    /// - `revision`: that of the template from which it was made
    /// - `deleted`: when its grace period ends, if somebody has deleted it
    /// - `unschedulable`: the scheduler's message, while it finds no node
    /// - `isReady`: the pod's condition `Ready`
    /// - `areContainersReady`: what kubelet last said. On a lost node it stays true, and only `isReady` changes
    /// - `state`, `lastExit`, `restarts`: of etcd's container. While an init container keeps it from starting,
    ///   `state` is `Waiting` with that container's reason and message
    @Copyable
    public record Status(
            String uid,
            Optional<String> node,
            String revision,
            Instant created,
            Optional<Instant> deleted,
            Optional<String> unschedulable,
            boolean isReady,
            boolean areContainersReady,
            State state,
            Optional<Exited> lastExit,
            int restarts)
            implements PodFactsStatusBuilder.With {}

    /// The state of a container.
    public sealed interface State {}

    /// `reason` is a word of kubelet, such as `CrashLoopBackOff`. Both are empty if kubelet has not reported yet.
    public record Waiting(String reason, String message) implements State {}

    public record Running(Instant since) implements State {}

    /// `reason` is a word of kubelet, such as `OOMKilled` or `Error`.
    public record Exited(int code, String reason, Instant started, Instant ended) implements State {}

    /// - `phase`: `Pending`, `Bound` or `Lost`; `Missing` if there is no claim of this name
    /// - `volume`: the PersistentVolume, once it is bound
    /// - `created`: empty if the claim has taken over older data
    public record Claim(
            String name,
            String uid,
            String phase,
            Optional<String> volume,
            boolean isDeleted,
            Optional<Instant> created) {}

    /// `at` is the last time that it happened.
    public record Event(Instant at, String reason, String message, int count) {}
}
