package dev.quorate.core.plan;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Effects.Fact;
import dev.quorate.core.plan.Effects.Lifecycle;
import dev.quorate.core.plan.Effects.Pace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A change of one pod of a StatefulSet, through the API of Kubernetes. None changes the StatefulSet.
///
/// Each request names the UID of its object, and is safe to repeat. An action without a `podUid` works only on the pod
/// that has the plan's helper.
public sealed interface PodAction extends Action.OnHost {
    PodTarget pod();

    @Override
    default Address host() {
        return pod().host();
    }

    /// kubelet acts after the API server has answered.
    @Override
    default boolean takesEffectLater() {
        return true;
    }

    @Override
    default boolean mayRenumber(Address host) {
        return host().equals(host);
    }

    /// Whether another pod takes the place of this one afterwards.
    default boolean endsPod() {
        return false;
    }

    /// Add the helper: an idle container with etcd's user and its data volume, in which the bot's scripts run.
    /// `podUid` is empty if any pod of this name will do. If the helper has ended, the next has a number appended.
    record AddShellContainer(PodTarget pod, Optional<String> podUid, String image) implements PodAction {
        @Override
        public Effects effects() {
            return effectsOf(this, new Change.None(), Pace.PROMPT, new Lifecycle.Untouched());
        }
    }

    /// Give etcd's container an image that cannot exist. kubelet ends etcd, and the pod keeps its name and its
    /// volume. `voter` is the member, if it is still voting.
    record HoldPod(PodTarget pod, Optional<MemberId> voter) implements PodAction {
        @Override
        public Effects effects() {
            var change = voter.<Change>map(Change.Stop::new).orElseGet(Change.None::new);
            var effects = effectsOf(this, change, Pace.PROMPT, new Lifecycle.Stopped());
            return voter.map(id -> effects.withExplainedFacts(new Fact.Host(host()), new Fact.Member(id)))
                    .orElse(effects);
        }
    }

    /// Hold a pod in which no helper can run, so that its etcd does not start when its node or its volume is back.
    record HoldLostPod(PodTarget pod, String podUid) implements PodAction {
        @Override
        public Effects effects() {
            return effectsOf(this, new Change.None(), Pace.PROMPT, new Lifecycle.Stopped());
        }
    }

    /// Run the tool of `restore` in an ephemeral container of etcd's `image`, which may have no shell. It writes beside
    /// the member's data, so etcd may still run. `restore` itself then only moves the result into place.
    record RunRestoreTool(PodTarget pod, String container, String image, Action.RestoreData restore)
            implements PodAction {
        @Override
        public Effects effects() {
            return effectsOf(this, new Change.None(), Pace.COPIES_DATA, new Lifecycle.Untouched());
        }

        public List<String> command() {
            return Stream.concat(Stream.of(restore.program()), restore.arguments(restore.stagingDirectory()).stream())
                    .toList();
        }
    }

    /// Delete the snapshot that was sent for `restore`, and what RunRestoreTool has made of it. A volume is small, and
    /// has no shell with which a person could do that.
    record DiscardSnapshot(PodTarget pod, Action.RestoreData restore) implements PodAction {
        @Override
        public Effects effects() {
            return Effects.ofFileChange(host());
        }
    }

    /// Lock the start of etcd on the volume, or lift that lock. A hold ends with its pod, while this also stops etcd
    /// in the next one. Each action that starts etcd lifts it.
    record LockVolume(PodTarget pod, String dataDirectory, boolean isLocked) implements PodAction {
        @Override
        public Effects effects() {
            return Effects.ofFileChange(host());
        }
    }

    /// Start etcd once in a held pod, in an ephemeral copy of its container, which is never restarted. After a
    /// failed start, the next `container` has a number appended. `variables` and `flags` override those of etcd.
    /// `rewritesState` changes `initial-cluster-state` to `existing` in the text of a shell.
    /// `command`, unless it is empty, takes the place of the container's command and arguments.
    record StartInPod(
            PodTarget pod,
            String container,
            String image,
            Url peerUrl,
            SortedMap<String, String> variables,
            List<String> flags,
            boolean rewritesState,
            List<String> command)
            implements PodAction {
        public StartInPod {
            variables = new TreeMap<>(variables);
            flags = List.copyOf(flags);
            command = List.copyOf(command);
        }

        @Override
        public Effects effects() {
            var started = new Lifecycle.Started(container, peerUrl);
            var startable = new Need.Startable(host(), peerUrl);
            return forcesNewCluster()
                    ? effectsOf(this, new Change.StandAlone(peerUrl), Pace.LOADS_DATA, started, startable)
                    : effectsOf(this, new Change.Start(peerUrl), Pace.RECEIVES_DATA, started, startable);
        }

        public boolean forcesNewCluster() {
            return "true".equals(variables.get("ETCD_FORCE_NEW_CLUSTER")) || flags.contains("--force-new-cluster=true");
        }
    }

    /// Delete the held pod. The StatefulSet makes the next one from its template, and etcd starts as usual.
    record RecreatePod(PodTarget pod, Url peerUrl) implements PodAction {
        @Override
        public Effects effects() {
            var started = new Lifecycle.Started(pod.container(), peerUrl);
            return effectsOf(this, new Change.Start(peerUrl), Pace.LOADS_DATA, started);
        }

        @Override
        public boolean endsPod() {
            return true;
        }
    }

    /// Undoes HoldPod, by deleting the pod.
    record ReleasePod(PodTarget pod) implements PodAction {
        @Override
        public Effects effects() {
            return effectsOf(this, new Change.None(), Pace.LOADS_DATA, new Lifecycle.Resumed());
        }

        @Override
        public boolean endsPod() {
            return true;
        }
    }

    /// Delete the claim, and the pod by force, so that the next pod gets an empty volume on another node. It is
    /// refused unless Kubernetes keeps `volume`. The member must be removed first, so that neither the old etcd nor
    /// the empty one is accepted by the others.
    record AbandonVolume(PodTarget pod, String podUid, String claim, String claimUid, String volume)
            implements PodAction {
        @Override
        public boolean replacesData() {
            return true;
        }

        @Override
        public Effects effects() {
            var kept = new Probe.RetainedVolume(pod, volume);
            return effectsOf(this, new Change.None(), Pace.PROMPT, new Lifecycle.Untouched(), kept);
        }

        @Override
        public boolean endsPod() {
            return true;
        }
    }

    private static Effects effectsOf(PodAction action, Change quorum, Pace pace, Lifecycle etcd, Need... more) {
        var needs = new ArrayList<Need>(List.of(new Probe.PodRights(action), new Probe.Admission(action)));
        needs.addAll(List.of(more));
        return Effects.ofUnitChange(action.host(), quorum, pace, etcd, needs.toArray(Need[]::new));
    }
}
