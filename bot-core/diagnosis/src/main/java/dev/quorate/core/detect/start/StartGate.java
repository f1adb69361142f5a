package dev.quorate.core.detect.start;

import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostSupervisor;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.StatefulSetPod;
import dev.quorate.core.cluster.hosts.Supervisor;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.pod.EmptyStartCause;
import dev.quorate.core.remedy.Remedy;
import java.util.Optional;

/// The one answer to "may etcd start on this host now?". The runner asks right before every action whose effects can
/// start etcd. Planning and the detectors ask too, so that cards and advice say what the run will do.
///
/// It asks three questions, and the first objection stands:
///
/// 1. Can a majority form without the furthest copy? [StartSafety] answers.
/// 2. Will the member come back with these settings and this quota? [StartSettingsCheck] and [StartQuotaCheck] answer.
/// 3. Does the start change the cluster's version for good? [StartVersionCheck] answers.
public final class StartGate {
    private StartGate() {}

    /// `seen` must hold the stored data of all hosts. A masked unit shows no settings, so the answer is then unknown.
    public static StartVerdict judge(StartRequest start, ClusterState seen) {
        var data = new StartSafety(seen, start).verdict();
        return data instanceof StartVerdict.Safe ? judgeSettings(start, seen) : data;
    }

    /// For planning. Data that cannot be compared before the plan has stopped the member, or has put it there, is left
    /// to the run, which asks again.
    public static StartVerdict judgeForPlanning(StartRequest start, ClusterState seen) {
        var isThere = start.kind() != StartRequest.Kind.NEW_MEMBER
                && !start.pending().changed().contains(start.host())
                && seen.unit(start.host()).filter(UnitFacts::running).isEmpty();
        return isThere && new StartSafety(seen, start).verdict() instanceof StartVerdict.Unsafe unsafe
                ? unsafe
                : judgeSettings(start, seen);
    }

    public static StartVerdict judgeSettings(StartRequest start, ClusterState seen) {
        return ObservedHost.at(start.host(), seen)
                .flatMap(host -> host.view().supervisor().flatMap(supervisor -> judgeSettings(start, host, supervisor)))
                .orElseGet(() -> new StartVerdict.Unknown(
                        "I cannot read the settings of etcd on " + start.host() + ".", Remedy.diagnose(start.host())));
    }

    /// Returns what the card must say of a start that leads to NOSPACE on another member. That is no objection,
    /// because space can be freed only with a quorum.
    public static Optional<String> warnOfFullMember(StartRequest start, ClusterState seen) {
        return StartQuotaCheck.warnOfFullMember(start, seen);
    }

    /// A pod starts from the template that it has been running with, and a run halts if that changes. The volumes of
    /// the other pods are not read, so their logs must tell whether one of them has lost its data.
    private static Optional<StartVerdict> judgeSettings(StartRequest start, ObservedHost host, Supervisor supervisor) {
        return switch (supervisor) {
            case HostSupervisor onHost ->
                onHost.fenced() ? Optional.empty() : Optional.of(judgeUnit(start, host, onHost.unit()));
            case StatefulSetPod pod -> Optional.of(judgePod(start, host, pod));
        };
    }

    private static StartVerdict judgePod(StartRequest start, ObservedHost host, StatefulSetPod pod) {
        if (pod.forcesNewCluster()) {
            return refuseForcedStart(host, "Remove that setting from the template of the StatefulSet.");
        }
        if (pod.pod().claim().filter(PodFacts.Claim::isDeleted).isPresent() && pod.fenced()) {
            return new StartVerdict.Unsafe(
                    StartVerdict.Reason.DATA,
                    "The claim of " + pod.name() + " was deleted, so its next pod would start with an empty volume.",
                    Remedy.diagnose(host.address()).withCaution("Do not delete the pod."));
        }
        return EmptyStartCause.findObjectionToStart(start, host.seen()).orElseGet(StartVerdict.Safe::new);
    }

    private static StartVerdict refuseForcedStart(ObservedHost host, String cure) {
        return refuseSettings(
                "force-new-cluster is set on " + host.address() + ", so starting etcd would remove all other members.",
                cure);
    }

    private static StartVerdict judgeUnit(StartRequest start, ObservedHost host, UnitFacts unit) {
        if (unit.forcesNewCluster() && start.kind() != StartRequest.Kind.ALONE) {
            return refuseForcedStart(
                    host, host.settings().locate("force-new-cluster").remove().toSentence(host.address()));
        }
        var etcd = "etcd on " + host.address();
        return new StartSettingsCheck(host, unit)
                .findRefusedSetting()
                .map(lack -> refuseSettings(etcd + " would not start: " + lack.why() + ".", lack.cure()))
                .or(() -> new StartQuotaCheck(host)
                        .check(start)
                        .map(lack -> refuseSettings(
                                "Starting " + etcd + " would stop all writes: " + lack.why() + ".", lack.cure())))
                .orElseGet(() -> new StartVersionCheck(host.seen(), start).verdict());
    }

    static StartVerdict refuseSettings(String why, String instead) {
        return new StartVerdict.Unsafe(StartVerdict.Reason.SETTINGS, why, Remedy.byHand(instead));
    }
}
