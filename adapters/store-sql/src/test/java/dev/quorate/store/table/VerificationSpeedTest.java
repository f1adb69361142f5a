package dev.quorate.store.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import dev.quorate.store.SqliteAuditRecord;
import dev.quorate.store.file.SigningKeyFile;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Measures `quorate record verify` and the first start of a bot: opening a large record and checking its hashes.
@Tag("long")
@Tag("benchmarks")
final class VerificationSpeedTest {
    private static final int RUNS = 1_000;
    private static final int EVENTS = Integer.getInteger("verification.events", 1_000_000);
    private static final String TEXT = "where it stood ".repeat(34);

    @TempDir
    Path directory;

    @Test
    void a_million_events_are_held_against_their_hashes() throws Exception {
        var file = directory.resolve("journal.db");
        SqliteAuditRecord.open(file).close();
        var signatures = RowSigner.withKey(SigningKeyFile.readIfReadable(file).orElseThrow());
        Jdbi.create("jdbc:sqlite:" + file).useTransaction(transaction -> write(transaction, signatures));
        var machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        var before = machine.getProcessCpuTime();
        var began = System.nanoTime();
        try (var journal = SqliteAuditRecord.openForReading(file)) {
            assertThat(journal.verify(Optional.empty()))
                    .isInstanceOfSatisfying(
                            RecordVerification.Intact.class,
                            intact -> assertThat(intact.last().position()).isEqualTo(EVENTS));
        }
        Files.writeString(
                Path.of("target", "verification-speed.md"),
                String.format(
                        Locale.ROOT,
                        "| events | size, MB | processor, s | on the wall, s |%n|---|---|---|---|%n| %,d | %,d | %.1f"
                                + " | %.1f |%n",
                        EVENTS,
                        Files.size(file) / 1_000_000,
                        (machine.getProcessCpuTime() - before) / 1e9,
                        (System.nanoTime() - began) / 1e9));
    }

    /// Writes in one transaction and skips reading each event back before the write, which would take an hour.
    private static void write(Handle transaction, RowSigner signatures) {
        var runs = transaction.prepareBatch("insert into run values (?, ?, 'prod-eu', 'console:ops', '1', 'digest')");
        for (var run = 0; run < RUNS; run++) {
            runs.add(run(run), run + 1);
        }
        runs.execute();
        var events = transaction.prepareBatch("insert into run_event values (?, ?, ?, 'recovered', ?)");
        var seals = transaction.prepareBatch("insert into seal values (?, ?, ?, ?, 0, ?)");
        var head = "";
        for (var position = 1L; position <= EVENTS; position++) {
            var run = run((position - 1) * RUNS / EVENTS);
            var sequence = 1 + (position - 1) % (EVENTS / RUNS);
            var at = Instant.EPOCH.plusMillis(position).toString();
            var body = "{\"kind\":\"recovered\",\"was\":\"" + TEXT + position + "\"}";
            head = SealedEvent.computeChainHash(position, head, run, sequence, at, "recovered", body);
            events.add(run, sequence, at, body);
            seals.add(position, run, sequence, head, EventSeal.Origin.WRITTEN.sign(signatures, position, head, 0));
            if (position % 10_000 == 0) {
                events.execute();
                seals.execute();
            }
        }
    }

    private static String run(long number) {
        return String.format(Locale.ROOT, "20261122-021140-%08x", number);
    }
}
