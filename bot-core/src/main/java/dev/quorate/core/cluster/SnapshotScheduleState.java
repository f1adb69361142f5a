package dev.quorate.core.cluster;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the running bot knows of a cluster's scheduled snapshots, beyond the files on its disk.
///
/// - `offSite`: empty until the off-site storage has answered
/// - `faults`: what is wrong now, each with its cause as a clause
/// - `notesWritten`: grows when the bot learns more of a file, so that readers know when to list the folder again
/// - `folder`: the absolute path of that folder
/// - `handedOver`: a file of another tool in it. It is looked for only while a restore may be needed
public record SnapshotScheduleState(
        Optional<OffSiteListing> offSite,
        Map<Fault, String> faults,
        long notesWritten,
        ChangeLogState changeLog,
        Optional<String> folder,
        Optional<String> handedOver) {
    public static final SnapshotScheduleState UNKNOWN = new SnapshotScheduleState(Optional.empty(), Map.of());

    public SnapshotScheduleState {
        faults = Map.copyOf(faults);
    }

    public SnapshotScheduleState(
            Optional<OffSiteListing> offSite, Map<Fault, String> faults, long notesWritten, ChangeLogState changeLog) {
        this(offSite, faults, notesWritten, changeLog, Optional.empty(), Optional.empty());
    }

    public SnapshotScheduleState(Optional<OffSiteListing> offSite, Map<Fault, String> faults, long notesWritten) {
        this(offSite, faults, notesWritten, ChangeLogState.OFF);
    }

    public SnapshotScheduleState(Optional<OffSiteListing> offSite, Map<Fault, String> faults) {
        this(offSite, faults, 0);
    }

    public SnapshotScheduleState with(ChangeLogState known) {
        return new SnapshotScheduleState(offSite, faults, notesWritten, known, folder, handedOver);
    }

    public SnapshotScheduleState withHandedOver(Optional<String> file) {
        return new SnapshotScheduleState(offSite, faults, notesWritten, changeLog, folder, file);
    }

    /// Names the folder of the cluster's snapshots in a sentence.
    public String describeFolder(ClusterName cluster) {
        return folder.map(path -> path + "/ on my machine")
                .orElse("snapshots/" + cluster + "/ in the folder that holds my database");
    }

    /// What the off-site storage held when it last answered. Each path is a bare file name.
    public record OffSiteListing(String place, Instant at, List<Snapshot> copies) {
        public OffSiteListing {
            copies = List.copyOf(copies);
        }
    }

    public enum Fault {
        /// A snapshot is overdue.
        LATE,
        /// Copies fail or are overdue. The clause begins with the off-site storage's name and a colon.
        COPY,
        /// The last restore test did not finish, or they are suspended.
        RESTORE_TEST,
        /// Snapshots on the bot's disk cannot be tested or deleted.
        FOLDER
    }
}
