package dev.quorate.deploy.check;

import dev.quorate.core.port.Disk;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.deploy.config.Store;
import dev.quorate.deploy.store.OpenStore;
import dev.quorate.journal.SqlJournal;
import dev.quorate.journal.SqliteJournal;
import dev.quorate.journal.StateDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Checks whether the audit record can be stored. Reads the store as `record` does, so it is safe while a bot writes.
final class StoreFindings {
    private static final long LITTLE_SPACE = 2L << 30;

    private StoreFindings() {}

    static List<CheckLine> of(Store store) {
        return switch (store) {
            case Store.Sqlite(var file) -> sqlite(file, existing(store.folder()));
            case Store.Postgresql postgresql -> postgresql(postgresql);
        };
    }

    /// The disk for snapshots, also before the bot has made its folder.
    static Disk disk(Store store) {
        return new StateDisk(existing(store.folder()));
    }

    private static List<CheckLine> postgresql(Store.Postgresql store) {
        var findings = new ArrayList<CheckLine>();
        try (var journal = OpenStore.forReading(store)) {
            findings.add(onRecord("store " + store.address(), journal));
        } catch (StoreException e) {
            findings.add(CheckLine.fail(
                    "store: " + e.getMessage(),
                    "check the database server; if the database is new, the first start of the bot creates its"
                            + " tables"));
        }
        if (store.key().isEmpty()) {
            findings.add(CheckLine.warn(
                    "store: anybody who can write to the database can ask and approve as any person",
                    "set store-key-file, with the same key for all bots; create a key with `openssl rand -hex 32`"));
        }
        findings.add(space(existing(store.folder())));
        return findings;
    }

    private static CheckLine onRecord(String name, SqlJournal journal) {
        var open = journal.openRuns().size();
        return CheckLine.ok(name + ": opens, " + journal.runs().size() + " runs on record, " + open + " open");
    }

    private static List<CheckLine> sqlite(Path file, Path folder) {
        return List.of(Files.exists(file) ? opened(file, folder) : missing(file, folder), space(folder));
    }

    private static CheckLine missing(Path file, Path folder) {
        return Files.isDirectory(folder) && Files.isWritable(folder)
                ? CheckLine.ok("store " + file + ": will be created at the first start")
                : notWritable(file, folder);
    }

    private static CheckLine opened(Path file, Path folder) {
        if (!Files.isWritable(file) || !Files.isWritable(folder)) {
            return notWritable(file, folder);
        }
        try (var journal = SqliteJournal.openForReading(file)) {
            return onRecord("store " + file, journal);
        } catch (StoreException e) {
            return CheckLine.fail(
                    "store " + file + ": " + e.getMessage(),
                    "keep a copy of the file, then repair it or restore a backup");
        }
    }

    private static CheckLine notWritable(Path file, Path folder) {
        return CheckLine.fail(
                "store " + file + ": " + System.getProperty("user.name") + " cannot write in " + folder,
                "give the directory to that user with chown");
    }

    private static CheckLine space(Path folder) {
        try {
            return space(new StateDisk(folder).space());
        } catch (StoreException e) {
            return CheckLine.fail("store: " + e.getMessage(), "check the store's disk; until then no run can start");
        }
    }

    static CheckLine space(Disk.Space space) {
        var what = "store: " + space.describeFree();
        if (space.isLow()) {
            return CheckLine.fail(
                    what, "free some space; no run starts unless " + space.describeNeeded() + " are free");
        }
        return space.freeBytes() < LITTLE_SPACE
                ? CheckLine.warn(what, "free some space; the clusters' snapshots are saved there")
                : CheckLine.ok(what);
    }

    static Path existing(Path folder) {
        var found = folder;
        while (!Files.exists(found) && found.getParent() != null) {
            found = found.getParent();
        }
        return found;
    }
}
