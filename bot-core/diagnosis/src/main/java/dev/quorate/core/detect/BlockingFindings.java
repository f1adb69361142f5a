package dev.quorate.core.detect;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.certificates.CaTrustDetector;
import dev.quorate.core.detect.certificates.CertificateExpiry;
import dev.quorate.core.detect.certificates.CertificateExpiryDetector;
import dev.quorate.core.detect.certificates.CertificateMismatchDetector;
import dev.quorate.core.detect.data.DamagedDataCause;
import dev.quorate.core.detect.data.ForeignDataCause;
import dev.quorate.core.detect.data.MisplacedWalCause;
import dev.quorate.core.detect.data.QuotaDetector;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.host.LowDiskDetector;
import dev.quorate.core.detect.host.StrayEtcdCause;
import dev.quorate.core.detect.host.UnmountedDiskDetector;
import dev.quorate.core.detect.load.BacklogDetector;
import dev.quorate.core.detect.members.PeerSchemeDetector;
import dev.quorate.core.detect.start.RepairLeftoverDetector;
import dev.quorate.core.detect.start.RestartRiskDetector;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Subject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The findings that make a plan pointless or would stop it half way. Runbooks refuse with them.
public final class BlockingFindings {
    private BlockingFindings() {}

    /// What keeps etcd from working on this host would stop a new member too, after the old one is gone.
    public static Optional<Finding> findHostBlocker(Address host, ClusterState seen) {
        return findRunningDefrag(host, seen).or(() -> findHostFault(host, seen));
    }

    /// A member that is silent for this reason is not dead, and comes back by itself.
    public static Optional<Finding> findRunningDefrag(Address host, ClusterState seen) {
        return new BacklogDetector()
                .in(seen).stream()
                        .filter(finding -> finding.isOn(host) && !finding.matters())
                        .filter(finding -> finding.code().equals(BacklogDetector.DEFRAGMENTING))
                        .findFirst();
    }

    private static Optional<Finding> findHostFault(Address host, ClusterState seen) {
        return Stream.concat(new FailedReads(seen).recallCauses(host).stream(), Detectors.runAll(seen).stream())
                .filter(finding -> finding.isOn(host)
                        && finding.layer() == Layer.HOST
                        && !finding.code().equals(LowDiskDetector.CODE))
                .filter(finding -> finding.matters() || !finding.code().equals(CertificateExpiryDetector.EXPIRED))
                .findFirst();
    }

    /// "Will it come back?" Returns why the member that runs on this host must not be stopped for a restart. The
    /// certificates of the others and of the bot count too, because every connection to it will be a new one.
    public static Optional<Finding> findRestartBlocker(Address host, ClusterState seen) {
        return findStartBlocker(host, seen).or(() -> ServingMemberDetector.findCutBetweenOthers(host, seen));
    }

    /// The same for a plan that stops all members, and so needs no quorum meanwhile.
    public static Optional<Finding> findStartBlocker(Address host, ClusterState seen) {
        return listRestartBlockers(host, seen).findFirst().or(() -> CaTrustDetector.findRejectingPeer(host, seen));
    }

    /// Returns all those reasons that a detector reports by itself.
    public static Stream<Finding> listRestartBlockers(Address host, ClusterState seen) {
        var serving = ObservedMember.all(seen).stream()
                .filter(ObservedMember::isServing)
                .map(ObservedMember::host)
                .toList();
        var own = Stream.of(
                        new RestartRiskDetector(),
                        new RepairLeftoverDetector(),
                        new UnmountedDiskDetector(),
                        new LowDiskDetector(),
                        new PeerSchemeDetector())
                .flatMap(detector -> detector.in(seen).stream())
                .filter(finding ->
                        finding.isOn(host) || finding.code().equals(UnmountedDiskDetector.MAJORITY_UNMOUNTED))
                .filter(finding -> finding.matters() || finding.code().equals(RestartRiskDetector.UNIT_NOT_RELOADED));
        var certificates = Stream.concat(
                        Stream.of(new CertificateExpiryDetector(), new CertificateMismatchDetector())
                                .flatMap(detector -> detector.in(seen).stream()),
                        new CaTrustDetector()
                                .in(seen).stream()
                                        .filter(finding -> finding.code().equals(CaTrustDetector.WRONG_CA)))
                .filter(finding -> finding.subject() instanceof Subject.Bot
                        ? CertificateExpiry.listAll(seen).stream()
                                .anyMatch(
                                        one -> one.what() == CertificateExpiry.Kind.BOT && one.daysLeft(seen.at()) < 0)
                        : finding.matters() && serving.stream().anyMatch(finding::isOn));
        var stray = ObservedHost.at(host, seen).flatMap(new StrayEtcdCause()::detect);
        return Stream.of(stray.stream(), own, certificates).flatMap(findings -> findings);
    }

    /// What no new certificate of a member would cure.
    public static Optional<Finding> findRenewalBlocker(ClusterState seen) {
        return CertificateExpiryDetector.findExpiredCa(seen).or(() -> CaTrustDetector.findReplacedCa(seen));
    }

    /// What a change of members would not cure, or would hide.
    public static Optional<Finding> findClusterBlocker(ClusterState seen) {
        return Stream.of(new UnmountedDiskDetector(), new QuotaDetector())
                .flatMap(detector -> detector.in(seen).stream())
                .filter(finding -> List.of(UnmountedDiskDetector.MAJORITY_UNMOUNTED, QuotaDetector.QUOTA_EXCEEDED)
                        .contains(finding.code()))
                .findFirst();
    }

    /// A database from which etcd cannot start, not even by force.
    public static Optional<Finding> findDatabaseDamage(Address host, ClusterState seen) {
        return findByCode(
                host,
                seen,
                DamagedDataCause.DAMAGED_DATABASE,
                DamagedDataCause.MISSING_DATABASE,
                MisplacedWalCause.OLD_WAL);
    }

    /// Whether etcd has failed on the data of this host, or certainly would.
    public static boolean hasUnusableData(Address host, ClusterState seen) {
        return ObservedHost.at(host, seen)
                .filter(DamagedDataCause::barsRecovery)
                .isPresent();
    }

    /// Whether etcd cannot run on this host beside a peer whose log has another history, or has removed it. No joint
    /// start cures that.
    public static boolean isRejectedByPeer(Address host, ClusterState seen) {
        return findByCode(host, seen, ForeignDataCause.DATA_FORKED, ForeignDataCause.REMOVED_MEMBER_DATA)
                .isPresent();
    }

    private static Optional<Finding> findByCode(Address host, ClusterState seen, Code... codes) {
        return Detectors.runAll(seen).stream()
                .filter(finding -> finding.isOn(host) && List.of(codes).contains(finding.code()))
                .findFirst();
    }

    /// A fault of the bot itself, which can make a healthy cluster look lost.
    public static Optional<Finding> findBotFault(ClusterState seen) {
        return Findings.detect(seen).stream()
                .filter(finding -> finding.layer() == Layer.BOT && finding.matters())
                .findFirst();
    }
}
