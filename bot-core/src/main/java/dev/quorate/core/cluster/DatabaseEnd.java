package dev.quorate.core.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// How far the database of a stopped member goes, read from its file. etcd flushes its database about ten times a
/// second, so the log may be ahead of it, never behind.
///
/// - `revision`: of its newest change; 1 if nothing was ever written
/// - `index`: of the last raft entry applied to it
/// - `newest`: the newest change that it still has; a different history has a different change at that revision
/// - `shared`: whether the cluster has that change, too
/// - `learners`: the members that had no vote when it was written
/// - `alarms`: those stored in it. They apply again at every start, also in a new cluster
/// - `growing`: its member runs, and committed more between two readings
/// - `lastWrite`: the last entry of its member's log that writes keys and is known to be committed
/// - `bytes`: the size that counts against the quota; 0 if unknown
/// - `clusterVersion`: the version that the members had agreed on when it was written
/// - `reproducible`: a new member would get exactly this data. Either the log begins at a snapshot, so that etcd sends
///   the database, or the log still has every entry that was applied. False if that is not known
public record DatabaseEnd(
        long revision,
        long index,
        Optional<StoredChange> newest,
        Shared shared,
        Set<MemberId> learners,
        List<Alarm> alarms,
        boolean growing,
        Optional<LogEntry> lastWrite,
        long bytes,
        Optional<Version> clusterVersion,
        boolean reproducible) {
    public DatabaseEnd {
        learners = Set.copyOf(learners);
        alarms = alarms.stream().sorted().toList();
    }

    public DatabaseEnd(
            long revision,
            long index,
            Optional<StoredChange> newest,
            Shared shared,
            Set<MemberId> learners,
            List<Alarm> alarms,
            boolean growing,
            Optional<LogEntry> lastWrite) {
        this(revision, index, newest, shared, learners, alarms, growing, lastWrite, 0, Optional.empty(), false);
    }

    public DatabaseEnd(
            long revision, long index, Optional<StoredChange> newest, Shared shared, Set<MemberId> learners) {
        this(revision, index, newest, shared, learners, List.of(), false, Optional.empty());
    }

    public DatabaseEnd(long revision, long index, Optional<StoredChange> newest, Shared shared) {
        this(revision, index, newest, shared, Set.of());
    }

    public DatabaseEnd(long revision, long index, Optional<StoredChange> newest) {
        this(revision, index, newest, Shared.UNKNOWN);
    }

    public DatabaseEnd(long revision, long index) {
        this(revision, index, Optional.empty());
    }

    public DatabaseEnd with(Shared found) {
        return new DatabaseEnd(
                revision,
                index,
                newest,
                found,
                learners,
                alarms,
                growing,
                lastWrite,
                bytes,
                clusterVersion,
                reproducible);
    }

    public DatabaseEnd with(Set<MemberId> found) {
        return new DatabaseEnd(
                revision,
                index,
                newest,
                shared,
                found,
                alarms,
                growing,
                lastWrite,
                bytes,
                clusterVersion,
                reproducible);
    }

    public DatabaseEnd alarmed(List<Alarm> found) {
        return new DatabaseEnd(
                revision,
                index,
                newest,
                shared,
                learners,
                found,
                growing,
                lastWrite,
                bytes,
                clusterVersion,
                reproducible);
    }

    public DatabaseEnd grown() {
        return new DatabaseEnd(
                revision,
                index,
                newest,
                shared,
                learners,
                alarms,
                true,
                lastWrite,
                bytes,
                clusterVersion,
                reproducible);
    }

    public DatabaseEnd logged(Optional<LogEntry> found) {
        return new DatabaseEnd(
                revision, index, newest, shared, learners, alarms, growing, found, bytes, clusterVersion, reproducible);
    }

    public DatabaseEnd withSize(long found) {
        return new DatabaseEnd(
                revision,
                index,
                newest,
                shared,
                learners,
                alarms,
                growing,
                lastWrite,
                found,
                clusterVersion,
                reproducible);
    }

    public DatabaseEnd withClusterVersion(Optional<Version> found) {
        return new DatabaseEnd(
                revision, index, newest, shared, learners, alarms, growing, lastWrite, bytes, found, reproducible);
    }

    public DatabaseEnd reproducible(boolean found) {
        return new DatabaseEnd(
                revision, index, newest, shared, learners, alarms, growing, lastWrite, bytes, clusterVersion, found);
    }
}
