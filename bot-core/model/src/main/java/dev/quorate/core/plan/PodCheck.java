package dev.quorate.core.plan;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.MemberQuota;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StatefulSetPod;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.pods.StartScript;
import dev.quorate.core.text.Amounts;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// A check on a pod of a StatefulSet, evaluated from what Kubernetes reports.
public sealed interface PodCheck extends Check {
    PodTarget pod();

    /// The plan's helper runs, and the data directory was read through it.
    record ShellContainerRuns(PodTarget pod) implements PodCheck {
        @Override
        public String words() {
            return "a helper container runs in " + pod.name() + ", and can read its volume";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return check(
                    pod,
                    seen,
                    facts -> facts.repair()
                            .find(pod.helper())
                            .map(helper -> helper.isRunning()
                                    ? VerdictFactory.checkDataDir(seen, pod.host(), _ -> Verdict.holds(words()))
                                    : new Verdict.Not(
                                            "the container " + helper.name() + " "
                                                    + StatefulSetPod.describe(helper.state()),
                                            helper.hasEnded()))
                            .orElseGet(() -> lacksHelper(pod)));
        }
    }

    /// The pod with the plan's helper is held, and no etcd runs in it. A script in one container cannot see the
    /// processes of another, so this is the proof that the data is at rest.
    record Held(PodTarget pod) implements PodCheck {
        @Override
        public String words() {
            return pod.name() + " is held, and no etcd runs in it";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return check(pod, seen, facts -> {
                if (!hasHelper(pod, facts)) {
                    return lacksHelper(pod);
                }
                return new StatefulSetPod(facts).stopped() ? Verdict.holds(words()) : notYet(facts);
            });
        }
    }

    /// The pod has the image of a hold, whether or not its kubelet knows that. One that is on its way out starts
    /// nothing either.
    record HoldSet(PodTarget pod) implements PodCheck {
        @Override
        public String words() {
            return pod.name() + " is held";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return check(
                    pod,
                    seen,
                    facts -> facts.template().isHeld() || facts.liveUid().isEmpty()
                            ? Verdict.holds("etcd cannot start in the present pod " + pod.name())
                            : notYet(facts));
        }
    }

    /// This ephemeral container has ended with the code 0.
    record Completed(PodTarget pod, String container) implements PodCheck {
        @Override
        public String words() {
            return "the container " + container + " of " + pod.name() + " has succeeded";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return check(
                    pod,
                    seen,
                    facts -> facts.repair()
                            .find(container)
                            .map(this::checkExit)
                            .orElseGet(() -> Verdict.not(pod.name() + " has no container " + container)));
        }

        private Verdict checkExit(PodRepairFacts.Ephemeral tool) {
            return tool.state() instanceof PodFacts.Exited exit && exit.code() == 0
                    ? Verdict.holds(words())
                    : new Verdict.Not(
                            "the container " + container + " " + StatefulSetPod.describe(tool.state()),
                            tool.hasEnded());
        }
    }

    /// Neither this file nor a part of it is in the data directory, or the pod whose helper could delete it is gone.
    record Discarded(PodTarget pod, String file) implements PodCheck {
        @Override
        public String words() {
            return file + " is deleted in " + pod.name();
        }

        @Override
        public Verdict on(ClusterState seen) {
            return check(
                    pod,
                    seen,
                    facts -> hasHelper(pod, facts) && facts.liveUid().isPresent()
                            ? VerdictFactory.checkDataDir(
                                    seen,
                                    pod.host(),
                                    data -> data.entries().stream().anyMatch(entry -> entry.contains(file))
                                            ? Verdict.not(file + " is still there")
                                            : Verdict.holds(words()))
                            : Verdict.holds("the pod to which I sent " + file + " is gone"));
        }
    }

    /// The start of etcd is locked on the volume, or it is not. An etcd that answers has met no lock.
    record VolumeLocked(PodTarget pod, boolean isLocked) implements PodCheck {
        @Override
        public String words() {
            return "the start of etcd on the volume of " + pod.name() + (isLocked ? " is locked" : " is not locked");
        }

        @Override
        public Verdict on(ClusterState seen) {
            if (!isLocked && seen.findAnswerAt(pod.host()).isPresent()) {
                return Verdict.holds(words());
            }
            return VerdictFactory.checkDataDir(
                    seen,
                    pod.host(),
                    data -> data.isStartLocked() == isLocked
                            ? Verdict.holds(words())
                            : Verdict.not(new VolumeLocked(pod, !isLocked).words()));
        }
    }

    /// The learner in the held pod has all that the cluster had when it joined, so a restart interrupts no transfer.
    /// With a `quota`, its database also fits that.
    ///
    /// Its answer proves that. But a learner that has received a snapshot often answers only seven seconds later,
    /// when it repeats its first proposal. So a stored database that lists it and has reached `revision` is proof
    /// too.
    record HasClusterData(PodTarget pod, Url peerUrl, long revision, Optional<Long> quota) implements PodCheck {
        @Override
        public String words() {
            return "the learner in " + pod.name() + " has received the cluster's data"
                    + quota.map(bytes -> ", which fits its quota of " + Amounts.bytes(bytes))
                            .orElse("");
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.STORED_DATA);
        }

