package dev.quorate.core.cluster.pods;

import dev.quorate.core.annotation.Copyable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a repair needs to know of a pod, and what earlier repairs have left in it.
///
/// - `helperImage`: the image with a shell that the bot adds to the pod; empty if it may not change the pod
/// - `usualImage`: the image of etcd's container without a hold; empty if that is not known
/// - `isHoldSeen`: whether the pod is held and kubelet has acted on that, so that the status is not from before
/// - `containers`: the pod's ephemeral containers, the oldest first
/// - `shellImage`: the image for a helper, also if a person adds that
/// - `hookScript`: the text of the file that the preStop hook runs, without secrets; empty if it was not read
@Copyable
public record PodRepairFacts(
        Optional<String> helperImage,
        Optional<String> usualImage,
        boolean isHoldSeen,
        List<Ephemeral> containers,
        String shellImage,
        Optional<String> hookScript)
        implements PodRepairFactsBuilder.With {
    /// It names its registry, because CRI-O refuses a short name that could be in several.
    public static final String DEFAULT_HELPER_IMAGE = "docker.io/library/busybox:1.37";

    /// The file with the Role that allows repairs.
    public static final String ROLE_FILE = "quorate-repair-role.yaml";

    /// Begins the name of a container in which the bot works on the volume.
    public static final String HELPER_PREFIX = "quorate-helper-";

    /// Begins the name of a container in which etcd runs once, whether a plan or the printed commands have added it.
    public static final String JOIN_PREFIX = "join-";

    public PodRepairFacts {
        containers = List.copyOf(containers);
    }

    /// Creates the facts of a pod whose hook was not read.
    public static PodRepairFacts of(
            Optional<String> helperImage, Optional<String> usualImage, boolean isHoldSeen, List<Ephemeral> containers) {
        return new PodRepairFacts(
                helperImage,
                usualImage,
                isHoldSeen,
                containers,
                helperImage.orElse(DEFAULT_HELPER_IMAGE),
                Optional.empty());
    }

    /// Kubernetes never restarts an ephemeral container, and never takes one out of its pod.
    public record Ephemeral(String name, PodFacts.State state) {
        public boolean isRunning() {
            return state instanceof PodFacts.Running;
        }

        public boolean hasEnded() {
            return state instanceof PodFacts.Exited;
        }
    }

    public Optional<Ephemeral> find(String name) {
        return containers.stream().filter(one -> one.name().equals(name)).findFirst();
    }

    public Stream<Ephemeral> joinContainers() {
        return containers.stream().filter(one -> one.name().startsWith(JOIN_PREFIX));
    }

    /// Returns the last container in which a repair has started etcd, if that has failed. Only its log says why.
    public Optional<Ephemeral> findFailedJoin() {
        return joinContainers()
                .reduce((_, later) -> later)
                .filter(one -> one.state() instanceof PodFacts.Exited exit && exit.code() != 0);
    }
}
