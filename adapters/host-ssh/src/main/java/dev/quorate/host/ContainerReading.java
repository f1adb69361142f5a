package dev.quorate.host;

import dev.quorate.core.cluster.Container;
import dev.quorate.core.cluster.ContainerRun;
import dev.quorate.core.cluster.HostView.UnitFacts;
import java.util.ArrayList;
import java.util.Optional;
import java.util.TreeMap;

/// Reads from a report the facts of the container in which a unit runs etcd.
record ContainerReading(Report report, UnitReading systemd) {
    /// A container counts as up as soon as it starts, but one in a crash loop does not live this long.
    private static final int SETTLED_SECONDS = 2;

    /// The unit with its container, if it has one. Empty for a kubelet without a manifest that can be read.
    Optional<UnitFacts> around(UnitFacts unit) {
        return Container.isKubelet(unit.name())
                ? Manifest.read(report.text("manifest"))
                        .map(pod -> ofPod(unit, pod.with(new RivalManifests(report, pod).all())))
                : Optional.of(ContainerRun.of(unit.expanded(unit.arguments()))
                        .map(run -> ofRun(unit, run))
                        .orElse(unit));
    }

    private UnitFacts ofRun(UnitFacts unit, ContainerRun run) {
        var variables = new TreeMap<String, String>();
        var unread = new ArrayList<String>();
        run.values("--env-file")
                .forEach(path -> report.section("variables-file", path)
                        .ifPresentOrElse(
                                file -> variables.putAll(ContainerRun.variables(
                                        file.text("variables").lines(), unit.environment())),
                                () -> unread.add(path)));
        variables.putAll(run.variables(unit.environment()));
        var mounts = run.mounts();
        mounts.replaceAll((_, source) -> source.startsWith("/") ? source : volume(source));
        var young =
                unit.restarts() > 0 && number(report.text("uptime")) - systemd.activeSinceSeconds() < SETTLED_SECONDS;
        var state =
                new State(young && unit.running() ? "activating" : unit.activeState(), unit.subState(), unit.mainPid());
        return with(
                unit,
                state,
                unit.enablement(),
                new Container(run.engine(), run.image(), run.command(), variables, mounts, unread, ""));
    }

    private String volume(String name) {
        return report.values("volume").stream()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> line.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    private record State(String active, String sub, long pid) {}

    private UnitFacts ofPod(UnitFacts kubelet, Container pod) {
        var parked = !report.text("manifest-file").equals(Container.MANIFEST);
        return with(kubelet, state(kubelet, parked), parked ? "disabled" : "enabled", pod);
    }

    /// `pod-process` has etcd's process id and its age in seconds.
    private State state(UnitFacts kubelet, boolean parked) {
        var process = report.text("pod-process").split(" ", -1);
        if (process.length == 2) {
            return new State(
                    process[1].isEmpty() || number(process[1]) >= SETTLED_SECONDS ? "active" : "activating",
                    "running",
                    number(process[0]));
        }
        if (kubelet.stopped()) {
            return new State(kubelet.activeState(), kubelet.subState(), 0);
        }
        return parked && !kubelet.masked()
                ? new State("inactive", Container.NO_MANIFEST, 0)
                : new State("activating", "auto-restart", 0);
    }

    private static UnitFacts with(UnitFacts unit, State state, String enablement, Container container) {
        var pod = container.isPod();
        return new UnitFacts(
                unit.name(),
                unit.fragmentPath(),
                "",
                unit.loadState(),
                state.active(),
                state.sub(),
                unit.restart(),
                unit.restarts(),
                unit.needsReload(),
                unit.dropIns(),
                unit.loadedDropIns(),
                pod ? new TreeMap<>() : unit.environment(),
                unit.environmentFiles(),
                pod ? container.command() : unit.arguments(),
                state.pid(),
                enablement,
                Optional.empty(),
                unit.settingsFiles(),
                Optional.of(container));
    }

    private static long number(String text) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }
}
