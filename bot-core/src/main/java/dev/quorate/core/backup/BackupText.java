package dev.quorate.core.backup;

import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.layout.Times;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.SecondPlace;

/// What a cluster's rooms are told about its snapshots. `why` is always a clause.
record BackupText(Backups backups, Schedule schedule, Clock clock) {

    String missed(String why) {
        return lines(
                "A scheduled snapshot of " + backups.cluster() + " was missed: " + why + ".",
                newest(),
                "I try again every " + Times.words(schedule.retry()) + ", and say when it works.",
                ask("diagnose"));
    }

    String taken(Snapshot snapshot) {
        return "Snapshots of " + backups.cluster() + " are on schedule again. I saved " + name(snapshot) + ".";
    }

    String damaged(String fileName, String why) {
        return lines(
                "The snapshot `" + fileName + "` of " + backups.cluster() + " is damaged: " + why + ".",
                newest(),
                "Check the disk of " + backups.folder().path() + ", and the members' data.",
                ask("diagnose"));
    }

    String sound(Snapshot snapshot, Proof proof) {
        return "The newest snapshot of " + backups.cluster() + " is good: " + name(snapshot) + " was "
                + proof.kind().word() + ".";
    }

    String undrilled(Snapshot snapshot, String why) {
        return lines(
                "The restore drill of " + backups.cluster() + " did not finish: " + why + ".",
                "I only read " + name(snapshot) + " through, and found no damage. I drill the next snapshot again.",
                ask("snapshots"));
    }

    String drilled(Snapshot snapshot) {
        return "Restore drills of " + backups.cluster() + " work again. I restored " + name(snapshot) + ".";
    }

    String uncopied(SecondPlace place, String why) {
        return lines(
                "I cannot copy snapshots of " + backups.cluster() + " to " + place.name() + ": " + why + ".",
                "New ones are only on my own disk. I keep trying, and say when it works.",
                "On my machine, run `quorate check`.");
    }

    String copied(SecondPlace place) {
        return "Snapshots of " + backups.cluster() + " reach " + place.name() + " again.";
    }

    String unkept(String why) {
        return lines(
                "I cannot test or delete snapshots of " + backups.cluster() + ": " + why + ".",
                "Check the disk and the owner of " + backups.folder().path() + ".");
    }

    String brokeOff() {
        return lines(
                "My work on the snapshots of " + backups.cluster() + " broke off with an error. I keep trying.",
                "On my machine, read `journalctl -u quorate`.");
    }

    String kept() {
        return "I can test and delete snapshots of " + backups.cluster() + " again.";
    }

    String held(Snapshot snapshot) {
        return lines(
                backups.cluster() + " may have lost data since the snapshot of " + Utc.day(snapshot.at()) + ": "
                        + snapshot.provenance().held().orElseThrow() + ".",
                "I never delete " + name(snapshot)
                        + ". If you restored or emptied the cluster on purpose, all is well.",
                ask("diagnose"));
    }

    private String newest() {
        return backups.folder().snapshots().stream()
                .filter(one -> !one.is(Proof.Kind.DAMAGED))
                .findFirst()
                .map(one -> "The newest usable snapshot is " + one.age(clock.now()) + " old.")
                .orElse("I have no usable snapshot of it.");
    }

    private String ask(String question) {
        return "Ask `" + question + " on " + backups.cluster() + "`.";
    }

    private static String name(Snapshot snapshot) {
        return "`" + snapshot.fileName() + "`";
    }

    private static String lines(String... lines) {
        return String.join("\n", lines);
    }
}
