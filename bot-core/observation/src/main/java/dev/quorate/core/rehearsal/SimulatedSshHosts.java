package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.HostReader;
import dev.quorate.core.port.WalResult;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// The hosts as one sees them over SSH. Guarded by its cluster.
record SimulatedSshHosts(SimulationState world, Clock clock) {
    /// The words of the SSH adapter.
    private static final String NO_ROUTE = "there is no route to the host";

    private static final String NO_ROUTE_ADVICE = "Check that the host is powered on and its network is up.";

    private static final Probe.Result PROBE_MET = new Probe.Result.Met();
    private static final Duration RESPONSE_TIME = Duration.ofMillis(1);

    HostView observe(Address address, Optional<HostFocus> focus) {
        var evidence = new Evidence(clock.now(), "ssh " + address, RESPONSE_TIME);
        return findReachable(address)
                .<HostView>map(host -> new HostView.Reached(address, evidence, host.facts(focus.isPresent())))
                .orElseGet(() -> new HostView.Unreached(
                        address, evidence, HostView.Obstacle.UNREACHABLE, NO_ROUTE, NO_ROUTE_ADVICE));
    }

    Optional<HostExam> readDetails(Address address) {
        return findReachable(address).map(host -> SimulatedHostDetails.of(host, clock.now()));
    }

    CallOutcome act(Action.OnHost action, Function<Supplier<CallOutcome>, CallOutcome> delivery) {
        return findReachable(action.host())
                .map(host -> delivery.apply(() -> applyAction(host, action)))
                .orElseGet(() -> new CallOutcome.Refused(
                        action.host() + ": " + NO_ROUTE + "; this attempt changed nothing. " + NO_ROUTE_ADVICE));
    }

    private CallOutcome applyAction(SimulatedHost host, Action.OnHost action) {
        var outcome = host.act(new SimulatedSystemd(world, clock.now()), action);
        if (outcome instanceof CallOutcome.Done) {
            world.appliedActions.add(action.getClass().getSimpleName() + " " + action.host());
            world.runUntilStable();
        }
        return outcome;
    }

    Probe.Result probe(Probe probe) {
        return findReachable(probe.host())
                .map(host -> probe(probe, host))
                .orElseGet(() -> new Probe.Result.Unreached(NO_ROUTE));
    }

    /// Files, users and tools of a simulated host are always in order.
    private Probe.Result probe(Probe probe, SimulatedHost host) {
        return switch (probe) {
            case Probe.Space(_, var path, var bytes) ->
                host.freeBytes >= bytes ? PROBE_MET : new Probe.Result.Unmet("the disk of " + path + " is too full");
            case Probe.Listener _ -> host.running ? PROBE_MET : new Probe.Result.Unmet("nothing listens");
            case Probe.Connection(_, var to) ->
                world.findHost(to.address())
                        .filter(peer -> !peer.isCutOff)
                        .map(peer -> peer.running ? PROBE_MET : new Probe.Result.Reset())
                        .orElseGet(() -> new Probe.Result.Unmet("No route to host"));
            case Probe.Reload _,
                    Probe.Directory _,
                    Probe.RootsDirectory _,
                    Probe.MovableData _,
                    Probe.UnusedData _,
                    Probe.WritableData _,
                    Probe.User _,
                    Probe.Program _,
                    Probe.Certificate _,
                    Probe.KeyPair _,
                    Probe.SettingsFiles _,
                    Probe.Image _,
                    Probe.Kubelet _,
                    Probe.WithoutV2 _,
                    Probe.Flags _,
                    Probe.RestoreTool _,
                    Probe.BackupTool _,
                    Probe.PodRights _,
                    Probe.Admission _,
                    Probe.RetainedVolume _ -> PROBE_MET;
        };
    }

    WalResult readWal(Address address, Function<SimulatedHost, WalResult> reader) {
        return findReachable(address)
                .map(reader)
                .orElseGet(() ->
                        new WalResult.NotRead(address + ": " + NO_ROUTE + "; nothing was read. " + NO_ROUTE_ADVICE));
    }

    Shared hasWalEntry(Address address, LogEntry entry) {
        return findReachable(address)
                .flatMap(SimulatedHost::visibleData)
                .map(data -> data.hasWalEntry(entry))
                .orElse(Shared.UNKNOWN);
    }

    Optional<DatabaseEnd> readSetAside(Address address, String directory) {
        return findReachable(address).flatMap(host -> host.dataIn(directory).flatMap(host::readDatabase));
    }

    /// An unreachable host sends no lines.
    HostReader.JournalTail followJournal(Address address, String unit, Consumer<String> line) {
        var host = findReachable(address).filter(found -> unit.equals(found.installation.unit()));
        host.ifPresent(found -> found.journalReaders.add(line));
        return new JournalSubscription(host, line);
    }

    /// Delivers each line as soon as it is logged.
    private record JournalSubscription(Optional<SimulatedHost> host, Consumer<String> line)
            implements HostReader.JournalTail {
        @Override
        public boolean catchUp() {
            return true;
        }

        @Override
        public void close() {
            host.ifPresent(found -> found.journalReaders.remove(line));
        }
    }

    private Optional<SimulatedHost> findReachable(Address address) {
        return world.findHost(address).filter(host -> host.reachable && !host.isCutOff);
    }
}
