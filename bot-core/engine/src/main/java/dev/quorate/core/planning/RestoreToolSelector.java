package dev.quorate.core.planning;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.HostReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Makes sure that a restore plan names only tools that work. An observation only lists the candidates, because
/// trying one may take the start of a container.
record RestoreToolSelector(HostReader hosts) {
    private static final Duration PROBE_DEADLINE = Duration.ofSeconds(20);

    /// Returns the observation without the tools that fail. A host without a working one keeps its tools, so that
    /// the preflight check of the plan says why they fail.
    ClusterState dropFailingTools(Plan plan, ClusterState seen) throws InterruptedException {
        var narrowed = seen;
        for (var view : BatchRunner.mapAllInParallel(listTools(plan), tool -> probeTools(tool, seen))) {
            narrowed = view.map(narrowed::replaceHost).orElse(narrowed);
        }
        return narrowed;
    }

    private static List<Probe.RestoreTool> listTools(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> step.effects().needs().stream())
                .filter(Probe.RestoreTool.class::isInstance)
                .map(Probe.RestoreTool.class::cast)
                .toList();
    }

    /// Returns the host with only its working tools, if it has a choice and one of them restores.
    private Optional<HostView> probeTools(Probe.RestoreTool named, ClusterState seen) {
        if (!(seen.host(named.host()).orElse(null) instanceof HostView.Reached(var at, var evidence, var facts))
                || facts.without(List.of(named.program())).restorer().isEmpty()) {
            return Optional.empty();
        }
        Function<String, Probe> probe = tool -> new Probe.RestoreTool(at, named.dataDirectory(), tool, named.owner());
        var results = hosts.probe(at, facts.tools().stream().map(probe).toList(), PROBE_DEADLINE);
        var working = facts.without(facts.tools().stream()
                .filter(tool -> results.get(probe.apply(tool)) instanceof Probe.Result.Unmet)
                .toList());
        return working.restorer().map(_ -> new HostView.Reached(at, evidence, working));
    }
}
