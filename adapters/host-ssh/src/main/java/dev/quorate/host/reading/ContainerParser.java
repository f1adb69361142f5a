package dev.quorate.host.reading;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.ContainerRun;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.StaticPod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/// Reads from a report the facts of the container in which a unit runs etcd.
record ContainerParser(ScriptOutput report, UnitParser systemd) {
    /// A container counts as up as soon as it starts, but one in a crash loop does not live this long.
    private static final int MIN_UPTIME_SECONDS = 2;

    /// The unit with its container, if it has one. Empty for a kubelet without a manifest that can be read.
    Optional<UnitFacts> addContainer(UnitFacts unit) {
        return unit.supervisor() instanceof StaticPod
                ? PodManifestParser.parseEtcdPod(report.text("manifest"))
                        .map(pod -> withPod(unit, pod.withRivals(new RivalManifestFinder(report, pod).findRivals())))
                : Optional.of(ContainerRun.of(unit.expanded(unit.arguments()))
                        .map(run -> withRunContainer(unit, run))
                        .orElse(unit));
    }

    private UnitFacts withRunContainer(UnitFacts unit, ContainerRun run) {
        var variables = new TreeMap<String, String>();
        var unread = new ArrayList<String>();
        for (var path : run.values("--env-file").toList()) {
            var file = report.findSection("variables-file", path);
            if (file.isPresent()) {
                variables.putAll(
                        ContainerRun.variables(file.get().text("variables").lines(), unit.environment()));
            } else {
                unread.add(path);
            }
        }
        variables.putAll(run.variables(unit.environment()));
        var mounts = run.mounts();
        mounts.replaceAll((_, source) -> source.startsWith("/") ? source : findVolumePath(source));
        var young = unit.restarts() > 0
                && parseNumber(report.text("uptime")) - systemd.activeSinceSeconds() < MIN_UPTIME_SECONDS;
        var state = new UnitState(
                young && unit.running() ? "activating" : unit.activeState(), unit.subState(), unit.mainPid());
        var container =
                new Container(run.engine(), run.image(), run.command(), variables, mounts, unread, "", List.of());
        return copyUnit(unit, state, unit.enablement(), container);
    }

    private String findVolumePath(String name) {
        return ScriptOutput.findAfterPrefix(report.values("volume").stream(), name + " ");
    }

    private record UnitState(String active, String sub, long pid) {}

    private UnitFacts withPod(UnitFacts kubelet, Container pod) {
        var isMovedAside = !report.text("manifest-file").equals(Container.MANIFEST);
        return copyUnit(kubelet, readPodState(kubelet, isMovedAside), isMovedAside ? "disabled" : "enabled", pod);
    }

    /// `pod-process` has etcd's process id and its age in seconds.
    private UnitState readPodState(UnitFacts kubelet, boolean isMovedAside) {
        var process = report.text("pod-process").split(" ", -1);
        if (process.length == 2) {
            var isSettled = process[1].isEmpty() || parseNumber(process[1]) >= MIN_UPTIME_SECONDS;
            return new UnitState(isSettled ? "active" : "activating", "running", parseNumber(process[0]));
        }
        if (kubelet.stopped()) {
            return new UnitState(kubelet.activeState(), kubelet.subState(), 0);
        }
        return isMovedAside && !kubelet.masked()
                ? new UnitState("inactive", Container.NO_MANIFEST, 0)
                : new UnitState("activating", "auto-restart", 0);
    }

    private static UnitFacts copyUnit(UnitFacts unit, UnitState state, String enablement, Container container) {
        var pod = unit.supervisor() instanceof StaticPod;
        return unit.withUser("")
                .withActiveState(state.active())
                .withSubState(state.sub())
                .withEnvironment(pod ? new TreeMap<>() : unit.environment())
                .withArguments(pod ? container.command() : unit.arguments())
                .withMainPid(state.pid())
                .withEnablement(enablement)
                .withConfigFile(Optional.empty())
                .withContainer(Optional.of(container));
    }

    private static long parseNumber(String text) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }
}
