package dev.quorate.runbooks.steps;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.SplitBrain;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.assessment.safety.Guard;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Distribution;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.shell.SupposedHosts;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The refusals that all runbooks share. `what` is the sentence that says what was not done.
public record RefusalFactory(String what) {
    private static final int MAX_CAUSES = 4;

    public Refusal refuse(RefusalCode code, String why, Remedy remedy) {
        return new Refusal(code, what, why, remedy);
    }

    /// For a remedy that holds no command which asks for a plan.
    public Refusal refuse(RefusalCode code, String why, String instead) {
        return refuse(code, why, Remedy.byHand(instead));
    }

    public Optional<Refusal> refuseIf(boolean holds, RefusalCode code, String why, Remedy remedy) {
        return holds ? Optional.of(refuse(code, why, remedy)) : Optional.empty();
    }

    public Optional<Refusal> refuseIf(boolean holds, RefusalCode code, String why, String instead) {
        return refuseIf(holds, code, why, Remedy.byHand(instead));
    }

    public static RefusalFactory forRequest(Ask ask) {
        return new RefusalFactory("I planned nothing for " + ask.cluster() + ".");
    }

    public static RefusalFactory forRequestWithoutQuorum(Ask ask) {
        return new RefusalFactory("I planned nothing for " + ask.cluster() + ", because your command needs a quorum.");
    }

    public static RefusalCode codeOf(StartVerdict.Unsafe unsafe) {
        return switch (unsafe.reason()) {
            case DATA -> RefusalCode.DATA_AT_RISK;
            case SETTINGS -> RefusalCode.HOST_NOT_READY;
        };
    }

    public static RefusalCode codeOf(Guard.Objection objection) {
        return switch (objection.reason()) {
            case NO_QUORUM -> RefusalCode.NO_QUORUM;
            case LOSES_QUORUM, OUTAGE, SPENDS_VOTE, ETCD_REFUSES -> RefusalCode.QUORUM_AT_RISK;
            case UNFINISHED -> RefusalCode.MEMBER_UNHEALTHY;
            case LEADER -> RefusalCode.WRONG_MEMBER_ROLE;
            case ALARM -> RefusalCode.ALARM_RAISED;
            case UPGRADE -> RefusalCode.UNSUPPORTED_VERSION;
        };
    }

    private static RefusalCode codeOf(Finding cause) {
        return switch (cause.layer()) {
            case BOT -> RefusalCode.BOT_UNAVAILABLE;
            case HOST -> RefusalCode.HOST_NOT_READY;
            case DATA -> RefusalCode.DATA_UNUSABLE;
            case PROCESS, CLUSTER, LOAD, UNKNOWN -> RefusalCode.MEMBER_UNHEALTHY;
        };
    }

    /// The code for a cluster that has no quorum or cannot be seen clearly.
    private static RefusalCode codeOfUnclear(ClusterState seen) {
        var clusterIds = seen.answered().stream()
                .map(view -> view.status().clusterId())
                .distinct()
                .count();
        return clusterIds > 1 || SplitBrain.detect(seen).isPresent()
                ? RefusalCode.CLUSTER_MISMATCH
                : RefusalCode.withoutSeenQuorum(seen);
    }

    public Refusal unsafeStart(StartVerdict.Unsafe unsafe) {
        return refuse(
                codeOf(unsafe),
                unsafe.why(),
                unsafe.reason() == StartVerdict.Reason.SETTINGS
                        ? unsafe.remedy().thenAskAgain()
                        : unsafe.remedy());
    }

    /// Refuses if the [Guard] objects to this change of the member at `peerUrl`.
    public Optional<Refusal> checkMemberChange(Change change, ClusterHealth.Clear health, Url peerUrl) {
        return Guard.objection(change, health, peerUrl)
                .map(objection -> refuse(codeOf(objection), objection.why(), objection.remedy()));
    }

    public Refusal forCause(Finding cause) {
        return refuse(codeOf(cause), (cause.summary() + " " + cause.meaning()).strip(), Remedy.of(cause.cures()));
    }

    /// Also names the other hosts on which `all` findings have the same cause.
    public Refusal forCause(Finding cause, List<Finding> all) {
        return refuse(
                codeOf(cause),
                forCause(cause).why()
                        + FindingText.alsoNeededOn(cause, all).map(" "::concat).orElse(""),
                Remedy.of(cause.cures()));
    }

