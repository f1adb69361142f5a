package dev.quorate.deploy.check;

import dev.quorate.core.port.Disk;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.text.Amounts;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.deploy.store.OpenStore;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.SqliteAuditRecord;
import dev.quorate.store.file.StoreDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Checks whether the audit record can be stored. Reads the store as `record` does, so it is safe while a bot writes.
final class StoreCheck {
    private static final long LOW_SPACE_BYTES = 2L << 30;

    private StoreCheck() {}

    static List<CheckLine> run(StoreSettings store) {
        return switch (store) {
            case StoreSettings.Sqlite(var file) -> checkSqlite(file, nearestExistingPath(store.folder()));
            case StoreSettings.Postgresql postgresql -> checkPostgresql(postgresql);
        };
    }

    /// The disk for snapshots, also before the bot has made its folder.
    static Disk snapshotDisk(StoreSettings store) {
        return new StoreDisk(nearestExistingPath(store.folder()));
    }

    private static List<CheckLine> checkPostgresql(StoreSettings.Postgresql store) {
        var lines = new ArrayList<CheckLine>();
        try (var audit = OpenStore.openReadOnly(store)) {
            lines.add(describeRuns("store " + store.address(), audit));
        } catch (StoreException e) {
            lines.add(CheckLine.fail(
                    "store: " + e.getMessage(),
                    "check the database server; if the database is new, the first start of the bot creates its"
                            + " tables"));
        }
        lines.add(checkSpace(nearestExistingPath(store.folder())));
        return lines;
    }

    private static CheckLine describeRuns(String name, SqlAuditRecord audit) {
        var open = audit.openRuns().size();
        return CheckLine.ok(name + ": can be opened, "
                + Amounts.count(audit.runs().size(), "run") + " on record, " + open + " open");
    }

    private static List<CheckLine> checkSqlite(Path file, Path folder) {
        return List.of(
                Files.exists(file) ? checkExistingFile(file, folder) : checkNewFile(file, folder), checkSpace(folder));
    }

    private static CheckLine checkNewFile(Path file, Path folder) {
        return Files.isDirectory(folder) && Files.isWritable(folder)
                ? CheckLine.ok("store " + file + ": will be created at the first start")
                : failNotWritable(file, folder);
    }

    private static CheckLine checkExistingFile(Path file, Path folder) {
        if (!Files.isWritable(file) || !Files.isWritable(folder)) {
            return failNotWritable(file, folder);
        }
        try (var audit = SqliteAuditRecord.openForReading(file)) {
            return describeRuns("store " + file, audit);
        } catch (StoreException e) {
            return CheckLine.fail(
                    "store " + file + ": " + e.getMessage(),
                    "keep a copy of the file, then repair it or restore a backup");
        }
    }

    private static CheckLine failNotWritable(Path file, Path folder) {
        return CheckLine.fail(
                "store " + file + ": " + System.getProperty("user.name") + " cannot write in " + folder,
                "give the directory to that user with chown");
    }

    private static CheckLine checkSpace(Path folder) {
        try {
            return checkSpace(new StoreDisk(folder).space());
        } catch (StoreException e) {
            return CheckLine.fail("store: " + e.getMessage(), "check the store's disk; until then no run can start");
        }
    }

    static CheckLine checkSpace(Disk.Space space) {
        var what = "store: " + space.describeFree();
        if (space.isLow()) {
            return CheckLine.fail(
                    what, "free some space; no run starts unless " + space.describeNeeded() + " are free");
        }
        return space.freeBytes() < LOW_SPACE_BYTES
                ? CheckLine.warn(
                        what,
                        "snapshots are saved there, and one can be as large as etcd's quota (2 GiB by default); free"
                                + " some space if yours would not fit")
                : CheckLine.ok(what);
    }

    static Path nearestExistingPath(Path folder) {
        var found = folder;
        while (!Files.exists(found) && found.getParent() != null) {
            found = found.getParent();
        }
        return found;
    }
}
