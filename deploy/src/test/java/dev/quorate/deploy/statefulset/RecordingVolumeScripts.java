package dev.quorate.deploy.statefulset;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ContainerShell;
import dev.quorate.core.port.VolumeScripts;
import dev.quorate.core.port.WalResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/// Notes each script as `NAME in CONTAINER`, and runs none.
final class RecordingVolumeScripts implements VolumeScripts {
    final List<String> ran = new CopyOnWriteArrayList<>();
    boolean isBroken;
    volatile String walDirectory = "";
    volatile Optional<String> hook = Optional.empty();

    record NamedShell(String container) implements ContainerShell {
        @Override
        public Result run(List<String> command, Input stdin, Output stdout, Duration deadline) {
            return new NotStarted("this shell runs nothing", "");
        }
    }

    private <T> T note(String script, ContainerShell shell, T result) {
        ran.add(script + " in " + ((NamedShell) shell).container());
        return result;
    }

    @Override
    public VolumeScripts withWalDirectory(String directory) {
        walDirectory = directory;
        return this;
    }

    @Override
    public Optional<String> readHook(ContainerShell shell, String path, Duration deadline) {
        return note("readHook", shell, hook);
    }

    @Override
    public Look look(ContainerShell shell, String dataDirectory, Duration deadline) {
        var data = HostView.DataDirectory.of(dataDirectory, true, "700", "1001", List.of("member"), Optional.empty());
        return note("look", shell, isBroken ? new NotSeen("it has no sh") : new Seen(data, 7, 3));
    }

    @Override
    public WalResult readWal(ContainerShell shell, Address host, String dataDirectory, Duration deadline) {
        return note("readWal", shell, new WalResult.Damaged("torn", Optional.empty(), Optional.empty()));
    }

    @Override
    public WalResult readWalInUse(ContainerShell shell, Address host, String dataDirectory, Duration deadline) {
        return note("readWalInUse", shell, new WalResult.Damaged("torn", Optional.empty(), Optional.empty()));
    }

    @Override
    public Shared hasWalEntry(ContainerShell shell, String dataDirectory, LogEntry entry, Duration deadline) {
        return note("hasWalEntry", shell, Shared.UNKNOWN);
    }

    @Override
    public Optional<DatabaseEnd> readSetAsideDatabase(ContainerShell shell, String directory, Duration deadline) {
        return note("readSetAsideDatabase", shell, Optional.empty());
    }

    @Override
    public Map<Probe, Probe.Result> probe(ContainerShell shell, List<Probe> probes, Duration deadline) {
        return note(
                "probe", shell, probes.stream().collect(Collectors.toMap(probe -> probe, _ -> new Probe.Result.Met())));
    }

    @Override
    public CallOutcome change(ContainerShell shell, Action.OnHost action, Duration deadline) {
        return note(action.getClass().getSimpleName(), shell, new CallOutcome.Done(List.of()));
    }
}
