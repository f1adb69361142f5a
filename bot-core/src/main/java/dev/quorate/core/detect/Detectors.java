package dev.quorate.core.detect;

import dev.quorate.core.cluster.ClusterState;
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
                new OwnRun(),
                new MissingData(),
                new DifferentData(),
                new FewMembers(),
                new UncheckedHost(),
                // The bot
                new SlowBot(),
                new BotWay(),
                new BotCertificates(),
                new BotLogin(),
                new BotNetwork(),
                // The cluster
                new DeletedKeys(),
                new Quota(),
                new Growth(),
                new KnownBugs(),
                new DamagedSnapshot(),
                new GatewayOff(),
                // Hosts
                new UnreachableHost(),
                new FirstCause(ofDownMembers()),
                new UnheardReady.WhileUp(),
                new DroppedPackets(),
                new RunningBesideDisk(),
                new RepairLeftovers(),
                new NextStart(),
                new AlmostFullDisk(),
                new ClockSkew(),
                // Certificates
                new CertificateDates(),
                new CertificateFit(),
                new UnreadAuthority(),
                new StaleCertificates(),
                // Membership
                new SplitCluster(),
                new NeverStarted(),
                new LeftoverEntry(),
                new WrongPeerUrl(),
                new PeerScheme(),
                new ForgottenLearner(),
                new WrongClientUrl(),
                new EvenVoters(),
                // Load
                new Backlog(),
                new SlowDisk(),
                new StarvedCpu(),
                new SlowNetwork(),
                new FlappingLeader(),
                new HeavyClients(),
                new Descriptors(),
                new UnreadMetrics());
    }

    /// Runs all of them on one observation, and returns the worst finding first.
    public static List<Finding> in(ClusterState seen) {
        return all().stream()
                .flatMap(detector -> detector.in(seen).stream())
                .sorted(Comparator.comparing(Finding::severity))
                .toList();
    }

    /// Not among `all`, because no repair may depend on them.
    static List<Detector> ofSnapshots() {
        return List.of(new DifferedAtSnapshot(), new SnapshotFaults());
    }

    /// What would stop a new member too comes before the data, and a mere start comes last.
    private static List<HostCause> ofDownMembers() {
        return List.of(
                new UnmountedDisk(),
                new UnwritableDisk(),
                new FullDisk(),
                new WrongOwner(),
                new FrozenProcess(),
                new BrokenKubelet(),
                new OutOfMemory(),
                new BadSettings(),
                new CannotListen(),
                new LostAddress(),
                new RefusedDirectory(),
                new MissingFiles(),
                new UnfitVersion(),
                new ProxiedPeers(),
                new UnresolvedName(),
                new BlockedPeerPort(),
                new MovedData(),
                new WipedData(),
                new ForeignData(),
                new DamagedData(),
                new TerminatedPod(),
                new UnheardReady(),
                new StartTimeout(),
                new StoppedUnit());
    }
}
