package dev.quorate.deploy.crash;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.run.RunEntry;
import dev.quorate.deploy.kept.KeptCluster;
import dev.quorate.store.SqliteAuditRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// The state that outlives a killed bot: the record, and the simulated cluster with this incident.
record StateFolder(Path path, Operation incident) {
    private static final Instant BEGINNING = Instant.parse("2026-11-22T02:11:40Z");
    private static final ClusterName NAME = new ClusterName("prod-eu");

    Path record() {
        return path.resolve("journal.db");
    }

    Path world() {
        return path.resolve("world.txt");
    }

    Path complaints() {
        return path.resolve("stderr.txt");
    }

    KeptCluster cluster(Clock clock) throws IOException {
        return KeptCluster.in(world(), NAME, incident.size(), clock);
    }

    /// The events of the newest run; none where nothing was ever written.
    List<RunEntry> entries() {
        if (!Files.exists(record())) {
            return List.of();
        }
        try (var journal = SqliteAuditRecord.openForReading(record())) {
            return entries(journal);
        }
    }

    static List<RunEntry> entries(AuditRecord auditRecord) {
        return auditRecord.runs().stream().findFirst().map(auditRecord::entries).orElse(List.of());
    }

    /// Returns the clock time of a bot that starts `away` after the last known event.
    Instant after(Duration away, List<RunEntry> entries) throws IOException {
        var happened = Files.exists(world())
                ? Files.readAllLines(world()).stream().map(line -> Instant.parse(line.substring(0, line.indexOf('\t'))))
                : Stream.<Instant>empty();
        return Stream.concat(happened, entries.stream().map(RunEntry::at))
                .max(Instant::compareTo)
                .map(last -> last.plus(away))
                .orElse(BEGINNING);
    }
}
