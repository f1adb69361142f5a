package dev.quorate.core.detect.start;

import dev.quorate.core.assessment.hosts.Repairs;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.hosts.SystemdUnit;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a repair has left on a host, and what the next start of etcd would read.

public final class RepairLeftoverDetector implements Detector {
    private static final Code FORCE_FLAG_LEFT = new Code("force-new-cluster-left", Layer.CLUSTER, Severity.WARNING);
    private static final Code FILES_LEFT = new Code("repair-files-left", Layer.CLUSTER, Severity.WARNING);
    private static final Code SECOND_MANIFEST = new Code("second-manifest", Layer.CLUSTER, Severity.WARNING);

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedHost.all(seen)
                .flatMap(host -> host.unit().stream()
                        .flatMap(unit -> Stream.of(
                                detectForceFlag(host, unit).or(() -> detectLeftFiles(host, unit)),
                                detectSecondManifest(host, unit))))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Finding> detectForceFlag(ObservedHost host, UnitFacts unit) {
        return Optional.of(unit)
                .filter(UnitFacts::forcesNewCluster)
                .map(_ -> FORCE_FLAG_LEFT
                        .on(host.address(), "force-new-cluster is still set on " + host.address() + ".")
                        .shownBy(describeLeftFiles(host, unit))
                        .meaning("The next restart of etcd there would remove all other members and split the cluster.")
                        .curedBy(wasLeftByBot(unit) ? adviseFinishRun() : adviseUnset(host, unit)));
    }

    private static Cure adviseUnset(ObservedHost host, UnitFacts unit) {

        var next = switch (unit.supervisor()) {
            case StaticPod _ -> ". kubelet then restarts the pod without it";
            case SystemdUnit _ -> ". Do not restart etcd before that";
        };
        return host.settings()
                .locate("force-new-cluster")
                .remove()
                .withSuffix(next)
                .toCure(host.address());
    }

    private static Optional<Finding> detectLeftFiles(ObservedHost host, UnitFacts unit) {
        var remove = "If that repair is over, remove these files on " + host.address() + ". Then reload systemd.";
        if (listLeftFiles(unit).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(FILES_LEFT
                .on(host.address(), "A repair has left temporary settings on " + host.address() + ".")
                .shownBy(describeLeftFiles(host, unit))
                .meaning("They were meant for one start. The next start of etcd reads them again.")
                .curedBy(wasLeftByBot(unit) ? adviseFinishRun() : new Cure.ByHand(remove, "systemctl daemon-reload")));
    }

    private static List<Clue> describeLeftFiles(ObservedHost host, UnitFacts unit) {
        return listLeftFiles(unit).stream()
                .map(path -> host.evidence(path + " is still there."))
                .toList();
    }

    private static List<String> listLeftFiles(UnitFacts unit) {
        return Stream.concat(
                        unit.dropIns().stream().filter(file -> Repairs.isOne(file.fileName())),
                        unit.settingsFiles().stream())
                .map(HostView.DropIn::path)
                .toList();
    }

    private static boolean wasLeftByBot(UnitFacts unit) {
        return listLeftFiles(unit).stream().anyMatch(path -> path.contains("/" + Repairs.PREFIX));
    }

    private static Cure adviseFinishRun() {
        return new Cure.Command(
                "One of my plans wrote these settings. If that plan is still open, resume or abort it."
                        + " Otherwise my next plan for this host removes them first. Check for an open plan.",
                BotCommand.STATUS);
    }

    private static Optional<Finding> detectSecondManifest(ObservedHost host, UnitFacts unit) {
        if (unit.rivals().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(SECOND_MANIFEST
                .on(host.address(), "kubelet on " + host.address() + " has a second manifest for etcd.")
                .as(host.isUp() || !host.isMember() ? Severity.NOTE : Severity.WARNING)
                .shownBy(unit.rivals().stream()
                        .map(rival -> new Clue(host.seen().at(), rival.path(), true))
                        .toList())
                .meaning("kubelet reads every file in that folder, and either manifest may win.")
                .curedBy(new Cure.ByHand("On " + host.address() + ", move the copy out of " + Container.MANIFESTS
                        + ". The pod may restart.")));
    }
}
