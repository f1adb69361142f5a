package dev.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// After a power cut or damage, a record has everything that was acknowledged and synced, or it is refused, or its
/// hashes or an external checkpoint reveal the fault. It never comes back altered.
@Tag("slow")
final class StorageFaultsTest {
    private static final long SEED = 20_261_123;
    private static final int SOME = 15;
    private static final int MANY = 2_000;

    @TempDir
    Path directory;

    private WrittenStore live;
    private WrittenStore closed;

    @BeforeEach
    void write() throws IOException, SQLException {
        live = WrittenStore.in(directory);
        closed = live.closed(directory);
    }

    @Test
    void no_fault_of_some_hundreds_goes_undetected() throws IOException {
        detectsAll(SOME);
    }

    /// Tries 24,000 faults; takes minutes.
    @Test
    @Tag("long")
    @Tag("store")
    void no_fault_of_very_many_goes_undetected() throws IOException {
        var table = new StringBuilder("| fault | whole | beginning | refused | misfit | cut | undetected |\n|---");
        table.append("|---".repeat(StoreAudit.End.values().length)).append("|\n");
        detectsAll(MANY).forEach((kind, ends) -> {
            table.append("| ").append(kind);
            for (var end : StoreAudit.End.values()) {
                table.append(" | ").append(ends.getOrDefault(end, 0));
            }
            table.append(" |\n");
        });
        Files.writeString(Path.of("target", "storage-faults.md"), table);
    }

    private Map<String, Map<StoreAudit.End, Integer>> detectsAll(int each) throws IOException {
        var audit = new StoreAudit(live, directory.resolve("faulty.db"));
        var ends = new TreeMap<String, Map<StoreAudit.End, Integer>>();
        for (var kind = 0; kind < StorageFault.KINDS.size(); kind++) {
            for (var round = 0; round < each; round++) {
                var fault = StorageFault.of(kind, new Random(SEED + 1_000_003L * round + kind), live, closed);
                var end = audit.of(fault);
                assertThat(end).as("%s, round %d", fault.kind(), round).isNotEqualTo(StoreAudit.End.UNDETECTED);
                ends.computeIfAbsent(fault.kind(), _ -> new EnumMap<>(StoreAudit.End.class))
                        .merge(end, 1, Integer::sum);
            }
        }
        assertThat(ends).hasSize(StorageFault.KINDS.size());
        assertThat(total(ends, StoreAudit.End.values())).isEqualTo(each * StorageFault.KINDS.size());
        for (var end : List.of(
                StoreAudit.End.WHOLE,
                StoreAudit.End.BEGINNING,
                StoreAudit.End.REFUSED,
                StoreAudit.End.MISFIT,
                StoreAudit.End.CUT)) {
            assertThat(total(ends, end)).as("%s", end).isPositive();
        }
        return ends;
    }

    private static int total(Map<String, Map<StoreAudit.End, Integer>> ends, StoreAudit.End... wanted) {
        return ends.values().stream()
                .mapToInt(kind -> List.of(wanted).stream()
                        .mapToInt(end -> kind.getOrDefault(end, 0))
                        .sum())
                .sum();
    }
}
