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
                        ofData(),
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

    private static List<Detector> ofRunsAndCopies() {
        return List.of(new OwnRun(), new MissingData(), new DifferentData(), new FewMembers(), new UncheckedHost());
    }

    private static List<Detector> ofTheBot() {
        return List.of(new BotCertificates(), new BotLogin(), new BotNetwork());
    }

    private static List<Detector> ofTheCluster() {
        return List.of(new Quota(), new KnownBugs());
    }

    private static List<Detector> ofHosts() {
        return List.of();
    }

    private static List<Detector> ofCertificates() {
        return List.of(new CertificateDates(), new CertificateFit(), new StaleCertificates());
    }

    private static List<Detector> ofData() {
        return List.of();
    }

    private static List<Detector> ofMembership() {
        return List.of();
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
