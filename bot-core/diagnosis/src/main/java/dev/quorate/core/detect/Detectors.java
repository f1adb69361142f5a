package dev.quorate.core.detect;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.detect.bot.BotLoginDetector;
import dev.quorate.core.detect.bot.BotNetworkDetector;
import dev.quorate.core.detect.bot.ChangeLogDetector;
import dev.quorate.core.detect.bot.DamagedSnapshotDetector;
import dev.quorate.core.detect.bot.HostLoginDetector;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.bot.OpenRunDetector;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.detect.bot.SnapshotFaultDetector;
import dev.quorate.core.detect.bot.SshRouteDetector;
import dev.quorate.core.detect.certificates.BotCertificateDetector;
import dev.quorate.core.detect.certificates.CaTrustDetector;
import dev.quorate.core.detect.certificates.CertificateExpiryDetector;
import dev.quorate.core.detect.certificates.CertificateMismatchDetector;
import dev.quorate.core.detect.data.ChangedDataDirCause;
import dev.quorate.core.detect.data.DamagedDataCause;
import dev.quorate.core.detect.data.DeletedKeysDetector;
import dev.quorate.core.detect.data.ForeignDataCause;
import dev.quorate.core.detect.data.MisplacedWalCause;
import dev.quorate.core.detect.data.QuotaDetector;
import dev.quorate.core.detect.data.QuotaForecastDetector;
import dev.quorate.core.detect.data.UnfinishedRestoreCause;
import dev.quorate.core.detect.data.WipedDataCause;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.host.BadSettingsCause;
import dev.quorate.core.detect.host.BlockedPeerPortCause;
import dev.quorate.core.detect.host.ClockSkewDetector;
import dev.quorate.core.detect.host.DiskFillingDetector;
import dev.quorate.core.detect.host.DnsFailureCause;
import dev.quorate.core.detect.host.FrozenProcessCause;
import dev.quorate.core.detect.host.FullDiskCause;
import dev.quorate.core.detect.host.KubeletCause;
import dev.quorate.core.detect.host.LostAddressCause;
import dev.quorate.core.detect.host.LowDiskDetector;
import dev.quorate.core.detect.host.MissingFileCause;
import dev.quorate.core.detect.host.NextBootDetector;
import dev.quorate.core.detect.host.OutOfMemoryCause;
import dev.quorate.core.detect.host.PortOrLockCause;
import dev.quorate.core.detect.host.ReadyNotificationCause;
import dev.quorate.core.detect.host.RecurringLimitDetector;
import dev.quorate.core.detect.host.RefusedDataDirCause;
import dev.quorate.core.detect.host.RepeatedStopDetector;
import dev.quorate.core.detect.host.StartTimeoutCause;
import dev.quorate.core.detect.host.StoppedUnitCause;
import dev.quorate.core.detect.host.StrayEtcdCause;
import dev.quorate.core.detect.host.TerminatedPodCause;
import dev.quorate.core.detect.host.UnmountedDiskCause;
import dev.quorate.core.detect.host.UnmountedDiskDetector;
import dev.quorate.core.detect.host.UnreachableHostDetector;
import dev.quorate.core.detect.host.UnwritableDiskCause;
import dev.quorate.core.detect.host.WebProxyCause;
import dev.quorate.core.detect.host.WrongOwnerCause;
import dev.quorate.core.detect.host.WrongVersionCause;
import dev.quorate.core.detect.load.BacklogDetector;
import dev.quorate.core.detect.load.CpuStarvationDetector;
import dev.quorate.core.detect.load.FarLeaderDetector;
import dev.quorate.core.detect.load.FlappingLeaderDetector;
import dev.quorate.core.detect.load.HeavyClientDetector;
import dev.quorate.core.detect.load.MissingMetricsDetector;
import dev.quorate.core.detect.load.OpenFilesDetector;
import dev.quorate.core.detect.load.PacketDropDetector;
import dev.quorate.core.detect.load.SlowDiskDetector;
import dev.quorate.core.detect.load.SlowNetworkDetector;
import dev.quorate.core.detect.loss.DataLossDetector;
import dev.quorate.core.detect.loss.InconsistencyDetector;
import dev.quorate.core.detect.loss.SnapshotHashDetector;
import dev.quorate.core.detect.loss.SplitClusterDetector;
import dev.quorate.core.detect.members.ClientUrlDetector;
import dev.quorate.core.detect.members.EvenVotersDetector;
import dev.quorate.core.detect.members.JsonGatewayDetector;
import dev.quorate.core.detect.members.LearnerDetector;
import dev.quorate.core.detect.members.LeftoverMemberDetector;
import dev.quorate.core.detect.members.MemberListDetector;
import dev.quorate.core.detect.members.MissingMembersDetector;
import dev.quorate.core.detect.members.PeerSchemeDetector;
import dev.quorate.core.detect.members.PeerUrlDetector;
import dev.quorate.core.detect.members.UnstartedMemberDetector;
import dev.quorate.core.detect.members.VersionDetector;
import dev.quorate.core.detect.pod.AddedPodsDetector;
import dev.quorate.core.detect.pod.DownPodDetector;
import dev.quorate.core.detect.pod.PodRiskDetector;
import dev.quorate.core.detect.start.RepairLeftoverDetector;
import dev.quorate.core.detect.start.RestartRiskDetector;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import java.util.Comparator;
import java.util.List;

