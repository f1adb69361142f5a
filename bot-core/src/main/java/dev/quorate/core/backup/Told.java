package dev.quorate.core.backup;

import dev.quorate.core.cluster.ScheduleState;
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
/// also a finding is left to the watch, if the cluster has one.
final class Told {
    private static final Logger LOG = LoggerFactory.getLogger(Told.class);
    private static final String DIFFER = "DIFFER";
    private static final String SUSPENDED = "SUSPENDED";

    private final KnownSnapshots known;
    private final BackupText text;
    private final boolean isWatched;
    private final Consumer<String> rooms;
    private final Set<String> told;

    Told(KnownSnapshots known, Schedule schedule, boolean isWatched, Consumer<String> rooms) {
        this.known = known;
        this.isWatched = isWatched;
        this.rooms = rooms;
        text = new BackupText(known, known.ports(), schedule);
        told = new TreeSet<>(known.ports().folder().recall(SnapshotFolder.Memo.TOLD));
        // A restart ends no fault.
        for (var fault : ScheduleState.Fault.values()) {
            var start = fault == ScheduleState.Fault.COPY
                    ? known.ports().offSiteStorage().map(place -> place.name() + ": ")
                    : Optional.of("");
            known.setFault(
                    fault,
                    start.filter(_ -> told.contains(key(fault)))
                            .map(words -> words + "it failed before my restart, and has not worked since"));
        }
    }

    BackupText text() {
        return text;
    }

    synchronized void fault(ScheduleState.Fault fault, String why) {
        known.setFault(fault, Optional.of(why));
        if (!told.contains(key(fault))) {
            sayUnlessWatched(text.fault(fault, why));
            told.add(key(fault));
            keep();
        }
    }

    /// This is news even to those who know that restore tests fail, since they now have to switch them on again.
    synchronized void suspended(String why) {
        if (told.add(SUSPENDED)) {
            told.remove(key(ScheduleState.Fault.RESTORE_TEST));
        }
        fault(ScheduleState.Fault.RESTORE_TEST, why);
    }

    synchronized void recovered(ScheduleState.Fault fault, String words) {
        known.setFault(fault, Optional.empty());
        if (fault == ScheduleState.Fault.RESTORE_TEST) {
            told.remove(SUSPENDED);
        }
        if (told.contains(key(fault))) {
            sayUnlessWatched(words);
            told.remove(key(fault));
            keep();
        }
    }

    private void sayUnlessWatched(String words) {
        if (isWatched) {
            LOG.warn("{}", words.replace('\n', ' '));
        } else {
            say(words);
        }
    }

    private static String key(ScheduleState.Fault fault) {
        return switch (fault) {
            case LATE -> "MISSED";
            case COPY -> "COPY";
            case RESTORE_TEST -> "DRILL";
            case FOLDER -> "FOLDER";
        };
    }

    void compared(MajorityCheck.Candidate source) {
        if (source.agreement().agreeing() == source.agreement().voters()) {
            clear(DIFFER, text.agreeing());
        } else if (!source.differing().isEmpty() && !isWatched) {
            raise(DIFFER, text.differing(source));
        }
    }

    synchronized boolean hasTold(String key) {
        return told.contains(key);
    }

    void raise(String key, String words) {
        raiseAll(List.of(key), words);
    }

    synchronized void raiseAll(List<String> keys, String words) {
        if (!told.containsAll(keys)) {
            say(words);
            told.addAll(keys);
            keep();
        }
    }

    synchronized void clear(String key, String words) {
        if (told.contains(key)) {
            say(words);
            told.remove(key);
            keep();
        }
    }

    void say(String words) {
        LOG.warn("{}", words.replace('\n', ' '));
        rooms.accept(words);
    }

    private void keep() {
        var folder = known.ports().folder();
        try {
            folder.remember(SnapshotFolder.Memo.TOLD, told);
        } catch (IOException e) {
            LOG.warn("a restart will repeat what I said of {}", folder.path(), e);
        }
    }
}
