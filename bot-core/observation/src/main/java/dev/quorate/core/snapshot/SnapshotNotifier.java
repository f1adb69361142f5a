package dev.quorate.core.snapshot;

import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState.Fault;
import dev.quorate.core.detect.bot.SnapshotFaultDetector;
import dev.quorate.core.finding.Code;
import dev.quorate.core.port.SnapshotFolder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells a cluster's rooms once that something is wrong with its snapshots, and once that it is resolved. What is
/// also a finding is left to the watch, if the cluster has one, unless it is only housekeeping.
final class SnapshotNotifier {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotNotifier.class);
    private static final String DIFFER_NOTICE = "DIFFER";
    private static final String SUSPENDED_NOTICE = "SUSPENDED";

    private final SnapshotIndex index;
    private final SnapshotNoticeText text;
    private final boolean isWatched;
    private final Consumer<String> rooms;
    private final Set<String> toldKeys;

    SnapshotNotifier(SnapshotIndex index, SnapshotSchedule schedule, boolean isWatched, Consumer<String> rooms) {
        this.index = index;
        this.isWatched = isWatched;
        this.rooms = rooms;
        text = new SnapshotNoticeText(index, index.ports(), schedule);
        toldKeys = new TreeSet<>(index.ports().folder().readStateFile(SnapshotFolder.StateFile.TOLD));
        // A restart ends no fault.
        for (var fault : Fault.values()) {
            var start = fault == Fault.COPY
                    ? index.ports().offSiteStorage().map(storage -> storage.name() + ": ")
                    : Optional.of("");
            var unresolved = start.filter(_ -> toldKeys.contains(faultKey(fault)));
            index.setFault(
                    fault, unresolved.map(words -> words + "it failed before my restart, and has not worked since"));
        }
    }

    SnapshotNoticeText text() {
        return text;
    }

    synchronized void reportFault(Fault fault, String why) {
        index.setFault(fault, Optional.of(why));
        if (!toldKeys.contains(faultKey(fault))) {
            tellUnlessWatched(fault, text.describeFault(fault, why));
            toldKeys.add(faultKey(fault));
            saveToldKeys();
        }
    }

    /// This is news even to those who know that restore tests fail, since they now have to switch them on again.
    synchronized void reportSuspended(String why) {
        if (toldKeys.add(SUSPENDED_NOTICE)) {
            toldKeys.remove(faultKey(Fault.RESTORE_TEST));
        }
        reportFault(Fault.RESTORE_TEST, why);
    }

    synchronized void reportRecovery(Fault fault, String words) {
        index.setFault(fault, Optional.empty());
        if (fault == Fault.RESTORE_TEST) {
            toldKeys.remove(SUSPENDED_NOTICE);
        }
        if (toldKeys.contains(faultKey(fault))) {
            tellUnlessWatched(fault, words);
            toldKeys.remove(faultKey(fault));
            saveToldKeys();
        }
    }

    boolean isWatched() {
        return isWatched;
    }

    boolean isLeftToWatch(Code code) {
        return isWatched && !code.isHousekeeping();
    }

    private void tellUnlessWatched(Fault fault, String words) {
        if (isLeftToWatch(SnapshotFaultDetector.codeOf(fault))) {
            LOG.warn("{}", words.replace('\n', ' '));
        } else {
            tellRooms(words);
        }
    }

    private static String faultKey(Fault fault) {
        return switch (fault) {
            case LATE -> "MISSED";
            case COPY -> "COPY";
            case RESTORE_TEST -> "DRILL";
            case FOLDER -> "FOLDER";
        };
    }

    /// The watch reports a stored break, and what people have settled or confirmed is no loss any more.
    void reportHold(Snapshot held) {
        var isReported = isWatched && index.lineage().continuity().openBreak().isPresent();
        var catalog = index.catalog();
        if (!isReported && !catalog.isSettled(held) && !catalog.isExcused(held)) {
            tellOnce("held " + held.fileName(), text.snapshotHeld(held));
        }
    }

    void reportAgreement(SnapshotSourceChooser.Candidate source) {
        if (source.agreement().agreeing() == source.agreement().voters()) {
            tellResolved(DIFFER_NOTICE, text.membersAgree());
        } else if (!source.differing().isEmpty() && !isWatched) {
            tellOnce(DIFFER_NOTICE, text.membersDiffer(source));
        }
    }

    synchronized boolean hasTold(String key) {
        return toldKeys.contains(key);
    }

    void tellOnce(String key, String words) {
        tellOnceForAll(List.of(key), words);
    }

    synchronized void tellOnceForAll(List<String> keys, String words) {
        if (!toldKeys.containsAll(keys)) {
            tellRooms(words);
            toldKeys.addAll(keys);
            saveToldKeys();
        }
    }

    synchronized void tellResolved(String key, String words) {
        if (toldKeys.contains(key)) {
            tellRooms(words);
            toldKeys.remove(key);
            saveToldKeys();
        }
    }

    void tellRooms(String words) {
        LOG.warn("{}", words.replace('\n', ' '));
        rooms.accept(words);
    }

    private void saveToldKeys() {
        var folder = index.ports().folder();
        try {
            folder.writeStateFile(SnapshotFolder.StateFile.TOLD, toldKeys);
        } catch (IOException e) {
            LOG.warn("a restart will repeat what I said of {}", folder.path(), e);
        }
    }
}
