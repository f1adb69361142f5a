package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.backups.KeyLoss;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.loss.RebuildAdvice;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Step;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a restore has to consider if the cluster still has a quorum. The plan then causes the outage itself, and its
/// undo must be able to end it.
record ServingClusterRestore(ClusterWithoutQuorum cluster, ClusterHealth.Clear health) {

    private static final String ONLY_SOME_KEYS = " If only some keys are wrong, `changes PREFIX` prints the"
            + " `revert keys` command that undoes it without an outage.";

    static Optional<ServingClusterRestore> of(ClusterWithoutQuorum cluster) {
        return ClusterHealth.of(cluster.seen()) instanceof ClusterHealth.Clear health
                ? Optional.of(new ServingClusterRestore(cluster, health))
                : Optional.empty();
    }

    /// Refuses if a stopped member has data that the quorum lacks: no undo could start it without losing that.
    Optional<Refusal> refuseIfLackingData(RefusalFactory refusals) {
        var copies = new Copies(seen(), health);
        return copies.unique().stream()
                .findFirst()
                .map(host -> refusals.refuse(
                        RefusalCode.DATA_AT_RISK,
                        "The cluster has a quorum, and " + host + " has data that the cluster lacks: "
                                + copies.words(host) + ".",
                        RebuildAdvice.remedy(host, seen()).keepingStopped(host)));
    }

    Optional<Refusal> findRefusal(RefusalFactory refusals) {
        if (!health.quorum().holds()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.HAS_QUORUM,
                    "The cluster has a quorum with members that do not answer me, so I could not tell when it has"
                            + " stopped.",
                    Remedy.beforeAskingAgain("Stop nothing. Check the network from my host to their client ports.")));
        }
        return membersLeftOut()
                .filter(health::healthy)
                .findFirst()
                .map(member -> refusals.refuse(
                        RefusalCode.NOT_CONFIGURED,
                        "The member " + member.where()
                                + " is running, but its data is not on any host that I can work on."
                                + " So I could not stop it.",
                        Remedy.beforeAskingAgain(
                                seen().host(member.address()).isPresent()
                                        ? "Make its host reachable for me (see `health`)."
                                        : Remedy.describeAddHost(member.address(), seen().name()))))
                .or(() -> cluster.usableHosts().stream()
                        .filter(this::servesClients)
                        .flatMap(place -> BlockingFindings.findStartBlocker(place.address(), seen()).stream())
                        .findFirst()
                        .map(refusals::forCause));
    }

    /// Members that are down come first, and the leader last. So nobody is elected meanwhile, and the undo starts
    /// those first that have every write.
    List<Launcher> hostsInStopOrder() {
        return cluster.usableHosts().stream()
                .sorted(Comparator.comparing(this::servesClients)
                        .thenComparing(place -> memberOn(place).map(Member::id).equals(Optional.of(health.leader()))))
                .toList();
    }

    Step snapshotStep(Ask ask) {
        return new PlanContext(ask, seen(), health).snapshotStep();
    }

    Remarks remarks(Snapshot snapshot, Optional<RestoredMoment> moment) {
        var remarks = new Remarks.Builder();
        if (moment.isEmpty()) {
            remarks.add(Remark.Kind.REVISIONS, "The cluster was at revision " + health.revision() + ".");
        }
        remarks.add(
                Remark.Kind.DETAIL,
                "The current data is moved aside on each host, not deleted. Until "
                        + (cluster.isStatefulSet() ? "the first pod" : "a majority of the members")
                        + " has started from the snapshot, `abort` brings back the current cluster with all its"
                        + " writes.");
        remarks.add(
                Remark.Kind.SAVES_FIRST,
                "I save a snapshot of the current data first. That snapshot will lack the writes that"
                        + " clients make between then and the stop of etcd. `latest` never selects it.");
        // With a change log, the bot takes that snapshot by itself.
        if (!seen().schedule().changeLog().isOn()) {
            remarks.add(
                    Remark.Kind.REMINDER,
                    "Ask " + BotCommand.SAVE_SNAPSHOT + ", so that `latest` is a snapshot of the restored cluster.");
        }
        suggestMilderCure(snapshot).ifPresent(words -> remarks.add(Remark.Kind.MILDER, words));
        cluster.usableHosts().stream()
                .filter(place -> health.voters().stream().noneMatch(voter -> isMemberOnHost(voter, place)))
                .forEach(place -> remarks.add(
                        Remark.Kind.WARNING,
                        place.address() + " is not a voting member now, but it will be one in the restored cluster."));
        membersLeftOut()
                .filter(member -> Stream.concat(
                                cluster.unreachedAddresses().stream(), cluster.hostsWithoutUnit().stream())
                        .noneMatch(member::isAt))
                .forEach(member -> remarks.add(
                        Remark.Kind.WARNING,
                        "This plan does not change " + member.where()
                                + ", so that member will not be in the restored cluster. Keep etcd stopped there."));
        return remarks.build();
    }

    /// Suggests a cure that needs no restore. For findings other than deleted keys, the engine does that.
    private Optional<String> suggestMilderCure(Snapshot snapshot) {
        var loss = KeyLoss.in(seen());
        if (loss.isPresent()) {
            return Optional.of("`restore keys` brings deleted keys back without an outage, and loses no write. "
                    + BotCommand.DIAGNOSE + " gives the whole command." + ONLY_SOME_KEYS
                    + (loss.get().isInHistory() ? " After this restore, etcd's history no longer has them." : ""));
        }
        var isNeeded = Findings.detect(seen()).stream().anyMatch(Finding::matters)
                || snapshot.provenance().held().isPresent()
                || cluster.survey().listRestoresOfLostData().stream()
                        .anyMatch(reach -> reach.snapshot().equals(snapshot));
        return isNeeded ? Optional.empty() : Optional.of("I see nothing wrong with the cluster." + ONLY_SOME_KEYS);
    }

    private Stream<Member> membersLeftOut() {
        return health.members().stream()
                .filter(member -> cluster.usableHosts().stream().noneMatch(place -> isMemberOnHost(member, place)));
    }

    private boolean isMemberOnHost(Member member, Launcher place) {
        return memberOn(place).filter(member::equals).isPresent()
                || (!health.healthy(member) && member.isAt(place.address()));
    }

    private boolean servesClients(Launcher place) {
        return memberOn(place).filter(health::healthy).isPresent();
    }

    private Optional<Member> memberOn(Launcher place) {
        return place.identity().flatMap(log -> health.member(log.member()));
    }

    private ClusterState seen() {
        return cluster.seen();
    }
}