    /// Refuses for a cluster that has no quorum or cannot be seen clearly, with the causes. The advisor adds the next
    /// step.
    public Refusal refuseUnclearCluster(ClusterState seen) {
        var causes = Findings.detect(seen).stream().filter(Finding::matters).toList();
        var why = causes.stream()
                .sorted(Comparator.comparing(cause -> cause.subject() instanceof Subject.Host))
                .limit(MAX_CAUSES)
                .map(cause -> cause.equals(causes.getFirst()) ? forCause(cause).why() : cause.summary())
                .collect(Collectors.joining(" "));
        return refuse(
                codeOfUnclear(seen), why, Remedy.unlessDiagnosed("Ask " + BotCommand.DIAGNOSE + " for the next step."));
    }

    /// Refuses during a rolling upgrade from etcd 2 to 3: neither the v2 nor the v3 forms fit all members.
    public Optional<Refusal> refuseMixedMajors(ObservedVersions versions) {
        return refuseIf(
                versions.isMixed(),
                RefusalCode.UNSUPPORTED_VERSION,
                "The cluster is in the middle of an upgrade from etcd 2 to 3: " + versions.describe() + ".",
                Remedy.beforeAskingAgain(
                        "Finish the upgrade or roll it back, so that all members run the same minor version."));
    }

    public Refusal noHostForV2Backup(Version version) {
        return refuse(
                RefusalCode.HOST_UNREACHABLE,
                "The cluster runs etcd " + version
                        + ", so I need to run `etcdctl backup` on the host of a healthy member."
                        + " I cannot read the data directory on any of those hosts.",
                Remedy.beforeAskingAgain("Make one of these hosts reachable for me (see `health`)."));
    }

    /// Refuses if no voter is healthy, as when the endpoints answer as members that are not in the list.
    public Optional<Refusal> refuseIfNoneHealthy(ClusterHealth.Clear health) {
        return refuseIf(
                health.healthyVoters().isEmpty(),
                RefusalCode.NO_QUORUM,
                "I see no healthy member, so the cluster may have lost its quorum.",
                Remedy.unlessDiagnosed("Ask `health` to see what is wrong with each member."));
    }

    public Refusal hostUnknown(Address address, ClusterName cluster) {
        return refuse(
                RefusalCode.NOT_CONFIGURED,
                "The host " + address + " is not in my configuration, and I connect only to configured hosts.",
                Remedy.beforeAskingAgain(Remedy.describeAddHost(address, cluster)));
    }

    /// Refuses if the cluster is watched only through its API.
    public Optional<Refusal> refuseWithoutLogin(ClusterState seen) {
        return seen.hosts().stream()
                .filter(SupposedHosts::hasNoLogin)
                .findFirst()
                .map(host -> hostUnreached((HostView.Unreached) host));
    }

    public Refusal hostUnreached(HostView.Unreached host) {
        return refuse(
                host.obstacle() == HostView.Obstacle.NOT_CONFIGURED
                        ? RefusalCode.NOT_CONFIGURED
                        : RefusalCode.HOST_UNREACHABLE,
                "I cannot work on " + host.address() + ": " + host.why() + ". Nothing was changed.",
                host.instead());
    }

    public Refusal foreignManager(Address at, String manager) {
        return foreignManager(
                at,
                manager,
                Distribution::changingMembers,
                "First copy etcd's data on " + at
                        + " to a safe place: I have not checked that the other members have all of it. Then use the"
                        + " tool that set up this etcd. Otherwise etcd's guide \"Runtime reconfiguration\" has"
                        + " the steps.");
    }

    private Refusal foreignManager(Address at, String manager, Function<Distribution, String> way, String otherwise) {
        return refuse(
                RefusalCode.UNSUPPORTED_INSTALLATION,
                "etcd on " + at + " is run by " + manager + ", which would undo my changes.",
                Distribution.named(manager)
                        .map(known -> "Use the tools of " + manager + " instead. " + way.apply(known))
                        .orElse(otherwise));
    }

    public Refusal foreignWithoutQuorum(Address at, String manager, int hosts) {
        return foreignManager(
                at,
                manager,
                Distribution::recovering,
                (hosts == 1
                                ? "First copy etcd's data on " + at + " to a safe place."
                                : "First copy etcd's data on every host to a safe place, and find out which host has"
                                        + " the newest data.")
                        + " Then use the tool that set up this etcd."
                        + " Otherwise etcd's guide \"Disaster recovery\" has the steps.");
    }

    public Refusal noUnit(Address at, String why) {
        return refuse(
                RefusalCode.HOST_NOT_READY,
                "No systemd unit on " + at + " runs etcd: " + why + ".",
                Remedy.beforeAskingAgain("Install etcd there and enable its unit, without starting it."));
    }
}
