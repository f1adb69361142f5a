package dev.quorate.core.snapshot;

import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState.Fault;
import dev.quorate.core.port.OffSiteStorage;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;

/// What a cluster's rooms are told about its snapshots. `why` is always a clause.
record SnapshotNoticeText(SnapshotIndex known, SnapshotPorts ports, SnapshotSchedule schedule) {

    String describeFault(Fault fault, String why) {
        return switch (fault) {
            case LATE -> snapshotMissed(why);
            case COPY -> copyFailed(why);
            case RESTORE_TEST -> restoreTestFailed(why);
            case FOLDER -> folderFailed(why);
        };
    }

    String membersDiffer(SnapshotSourceChooser.Candidate source) {
        return lines(
                "The members of " + ports.cluster() + " differ: the data on "
                        + String.join(" and ", source.differing()) + " does not match the data on "
                        + source.member().endpoint().brief() + ".",
                source.agreement().isMajority()
                        ? "My new snapshot has the data of the majority."
                        : "No majority agrees, so my new snapshot may have the wrong data.",
                suggestQuestion("diagnose"));
    }

    String membersAgree() {
        return "All members of " + ports.cluster() + " have the same data again.";
    }

    String damagedCopy(Snapshot copy, boolean isOnDisk, int more) {
        return lines(
                "The copy of " + quoteName(copy) + " in "
                        + ports.storage().name() + " is damaged: "
                        + copy.proof().orElseThrow().detail() + ".",
                (isOnDisk ? "I will copy it again from my disk." : "I have no other copy of that snapshot.")
                        + (more == 0 ? "" : " Other damaged copies: " + more + "."),
                suggestQuestion("snapshots"));
    }

    String lostCopies(int count) {
        return lines(
                Amounts.count(count, "copy", "copies") + " of snapshots of " + ports.cluster()
                        + " went missing from "
                        + ports.storage().name() + ".",
                "I will copy the snapshots that are on my disk again. Check what deletes files there.",
                suggestQuestion("snapshots"));
    }

    private String snapshotMissed(String why) {
        return lines(
                "A scheduled snapshot of " + ports.cluster() + " was missed: " + why + ".",
                describeNewest(),
                "I retry every " + Amounts.roughly(schedule.retryDelay()) + ", and will tell you when it works.",
                suggestQuestion("diagnose"));
    }

    String backOnSchedule(Snapshot snapshot) {
        return "Snapshots of " + ports.cluster() + " are on schedule again. I saved " + quoteName(snapshot) + ".";
    }

    String snapshotDamaged(String fileName, String why) {
        return lines(
                "The snapshot `" + fileName + "` of " + ports.cluster() + " is damaged: " + why + ".",
                describeNewest(),
                "Check the disk of " + ports.folder().path() + ", and the members' data.",
                suggestQuestion("diagnose"));
    }

    String snapshotIsGood(Snapshot snapshot, Proof result) {
        return "The newest snapshot of " + ports.cluster() + " is good: " + quoteName(snapshot) + " was "
                + result.kind().word() + ".";
    }

    private String restoreTestFailed(String why) {
        return lines(
                "The restore test of " + ports.cluster() + " did not finish: " + why + ".",
                "I could only read the whole snapshot file, and found no damage in it.",
                suggestQuestion("snapshots"));
    }

    String restoreTestWorks(Snapshot snapshot) {
        return "Restore tests of " + ports.cluster() + " work again. I restored " + quoteName(snapshot) + ".";
    }

    private String copyFailed(String why) {
        return lines(
                "I cannot copy snapshots of " + ports.cluster() + " to " + why + ".",
                "New snapshots are only on my own disk. I keep trying, and will tell you when it works.",
                "On my machine, run `quorate check`.");
    }

    String copyWorks(OffSiteStorage storage) {
        return "Snapshots of " + ports.cluster() + " reach " + storage.name() + " again.";
    }

    private String folderFailed(String why) {
        return lines(
                "I cannot test or delete snapshots of " + ports.cluster() + ": " + why + ".",
                "Check the disk and the owner of " + ports.folder().path() + ".");
    }

    String folderWorks() {
        return "I can test and delete snapshots of " + ports.cluster() + " again.";
    }

    /// Fewer keys may be ordinary work, such as a queue that has drained, so that is not called a loss.
    String snapshotHeld(Snapshot snapshot) {
        var known = snapshot.provenance();
        var isDeletion = known.keysLost().isPresent();
        return lines(
                ports.cluster() + (isDeletion ? " has far fewer keys than in" : " may have lost data since")
                        + " the snapshot of " + Utc.day(snapshot.at()) + ": "
                        + known.held().orElseThrow() + ".",
                "I never delete " + quoteName(snapshot) + ". "
                        + (isDeletion
                                ? "If the deletion was intended, ask " + BotCommand.ACCEPT_DATA_LOSS
                                        + ". I will then stop recommending the old snapshot."
                                : "If you restored or emptied the cluster on purpose, no action is needed."),
                suggestQuestion(isDeletion || known.history().precedesBreak() ? "snapshots" : "diagnose"));
    }

    private String describeNewest() {
        return known.catalogWithoutRecord()
                .latest()
                .map(one -> "The newest usable snapshot is "
                        + one.describeAge(known.clock().now()) + ".")
                .orElse("I have no usable snapshot of this cluster.");
    }

    private String suggestQuestion(String question) {
        return "Ask `" + question + " on " + ports.cluster() + "`.";
    }

    private static String quoteName(Snapshot snapshot) {
        return "`" + snapshot.fileName() + "`";
    }

    private static String lines(String... lines) {
        return String.join("\n", lines);
    }
}
