package dev.quorate.host;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ContainerShell;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.VolumeScripts;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.host.reading.HostFactsParser;
import dev.quorate.host.reading.ScriptOutput;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptArguments;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;
import dev.quorate.host.wal.WalCache;
import dev.quorate.host.wal.WalReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs the scripts for a host's data in a container. `walDirectory` is empty if the log is in the data
/// directory. Thread-safe.
public record ContainerVolumeScripts(Redactor redaction, String walDirectory) implements VolumeScripts {
    @Override
    public VolumeScripts withWalDirectory(String directory) {
        return new ContainerVolumeScripts(redaction, directory);
    }

    @Override
    public Optional<String> readHook(ContainerShell shell, String path, Duration deadline) {
        if (!ScriptArguments.isPath(path)) {
            return Optional.empty();
        }
        var command = ScriptCommand.of(HostScript.READ_HOOK, path);
        if (new ContainerScriptRunner(shell).run(command, Deadline.after(deadline))
                instanceof ScriptOutcome.Exited exited) {
            var report = ScriptOutput.parse(exited.out());
            if (report.has("end")) {
                var text = new String(Base64.getMimeDecoder().decode(report.text("hook")), StandardCharsets.UTF_8);
                return Optional.of(redaction.redact(text));
            }
        }
        return Optional.empty();
    }

    @Override
    public Look look(ContainerShell shell, String dataDirectory, Duration deadline) {
        if (!ScriptArguments.isPath(dataDirectory)
                || !(walDirectory.isEmpty() || ScriptArguments.isPath(walDirectory))) {
            return new NotSeen("the path of the data directory contains characters that I do not allow in a command");
        }
        var command = ScriptCommand.of(HostScript.LOOK_AT_VOLUME, dataDirectory).withWalDirectory(walDirectory);
        return switch (new ContainerScriptRunner(shell).run(command, Deadline.after(deadline))) {
            case ScriptOutcome.NotSent(_, var why, _) -> new NotSeen(why);
            case ScriptOutcome.Lost(_, var why) -> new NotSeen(why);
            case ScriptOutcome.Exited exited -> {
                var report = ScriptOutput.parse(exited.out());
                yield report.has("end")
                        ? new HostFactsParser(report, Optional.empty(), Optional.empty()).parseVolume(dataDirectory)
                        : new NotSeen("the helper container cannot read the volume ("
                                + exited.describeFailure(redaction) + ")");
            }
        };
    }

    @Override
    public WalResult readWal(ContainerShell shell, Address host, String dataDirectory, Duration deadline) {
        return walReader(shell, dataDirectory, deadline).read(WalReader.WriterState.STOPPED, host);
    }

    @Override
    public WalResult readWalInUse(ContainerShell shell, Address host, String dataDirectory, Duration deadline) {
        return walReader(shell, dataDirectory, deadline).read(WalReader.WriterState.ANY, host);
    }

    @Override
    public Shared hasWalEntry(ContainerShell shell, String dataDirectory, LogEntry entry, Duration deadline) {
        return walReader(shell, dataDirectory, deadline).checkHasEntry(entry);
    }

    @Override
    public Optional<DatabaseEnd> readSetAsideDatabase(ContainerShell shell, String directory, Duration deadline) {
        return WalReader.readDatabase(
                new ContainerScriptRunner(shell), directory + "/snap/db", Deadline.after(deadline));
    }

    @Override
    public Map<Probe, Probe.Result> probe(ContainerShell shell, List<Probe> probes, Duration deadline) {
        var results = new HashMap<Probe, Probe.Result>();
        probes.forEach(probe -> results.put(probe, new Probe.Result.Untried("I cannot check that in a pod")));
        var possible = probes.stream()
                .filter(probe -> probe instanceof Probe.MovableData || probe instanceof Probe.Space)
                .toList();
        if (!possible.isEmpty()) {
            results.putAll(new HostProbeRunner(redaction, walDirectory)
                    .run(possible, new ContainerScriptRunner(shell), Deadline.after(deadline)));
        }
        return results;
    }

    @Override
    public CallOutcome change(ContainerShell shell, Action.OnHost action, Duration deadline) {
        return new HostActionRunner(redaction, walDirectory, true, new WalCache())
                .run(action, Optional.empty(), new ContainerScriptRunner(shell), Deadline.after(deadline))
                .outcome();
    }

    private WalReader walReader(ContainerShell shell, String dataDirectory, Duration deadline) {
        return new WalReader(
                redaction,
                new ContainerScriptRunner(shell),
                dataDirectory,
                walDirectory,
                Deadline.after(deadline),
                new WalCache());
    }
}
