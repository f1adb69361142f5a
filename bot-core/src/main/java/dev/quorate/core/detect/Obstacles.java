package dev.quorate.core.detect;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Subject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The findings that make a plan pointless or would stop it half way. Runbooks refuse with them.
public final class Obstacles {
    private Obstacles() {}

    /// What keeps etcd from working on this host would stop a new member too, after the old one is gone.
    public static Optional<Finding> on(Address host, ClusterState seen) {
        return defragmenting(host, seen).or(() -> onHost(host, seen));
    }

    /// A member that is silent for this reason is not dead, and comes back by itself.
    public static Optional<Finding> defragmenting(Address host, ClusterState seen) {
        return new Backlog()
                .in(seen).stream()
                        .filter(finding -> finding.isOn(host)
                                && finding.code().equals(Backlog.DEFRAGMENTING)
                                && !finding.matters())
                        .findFirst();
    }

    private static Optional<Finding> onHost(Address host, ClusterState seen) {
        return Detectors.in(seen).stream()
                .filter(finding -> finding.isOn(host)
                        && finding.layer() == Layer.HOST
                        && !finding.code().equals(AlmostFullDisk.CODE))
                .filter(finding -> finding.matters() || !finding.code().equals(CertificateDates.EXPIRED))
                .findFirst();
    }

    /// "Will it come back?" Returns why the member that runs on this host must not be stopped for a restart. The
    /// certificates of the others and of the bot count too, because every connection to it will be a new one.
    public static Optional<Finding> toRestart(Address host, ClusterState seen) {
        var serving = Patient.all(seen).stream()
                .filter(Patient::serves)
                .map(Patient::host)
                .toList();
        var own = Stream.of(
                        new NextStart(),
                        new RepairLeftovers(),
                        new RunningBesideDisk(),
                        new AlmostFullDisk(),
                        new PeerScheme())
                .flatMap(detector -> detector.in(seen).stream())
                .filter(finding -> finding.isOn(host) || finding.code().equals(RunningBesideDisk.MOST))
                .filter(finding -> finding.matters() || finding.code().equals(NextStart.UNLOADED));
        var certificates = Stream.of(new CertificateDates(), new CertificateFit())
                .flatMap(detector -> detector.in(seen).stream())
                .filter(finding -> finding.subject() instanceof Subject.Bot
                        ? CertificateEnd.in(seen).stream()
                                .anyMatch(one -> one.what() == CertificateEnd.What.BOT && one.daysLeft(seen.at()) < 0)
                        : finding.matters() && serving.stream().anyMatch(finding::isOn));
        return Stream.concat(own, certificates).findFirst().or(() -> StaleCertificates.against(host, seen));
    }

    /// What no new certificate of a member would cure.
    public static Optional<Finding> toRenew(ClusterState seen) {
        return CertificateDates.expiredAuthority(seen).or(() -> StaleCertificates.replacedAuthority(seen));
    }

    /// What a change of members would not cure, or would hide.
    public static Optional<Finding> inCluster(ClusterState seen) {
        return Stream.of(new RunningBesideDisk(), new Quota())
                .flatMap(detector -> detector.in(seen).stream())
                .filter(finding ->
                        List.of(RunningBesideDisk.MOST, Quota.EXCEEDED).contains(finding.code()))
                .findFirst();
    }

    /// A database from which etcd cannot start, not even by force.
    public static Optional<Finding> inDatabaseOn(Address host, ClusterState seen) {
        return Detectors.in(seen).stream()
                .filter(finding -> finding.isOn(host)
                        && List.of(DamagedData.DAMAGED_DATABASE, DamagedData.MISSING_DATABASE)
                                .contains(finding.code()))
                .findFirst();
    }

    /// Whether etcd cannot run on this host beside a peer whose log has another history, or has removed it. No joint
    /// start cures that.
    public static boolean isRejectedByPeer(Address host, ClusterState seen) {
        return Detectors.in(seen).stream()
                .anyMatch(finding -> finding.isOn(host)
                        && List.of(ForeignData.FORKED, ForeignData.OF_REMOVED).contains(finding.code()));
    }

    /// A fault of the bot itself, which can make a healthy cluster look lost.
    public static Optional<Finding> ofTheBot(ClusterState seen) {
        return Findings.in(seen).stream()
                .filter(finding -> finding.layer() == Layer.BOT && finding.matters())
                .findFirst();
    }
}
