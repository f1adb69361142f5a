package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostLookups;
import dev.quorate.core.cluster.logs.LogLine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// What a detailed observation finds on a simulated host. Its log has the lines that a real host in that state would
/// end with.
final class SimulatedHostDetails {
    private static final long DISK_BYTES = 1L << 30;
    private static final long MEMORY_BYTES = 4L << 30;
    private static final Pattern VARIABLE_LINE = Pattern.compile("Environment=\"(\\w+)=");

    private SimulatedHostDetails() {}

    static HostExam of(SimulatedHost host, Instant now) {
        var disk = new HostExam.FileSystem(
                "/",
                "/dev/vda1",
                Math.max(DISK_BYTES, host.freeBytes),
                host.freeBytes,
                0,
                0,
                false,
                List.of(),
                0,
                Map.of());
        var exam = HostExam.ofLog(journalLines(host, now))
                .withDisks(List.of(disk))
                .withLookups(new HostLookups(
                        List.of(), Optional.empty(), List.of(), findSettingLines(host), Optional.empty()))
                .withMemory(Optional.of(new HostExam.Memory(MEMORY_BYTES, MEMORY_BYTES / 2, new TreeMap<>())));
        var state = host.frozen ? HostExam.EtcdProcess.State.STOPPED : HostExam.EtcdProcess.State.RUNNING;
        return host.running
                ? exam.withProcess(Optional.of(new HostExam.EtcdProcess(
                        host.pid, state, now, MEMORY_BYTES / 64, 32, 65_536, Optional.empty(), 0)))
                : exam;
    }

    private static List<HostLookups.SettingLine> findSettingLines(SimulatedHost host) {
        var found = new ArrayList<HostLookups.SettingLine>();
        host.loadedDropIns.forEach((path, text) -> {
            var lines = text.lines().toList();
            for (var at = 0; at < lines.size(); at++) {
                var variable = VARIABLE_LINE.matcher(lines.get(at));
                if (variable.lookingAt()) {
                    found.add(new HostLookups.SettingLine(variable.group(1), path, at + 1));
                }
            }
        });
        return found;
    }

    private static List<LogLine> journalLines(SimulatedHost host, Instant now) {
        if (host.running) {
            var isWaiting = host.process.filter(member -> !member.isReady).isPresent();
            var text = isWaiting
                    ? "failed to publish local member to cluster through raft"
                    : "ready to serve client requests";
            return List.of(LogLine.ofEtcd(now, text));
        }
        if (!host.shouldRun) {
            return host.enabled
                    ? List.of(systemdLine(now, "Stopped " + host.installation.describeUnit() + "."))
                    : List.of();
        }
        var log = new ArrayList<>(List.of(systemdLine(now, "Starting " + host.installation.describeUnit() + "...")));
        if (!host.exitMessage.isEmpty()) {
            log.add(LogLine.ofEtcd(now, host.exitMessage));
        }
        log.add(systemdLine(now, host.installation.unit() + ": Main process exited, code=exited, status=1/FAILURE"));
        return log;
    }

    private static LogLine systemdLine(Instant at, String text) {
        return LogLine.parse(at, LogLine.Source.SYSTEMD, text);
    }
}