/// All detectors, the most basic causes first. Among findings of equal severity that is the order of the advice.
public final class Detectors {
    private Detectors() {}

    public static List<Detector> all() {
        return List.of(
                // Runs and copies
                new OpenRunDetector(),
                new DataLossDetector(),
                new InconsistencyDetector(),
                new MissingMembersDetector(),
                new HostLoginDetector(),
                // The bot
                new SlowBotDetector(),
                new SshRouteDetector(),
                new KubernetesAccessDetector(),
                new BotCertificateDetector(),
                new BotLoginDetector(),
                new BotNetworkDetector(),
                // The cluster
                new DeletedKeysDetector(),
                new QuotaDetector(),
                new QuotaForecastDetector(),
                new VersionDetector(),
                new DamagedSnapshotDetector(),
                new JsonGatewayDetector(),
                // Hosts
                new UnreachableHostDetector(),
                new DownMemberDetector(causesOfDownMembers()),
                new ServingMemberDetector(),
                new AddedPodsDetector(),
                new DownPodDetector(),
                new PodRiskDetector(),
                new ReadyNotificationCause.WhileUpDetector(),
                new PacketDropDetector(),
                new UnmountedDiskDetector(),
                new RepairLeftoverDetector(),
                new RestartRiskDetector(),
                new LowDiskDetector(),
                new ClockSkewDetector(),
                // Certificates
                new CertificateExpiryDetector(),
                new CaTrustDetector(),
                new CertificateMismatchDetector(),
                // Membership
                new SplitClusterDetector(),
                new MemberListDetector(),
                new UnstartedMemberDetector(),
                new LeftoverMemberDetector(),
                new PeerUrlDetector(),
                new PeerSchemeDetector(),
                new LearnerDetector(),
                new ClientUrlDetector(),
                new EvenVotersDetector(),
                // Load
                new BacklogDetector(),
                new SlowDiskDetector(),
                new CpuStarvationDetector(),
                new SlowNetworkDetector(),
                new FarLeaderDetector(),
                new FlappingLeaderDetector(),
                new HeavyClientDetector(),
                new OpenFilesDetector(),
                new MissingMetricsDetector());
    }

    /// Runs all of them on one observation, and returns the worst finding first.
    public static List<Finding> runAll(ClusterState seen) {
        return all().stream()
                .flatMap(detector -> detector.in(seen).stream())
                .sorted(Comparator.comparing(Finding::severity))
                .toList();
    }

    /// The snapshots, and trouble that is yet to come. Not among `all`, because no repair may depend on them.
    static List<Detector> forReports() {
        return List.of(
                new SnapshotHashDetector(),
                new SnapshotFaultDetector(),
                new ChangeLogDetector(),
                new DiskFillingDetector(),
                new NextBootDetector(),
                new RepeatedStopDetector(),
                new RecurringLimitDetector());
    }

    /// What would stop a new member too comes before the data, and a mere start comes last.
    private static List<HostCause> causesOfDownMembers() {
        return List.of(
                new StrayEtcdCause(),
                new UnmountedDiskCause(),
                new UnwritableDiskCause(),
                new FullDiskCause(),
                new WrongOwnerCause(),
                new FrozenProcessCause(),
                new KubeletCause(),
                new OutOfMemoryCause(),
                new BadSettingsCause(),
                new PortOrLockCause(),
                new LostAddressCause(),
                new RefusedDataDirCause(),
                new MissingFileCause(),
                new WrongVersionCause(),
                new WebProxyCause(),
                new DnsFailureCause(),
                new BlockedPeerPortCause(),
                new MisplacedWalCause(),
                new UnfinishedRestoreCause(),
                new ChangedDataDirCause(),
                new WipedDataCause(),
                new ForeignDataCause(),
                new DamagedDataCause(),
                new TerminatedPodCause(),
                new ReadyNotificationCause(),
                new StartTimeoutCause(),
                new StoppedUnitCause());
    }
}
