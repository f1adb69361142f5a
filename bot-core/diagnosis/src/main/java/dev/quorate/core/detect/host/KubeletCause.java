package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostExam.SizedFile;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.SystemdUnit;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogLine.Source;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.detect.data.DataLossCures;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.detect.members.LeftoverMemberDetector;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import java.time.Duration;
import java.util.Optional;

/// kubelet does not start etcd's static pod: kubelet is down, or the manifest is missing or broken.

public final class KubeletCause implements HostCause {
    /// Only what kubelet says when it lists the folder, and of the manifest itself. It also reads each file at the
    /// moment of its creation, and then complains about a copy that is still empty.
    private static final LogPattern BAD_MANIFEST_LINE =
            LogPattern.of("process manifest file.*manifests/etcd\\.yaml(?![\\w.~-])");
    private static final LogPattern IMAGE_ERROR_LINE =
            LogPattern.of("ErrImage", "InvalidImageName").orFrom("kubelet", "ImagePullBackOff");
    private static final LogPattern CONTAINER_ERROR_LINE =
            LogPattern.of("RunContainerError").orFrom("kubelet", "CreateContainer\\w*Error", "CreatePodSandbox");
    private static final LogPattern KUBELET_EXIT_LINE =
            LogPattern.of("command failed").orFrom("kubelet", "[Ff]ailed to run [Kk]ubelet");

    /// kubelet repeats its complaints about a pod several times a minute.
    private static final Duration LOG_WINDOW = Duration.ofMinutes(1);

    private static final Code KUBELET_DOWN = new Code("kubelet-down", Layer.HOST, Severity.WARNING);
    private static final Code MANIFEST_BROKEN = new Code("manifest-broken", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var hasOwnUnit = host.unit().flatMap(SystemdUnit::of).isPresent();
        if (!host.isMember() || hasOwnUnit || host.hasUnit(unit -> unit.running() || unit.masked())) {
            return Optional.empty();
        }
        var recent = readKubeletLog(host);
        var summary = "etcd's pod does not run on " + host.address() + " because kubelet fails to start.";
        return recent.find(KUBELET_EXIT_LINE)
                .filter(_ -> !host.isStopped() && endsWithFailure(recent))
                .map(line -> KUBELET_DOWN
                        .on(host.address(), summary)
                        .shownBy(line.toEvidence())
                        .meaning(describeData(host))
                        .curedBy(new Cure.ByHand(
                                "On " + host.address() + ", fix what kubelet complains about. It then starts etcd.",
                                "journalctl -u kubelet -n 30 --no-pager")))
                .or(() -> detectParkedManifest(host))
                .or(() -> detectBadManifest(host, recent))
                .or(() -> detectLoggedError(host, recent, BAD_MANIFEST_LINE, "kubelet rejects its manifest"))
                .or(() -> detectLoggedError(host, recent, IMAGE_ERROR_LINE, "kubelet cannot pull its image"))
                .or(() -> detectLoggedError(host, recent, CONTAINER_ERROR_LINE, "kubelet cannot create its container"));
    }

    private static StartLog readKubeletLog(ObservedHost host) {
        var from = host.hostTime().minus(LOG_WINDOW);
        return new StartLog(host.logLines().stream()
                .filter(line -> line.source() == Source.KUBELET && line.at().isAfter(from))
                .toList());
    }

    /// A kubelet that has said something else since is running again.
    private static boolean endsWithFailure(StartLog recent) {
        return KUBELET_EXIT_LINE.matches(recent.lines().getLast());
    }

    /// A plan parks the manifest too, while it holds a member down, and so does a person who retires one.
    private static Optional<Finding> detectParkedManifest(ObservedHost host) {
        if (!host.hasUnit(unit -> !unit.startsAtBoot() && !unit.isStartLocked())
                || !host.hasWal()
                || host.seen().lineage().heldDown().contains(host.address())) {
            return Optional.empty();
        }
        var cure = DataLossCures.isSafeToStart(host)
                ? new Cure.ByHand(
                        "On " + host.address() + ", move it back, unless somebody took it out on purpose.",
                        "mv -n " + Container.PARKED + " " + Container.MANIFEST)
                : new Cure.ByHand(
                        "Do not move the manifest back yet: I cannot confirm that it is safe to start etcd with"
                                + " this data.");
        return Optional.of(manifestFinding(host, "its manifest is not in kubelet's folder")
                .shownBy(host.evidence("The manifest is at " + Container.PARKED + ", where kubelet does not look."))
                .curedBy(cure));
    }

    /// Without a manifest that can be read, an observation finds no unit.
    private static Optional<Finding> detectBadManifest(ObservedHost host, StartLog recent) {
        if (!(host.view().facts().owner() instanceof HostView.Nobody)) {
            return Optional.empty();
        }
        var files = host.files().stream().map(SizedFile::path).toList();
        if (files.contains(Container.MANIFEST)) {
            return Optional.of(manifestFinding(host, "its manifest is not valid")
                    .shownBy(recent.findEvidence(BAD_MANIFEST_LINE))
                    .shownBy(host.evidence(
                            Container.MANIFEST + " is not a valid pod manifest with a container called etcd."))
                    .curedBy(adviseCorrection(host)));
        }
        return files.contains(Container.MANIFESTS)
                        && !(host.quorum().isPresent()
                                && LeftoverMemberDetector.isEtcdRemoved(host.address(), host.seen()))
                ? Optional.of(manifestFinding(host, "its manifest is missing")
                        .shownBy(host.evidence("There is no " + Container.MANIFEST + "."))
                        .curedBy(new Cure.ByHand(
                                "On " + host.address() + ", put the manifest back if the member's data is still there."
                                        + " kubeadm keeps copies from its upgrades.",
                                "ls -d /var/lib/etcd/member/wal /etc/kubernetes/tmp/*/etcd.yaml")))
                : Optional.empty();
    }

    private static Optional<Finding> detectLoggedError(
            ObservedHost host, StartLog recent, LogPattern pattern, String why) {
        return recent.find(pattern)
                .filter(line -> !host.isStopped() && !hasStartedSince(line.line(), host))
                .map(line ->
                        manifestFinding(host, why).shownBy(line.toEvidence()).curedBy(adviseCorrection(host)));
    }

    /// A container that has started since shows that kubelet got over it.
    private static boolean hasStartedSince(LogLine complaint, ObservedHost host) {
        return new StartLog(host.logLines())
                .find(StartLog.LAUNCH_LINE)
                .filter(start -> start.line().at().isAfter(complaint.at()))
                .isPresent();
    }

    private static Finding manifestFinding(ObservedHost host, String why) {
        return MANIFEST_BROKEN
                .on(host.address(), "etcd's pod does not run on " + host.address() + " because " + why + ".")
                .meaning(describeData(host));
    }

    private static String describeData(ObservedHost host) {
        if (host.findUnstartedMember().isPresent()) {
            return "The member has never started, so it has no data to lose.";
        }
        return host.data()
                .map(data -> data.tellsWhoItIs()
                        ? "The member's data is not affected."
                        : "Its data is gone too: " + data.path() + " holds no write-ahead log.")
                .orElse("I cannot see the member's data without its manifest.");
    }

    private static Cure adviseCorrection(ObservedHost host) {
        return new Cure.ByHand("On " + host.address() + ", correct " + Container.MANIFEST
                + ". kubelet then starts etcd. Do not keep a backup copy in that folder: kubelet would"
                + " start the copy too.");
    }
}
