package dev.quorate.core.cluster.snapshots;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A snapshot file that was verified when it was written: its trailing SHA-256 matches its content. `bytes` is the
/// file's size. `revision` is at least the store's revision when the stream began.
///
/// - `alarms`: those stored in it. A cluster that is restored from it starts with them raised
@Copyable
public record Snapshot(
        Instant at,
        String path,
        long bytes,
        String sha256,
        long revision,
        List<Alarm> alarms,
        Provenance provenance,
        SnapshotLogin login)
        implements SnapshotBuilder.With {

    /// Begins the name of a folder beside the snapshots, which has the changed copy of one that a restore sends.
    public static final String RESTORE_COPY_PREFIX = ".restore-";

    /// Clocks are corrected by a little all the time.
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

    public Snapshot {
        alarms = List.copyOf(alarms);
    }

    public static Snapshot of(Instant at, String path, long bytes, String sha256, long revision) {
        return new Snapshot(
                at, path, bytes, sha256, revision, List.of(), Provenance.OF_A_PLAN, new SnapshotLogin.Unknown());
    }

    public Snapshot copiedTo(String copyPath, String copySha256) {
        return withPath(copyPath).withSha256(copySha256);
    }

    /// Whether a plan that sends this file restores this snapshot, as it is or as a changed copy.
    public boolean isSourceOf(String sentPath) {
        return toOriginalPath(path).equals(toOriginalPath(sentPath));
    }

    public static String toOriginalPath(String sentPath) {
        return sentPath.replaceFirst("/" + Pattern.quote(RESTORE_COPY_PREFIX) + "[^/]+(?=/[^/]+$)", "");
    }

    public String fileName() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /// Returns `5 min`, `7 h` or `3 days`.
    public String age(Instant now) {
        return since(at, now);
    }

    public static String since(Instant then, Instant now) {
        var age = Duration.between(then, now);
        if (age.toHours() < 2) {
            return Math.max(0, age.toMinutes()) + " min";
        }
        return age.toDays() < 2 ? age.toHours() + " h" : age.toDays() + " days";
    }

    /// Empty until it has had a restore test.
    public Optional<Proof> proof() {
        return provenance.proof();
    }

    /// Empty until the keys were counted.
    public Optional<KeyCount> keyCount() {
        return proof().filter(proof -> proof.keys().isPresent())
                .map(proof ->
                        new KeyCount(revision, proof.keys().orElseThrow(), proof.unleasedKeys(), proof.permanentKeys()))
                .or(provenance::keys);
    }

    /// Whether its date is later than this, by more than clocks usually differ.
    public boolean isDatedAfter(Instant time) {
        return isInFuture(at, time);
    }

    public static boolean isInFuture(Instant date, Instant now) {
        return Duration.between(now, date).compareTo(MAX_CLOCK_SKEW) > 0;
    }

    /// Returns `5 min old`, or says that the date cannot be right.
    public String describeAge(Instant now) {
        return isDatedAfter(now) ? "dated in the future" : age(now) + " old";
    }

    public boolean isOfAnotherTool() {
        return provenance.maker() == Provenance.Maker.OTHER_TOOL;
    }

    public boolean hasCorruptAlarm() {
        return alarms.stream().anyMatch(alarm -> alarm.kind() == Alarm.Kind.CORRUPT);
    }

    public boolean is(Proof.Kind kind) {
        return proof().filter(proof -> proof.kind() == kind).isPresent();
    }

    public boolean isReplayed() {
        return provenance.maker() == Provenance.Maker.REPLAY;
    }

    /// Returns a sentence on the age of its users, if it has authentication enabled. The change log has only keys.
    public Optional<String> describeUsers() {
        if (login instanceof SnapshotLogin.NotNeeded || login instanceof SnapshotLogin.Unknown) {
            return Optional.empty();
        }
        var taken = isReplayed() ? provenance.history().baseAt() : Optional.of(at);
        return Optional.of("Users, passwords and roles go back to "
                + taken.map(time -> "the snapshot of " + Utc.day(time)).orElse("an earlier snapshot")
                + ". Repeat any later change to them after the restore.");
    }

    public boolean isScheduled() {
        return provenance.maker() == Provenance.Maker.SCHEDULE;
    }

    /// The off-site storage that has a copy of it.
    public Optional<String> copy() {
        return provenance.copy();
    }

    /// Its place in the order of taking, or 0 if it has none.
    public long sequenceNumber() {
        return provenance.sequence().map(Provenance.Sequence::number).orElse(0L);
    }
}
