package dev.quorate.core.detect;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// All detectors, the most basic causes first. Among findings of equal severity that is the order of the advice.
public final class Detectors {
    private Detectors() {}

    public static List<Detector> all() {
        return Stream.of(
                        ofRunsAndCopies(),
                        ofTheBot(),
                        ofTheCluster(),
                        ofHosts(),
                        ofCertificates(),
                        ofMembership(),
                        ofLoad())
                .flatMap(List::stream)
                .toList();
    }

    /// Runs all of them on one look, and returns the worst finding first.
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

    private static List<Detector> ofRunsAndCopies() {
        return List.of(new OwnRun(), new MissingData(), new DifferentData(), new FewMembers(), new UncheckedHost());
    }

    private static List<Detector> ofTheBot() {
        return List.of(new SlowBot(), new BotWay(), new BotCertificates(), new BotLogin(), new BotNetwork());
    }

    private static List<Detector> ofTheCluster() {
        return List.of(
                new DeletedKeys(), new Quota(), new Growth(), new KnownBugs(), new DamagedSnapshot(), new GatewayOff());
    }

    private static List<Detector> ofHosts() {
        return List.of(
                new UnreachableHost(),
                new FirstCause(ofDownMembers()),
                new UnheardReady.WhileUp(),
                new DroppedPackets(),
                new RunningBesideDisk(),
                new RepairLeftovers(),
                new NextStart(),
                new AlmostFullDisk(),
                new ClockSkew());
    }

    private static List<Detector> ofCertificates() {
        return List.of(new CertificateDates(), new CertificateFit(), new UnreadAuthority(), new StaleCertificates());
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

    private static List<Detector> ofMembership() {
        return List.of(
                new SplitCluster(),
                new NeverStarted(),
                new LeftoverEntry(),
                new WrongPeerUrl(),
                new PeerScheme(),
                new ForgottenLearner(),
                new WrongClientUrl(),
                new EvenVoters());
    }

    private static List<Detector> ofLoad() {
        return List.of(
                new Backlog(),
                new SlowDisk(),
                new StarvedCpu(),
                new SlowNetwork(),
                new FlappingLeader(),
                new HeavyClients(),
                new Descriptors(),
                new UnreadMetrics());
    }
}