        @Override
        public Verdict on(ClusterState seen) {
            var answers = new ClusterCheck.Answers(pod.host(), pod.name(), peerUrl).on(seen);
            if (answers instanceof Verdict.Holds) {
                return quota.map(bytes -> new SpaceCheck.FitsQuota(peerUrl, bytes).on(seen))
                        .orElse(answers);
            }
            return findStoredData(seen)
                    .filter(stored ->
                            quota.stream().noneMatch(bytes -> MemberQuota.isNearlyFull(stored.bytes(), bytes)))
                    .map(stored -> Verdict.holds(
                            pod.name() + " has stored the cluster's data up to revision " + stored.revision()))
                    .orElse(answers);
        }

        private Optional<DatabaseEnd> findStoredData(ClusterState seen) {
            if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
                return Optional.empty();
            }
            var id = health.withPeerUrl(peerUrl).map(Member::id);
            return seen.data(pod.host())
                    .filter(data -> id.isPresent() && id.equals(data.wal().map(WalIdentity::member)))
                    .flatMap(HostView.DataDirectory::database)
                    .filter(stored -> stored.revision() >= revision
                            && stored.members().stream().anyMatch(one -> id.equals(Optional.of(one.id()))));
        }
    }

    /// The pod is not held, or it is on its way out.
    record Released(PodTarget pod) implements PodCheck {
        @Override
        public String words() {
            return pod.name() + " is not held";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return check(
                    pod, seen, facts -> new StatefulSetPod(facts).fenced() ? notYet(facts) : Verdict.holds(words()));
        }
    }

    /// A pod without the plan's helper has taken the place of the held one, and the member at this peer URL answers.
    record Recreated(PodTarget pod, Url peerUrl) implements PodCheck {
        @Override
        public String words() {
            return "etcd answers in a new pod " + pod.name() + ", with its usual settings";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return check(
                    pod,
                    seen,
                    facts -> !hasHelper(pod, facts) && facts.liveUid().isPresent()
                            ? new ClusterCheck.Answers(pod.host(), pod.name(), peerUrl).on(seen)
                            : notYet(facts));
        }
    }

    /// Bitnami's script has ended, and will not stop etcd again.
    record ScriptEnded(PodTarget pod) implements PodCheck {
        @Override
        public String words() {
            return "the start script in " + pod.name() + " has handed over to etcd";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.POD_LOG);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return check(
                    pod,
                    seen,
                    facts -> new StartScript(facts, seen.exam().log(pod.host())).hasHandedOver()
                            ? Verdict.holds(words())
                            : Verdict.not(
                                    "the log of " + pod.name() + " does not show that its start script has ended"));
        }
    }

    /// The pod passes its readiness probe, so that a Service sends clients to it.
    record Ready(PodTarget pod) implements PodCheck {
        @Override
        public String words() {
            return "the pod " + pod.name() + " is ready";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return check(
                    pod,
                    seen,
                    facts -> facts.isReady()
                            ? Verdict.holds(words())
                            : Verdict.not("the pod " + pod.name() + " is not ready, so a Service sends it no clients"));
        }
    }

    /// The pod with this UID is gone, and the claim with that one is deleted.
    record Abandoned(PodTarget pod, String podUid, String claimUid) implements PodCheck {
        @Override
        public String words() {
            return "the old pod " + pod.name() + " and its claim are deleted";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return check(pod, seen, facts -> {
                var isPodGone =
                        facts.status().filter(now -> now.uid().equals(podUid)).isEmpty();
                var isClaimGone = facts.claim()
                        .filter(claim -> claim.isDeleted() || !claim.uid().equals(claimUid))
                        .isPresent();
                return isPodGone && isClaimGone
                        ? Verdict.holds(words())
                        : Verdict.not("the old " + (isPodGone ? "claim of " : "pod ") + pod.name() + " is still there");
            });
        }
    }

    /// The pod has another claim than this one, and kubelet has set it up far enough to start containers.
    record HasNewVolume(PodTarget pod, String oldClaimUid) implements PodCheck {
        @Override
        public String words() {
            return pod.name() + " has a node and a new volume";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return check(pod, seen, facts -> {
                var isNew = facts.claim()
                        .filter(claim ->
                                claim.volume().isPresent() && !claim.uid().equals(oldClaimUid))
                        .isPresent();
                return isNew && facts.liveUid().isPresent() && facts.hasRun() ? Verdict.holds(words()) : notYet(facts);
            });
        }
    }

    private static Verdict check(PodTarget pod, ClusterState seen, Function<PodFacts, Verdict> question) {
        return seen.pod(pod.host())
                .map(question)
                .orElseGet(() -> Verdict.not(VerdictFactory.explainUnseenHost(seen, pod.host())));
    }

    private static boolean hasHelper(PodTarget pod, PodFacts facts) {
        return facts.repair().find(pod.helper()).isPresent();
    }

    private static Verdict lacksHelper(PodTarget pod) {
        return Verdict.not(pod.name() + " has no container " + pod.helper());
    }

    private static Verdict notYet(PodFacts facts) {
        return Verdict.not(facts.name() + " " + new StatefulSetPod(facts).describeState());
    }
}
