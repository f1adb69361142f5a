package dev.quorate.core.detect.data;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.Stray;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The data on a host is not that of a present member: it is of a removed one, of another cluster, or of
/// another history of this one.

public final class ForeignDataCause implements HostCause {
    public static final LogPattern REMOVED_LINE =
            LogPattern.of("has been permanently removed", "data-dir used by this member must be removed");
    private static final LogPattern ID_MISMATCH_LINE = LogPattern.of("cluster ID mismatch");
    private static final LogPattern RAFT_CONFLICT_LINE =
            LogPattern.from("etcd v3.4.23 raft/log.go", "entry \\d+ conflict with committed entry");

    public static final Code DATA_FORKED = new Code("data-forked", Layer.DATA, Severity.WARNING);
    public static final Code REMOVED_MEMBER_DATA = new Code("data-of-removed-member", Layer.DATA, Severity.WARNING);
    private static final Code CLUSTER_ID_MISMATCH = new Code("cluster-id-mismatch", Layer.DATA, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        return host.quorum().isPresent()
                ? detectWithQuorum(host)
                : detectWithoutQuorum(host).or(() -> detectForkedRaftLog(host));
    }

    static boolean hasDataOfAnotherCluster(ObservedHost host) {
        return detectWithQuorum(host)
                .filter(found -> found.code().equals(CLUSTER_ID_MISMATCH))
                .isPresent();
    }

    /// Either history may be the one to keep. `QuorumLoss` compares them.
    private static Optional<Finding> detectForkedRaftLog(ObservedHost host) {
        var summary = "etcd is down on " + host.address()
                + " because its write-ahead log conflicts with that of another member.";
        return host.lastStart()
                .find(RAFT_CONFLICT_LINE)
                .filter(line -> host.isMember() && DamagedDataCause.isAboutPresentFiles(line, host))
                .map(line -> DATA_FORKED.on(host.address(), summary).shownBy(line.toEvidence()))
                .map(new DataLossCures(host)::addCures);
    }

    /// The last member list tells, and so does etcd's own complaint.
    private static Optional<Finding> detectWithoutQuorum(ObservedHost host) {
        var isRemoved = host.findDataDefect().equals(Optional.of(StartSafety.Defect.REMOVED))
                || host.lastStart()
                        .find(REMOVED_LINE)
                        .filter(line -> DamagedDataCause.isAboutPresentFiles(line, host))
                        .isPresent();
        return host.data()
                .flatMap(DataDirectory::wal)
                .filter(_ -> isRemoved && host.isMember())
                .map(log -> removedMemberFinding(host, log));
    }

    private static Optional<Finding> detectWithQuorum(ObservedHost host) {
        return host.quorum()
                .flatMap(clear -> host.data().flatMap(DataDirectory::wal).flatMap(log -> {
                    if (!log.cluster().equals(clear.id())) {
                        // DataLossDetector reports data that is the cluster's own, from before or after a restore.
                        return host.member()
                                .filter(_ -> DataLossCures.isSafeToStart(host))
                                .map(_ -> otherClusterFinding(host, log, clear));
                    }
                    return clear.member(log.member()).isEmpty() && !isRetired(host)
                            ? Optional.of(removedMemberFinding(host, log))
                            : Optional.empty();
                }));
    }

    /// Nothing is wrong with a host that was taken out and stays down.
    private static boolean isRetired(ObservedHost host) {
        return !host.isMember()
                && !host.hasUnit(
                        unit -> !unit.masked() && (!unit.stopped() || (unit.startsAtBoot() && !unit.isStartLocked())));
    }

    private static Finding otherClusterFinding(ObservedHost host, WalIdentity log, ClusterHealth.Clear clear) {

        var finding = CLUSTER_ID_MISMATCH
                .on(host.address(), host.address() + " cannot join because its data belongs to another cluster.")
                .curedBy(adviseSetAside(host, clear))
                .shownBy(host.evidence("Its write-ahead log belongs to cluster " + log.cluster()
                        + ". The healthy members belong to cluster " + clear.id() + "."))
                .shownBy(host.lastStart().findEvidence(ID_MISMATCH_LINE));
        return new DataLossCures(host).addCures(finding);
    }

    /// A plan gives up only data that the cluster is known to have too. About any other a person decides.
    private static List<Cure> adviseSetAside(ObservedHost host, ClusterHealth.Clear clear) {
        var at = host.address();
        return Stray.isCovered(host.seen(), clear, at)
                ? List.of()
                : DataMove.advise(
                        "Find out whose data that is. Go on only if nobody needs it there.",
                        at,
                        host.seen(),
                        "foreign");
    }

    private static Finding removedMemberFinding(ObservedHost host, WalIdentity log) {
        var summary =
                host.address() + " holds the data of member " + log.member() + ", which was removed from the cluster.";
        var finding = REMOVED_MEMBER_DATA
                .on(host.address(), summary)
                .shownBy(host.lastStart().findEvidence(REMOVED_LINE));
        if (host.isMember() || !DataLossCures.isSafeToStart(host)) {
            return new DataLossCures(host).addCures(finding);
        }
        return finding.meaning("A removed member cannot rejoin with its old data, so restarting etcd will not help.")
                .curedBy(host.unit().map(unit -> adviseRejoin(host, unit)).orElse(List.of()));
    }

    private static List<Cure> adviseRejoin(ObservedHost host, UnitFacts unit) {
        var name = unit.memberName().matches("[\\w.-]{1,64}")
                ? unit.memberName()
                : host.address().value();
        var cures = new ArrayList<>(DataMove.advise("", host.address(), host.seen(), "removed"));
        cures.add(new Cure.Command(
                "If the host should be a member again, add it.", BotCommand.add(name, host.address())));
        return cures;
    }
}
