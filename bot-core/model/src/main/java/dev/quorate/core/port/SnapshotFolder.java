package dev.quorate.core.port;

import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The folder of one cluster's snapshots on the bot's disk. The message of an IOException is a clause for people.
public interface SnapshotFolder {

    Path path();

    /// The latest date first.
    List<Snapshot> snapshots();

    Disk.Space space() throws IOException;

    /// Stores the snapshot's provenance beside it, atomically.
    void writeMetadata(Snapshot snapshot) throws IOException;

    void delete(Snapshot snapshot) throws IOException;

    /// Deletes what a crash left of the snapshots whose names begin like this.
    void deleteLeftovers(String prefix) throws IOException;

    /// Whether the file was written to after its last note.
    boolean hasChanged(Snapshot snapshot) throws IOException;

    /// The names of former snapshots that are not listed any more, because their size has changed.
    List<String> listResized() throws IOException;

    /// The last write in the snapshot, if it can be read.
    Optional<StoredChange> lastChange(Snapshot snapshot);

    /// Keeps these bytes as the snapshot that is described, if they have its size and checksum.
    void receive(Snapshot described, InputStream bytes, Cancellation cancel) throws IOException;

    /// Makes a snapshot of a file that another tool made. Returns false if the folder has no such file.
    boolean importFile(String fileName, Instant now) throws IOException;

    /// The name of the newest file that somebody has put here, and that is no snapshot of the bot's yet.
    default Optional<String> findHandedOver() throws IOException {
        return Optional.empty();
    }

    /// Empty if there is none, or if it cannot be read.
    Set<String> readStateFile(StateFile stateFile);

    void writeStateFile(StateFile stateFile, Set<String> lines) throws IOException;

    /// What is kept here, so that a restart does not repeat it.
    enum StateFile {
        /// What people have been told is wrong.
        TOLD(".told"),
        /// The snapshots whose restore test is under way, ran out of memory, or ended with the bot.
        UNFINISHED_TESTS(".unfinished-tests"),
        /// The results of the replay tests, and the largest deletions in the change log.
        CHANGE_LOG(".change-log");

        private final String fileName;

        StateFile(String fileName) {
            this.fileName = fileName;
        }

        public String fileName() {
            return fileName;
        }
    }
}
