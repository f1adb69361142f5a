package dev.quorate.core.recording;

import dev.quorate.core.assessment.backups.KeyLoss;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.keys.KeyHistory;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.NoticedDeletion;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Outbox;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Remembers each mass deletion that the bot has reported, so that no compaction, restart or age ends the report.
/// Other keys may take the place of the deleted ones, so it takes a sample of their names to see that they are back.
record DeletionTracker(Outbox store) {
    private static final Logger LOG = LoggerFactory.getLogger(DeletionTracker.class);
    private static final int MAX_NOTES = 8;
    private static final Duration READ_DEADLINE = Duration.ofSeconds(1);
    private static final String COUNT = " (\\d{1,18}) (\\d{1,18})";
    private static final Pattern LINE = Pattern.compile("(?m)^(\\d{1,15}) (\\p{XDigit}{1,16})" + COUNT + COUNT
            + " unleased=(\\d{1,18}) keys=([\\p{XDigit},]*)(?: back" + COUNT + ")?$");

    Lineage addNotes(Lineage lineage, ClusterName cluster) {
        var text = store.metadata(HistoryMarks.OWNER, keyOf(cluster)).orElse("");
        return lineage.withNoticed(
                LINE.matcher(text).results().map(DeletionTracker::parse).toList());
    }

    /// Notes which keys are back, and which deletions are new. The counts are of other data while a break is
    /// open, and while a restore can still be undone.
    ClusterState update(ClusterState seen, EtcdReader etcd) {
        var now = KeyLoss.history(seen).map(KeyHistory::now).orElse(null);
        if (now == null
                || !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)
                || seen.lineage().continuity().openBreak().isPresent()
                || !seen.lineage().current().orElse(health.id()).equals(health.id())) {
            return seen;
        }
        var stored = seen.lineage().snapshots().noticed();
        var notes = new ArrayList<>(stored);
        notes.replaceAll(note -> note.returned().isEmpty() && isBack(note.fall(), now, seen, health, etcd)
                ? new NoticedDeletion(seen.at(), health.id(), note.fall(), Optional.of(countReturned(now, note.fall())))
                : note);
        var checked = seen.withLineage(seen.lineage().withNoticed(notes));
        var open = KeyLoss.listNoticed(health.id(), checked);
        notes.removeIf(note -> note.returned().isEmpty() && !open.contains(note));
        for (var loss : KeyLoss.listIn(checked).reversed()) {
            var fall = new KeyFall(
                    loss.before(), loss.fall().after(), true, loss.fall().sample());
            var same = open.stream().filter(note -> note.fall().overlaps(fall)).toList();
            var isWider = same.stream()
                    .allMatch(note ->
                            note.fall().after().revision() < fall.after().revision());
            var isBetter = !fall.sample().isEmpty()
                    && same.stream().allMatch(note -> note.fall().sample().isEmpty());
            if (loss.isNews() && (isWider || isBetter)) {
                notes.removeIf(note -> isBetter && same.contains(note));
                notes.add(new NoticedDeletion(seen.at(), health.id(), fall, Optional.empty()));
            }
        }
        var kept = notes.subList(Math.max(0, notes.size() - MAX_NOTES), notes.size());
        if (!kept.equals(stored)) {
            save(seen.name(), kept);
        }
        return seen.withLineage(seen.lineage().withNoticed(kept));
    }

    /// Keys with a lease are not restored, so they need not return. Where the sample is known, nine tenths of it and of
    /// the number of keys must be back. The count may be older than the deletion.
    private static boolean isBack(
            KeyFall fall, KeyCount now, ClusterState seen, ClusterHealth.Clear health, EtcdReader etcd) {
        if (now.revision() < Math.min(fall.after().revision(), health.revision())) {
            return false;
        }
        if (fall.sample().isEmpty()) {
            // If only keys with a lease were deleted, it is their clients that have to return.
            var unleased = countUnleased(fall.before());
            return 2 * now.keys()
                    >= (unleased > fall.after().keys()
                            ? unleased
                            : fall.before().keys());
        }
        if (10 * now.keys() < 9 * (countUnleased(fall.before()) - fall.after().keys())) {
            return false;
        }
        var read = health.findHealthyVoter(seen)
                .flatMap(url -> etcd.readKeys(url, READ_DEADLINE, keys -> keys.read(fall.sample(), KeySpace.NOW)));
        return read.orElse(null) instanceof KeySpace.Lookup.Found(var found)
                && 10 * found.size() >= 9 * fall.sample().size();
    }

    private static long countUnleased(KeyCount count) {
        return count.unleased().orElse(count.keys());
    }

    /// Only of the keys that have returned is it known that they have no lease.
    private static KeyCount countReturned(KeyCount now, KeyFall fall) {
        var permanent = OptionalLong.of(
                Math.clamp(countUnleased(fall.before()) - fall.after().keys(), 0, now.keys()));
        return new KeyCount(now.revision(), now.keys(), permanent, permanent);
    }

    private void save(ClusterName cluster, List<NoticedDeletion> notes) {
        var text = notes.stream().map(DeletionTracker::format).collect(Collectors.joining("\n"));
        try {
            store.markDelivered(HistoryMarks.OWNER, List.of(), Map.of(keyOf(cluster), text));
        } catch (AuditRecord.StoreException e) {
            LOG.warn("the deletions in {} are not stored yet: {}", cluster, e.getMessage());
        }
    }

    private static String keyOf(ClusterName cluster) {
        return "deletions/" + cluster;
    }

    private static String format(NoticedDeletion note) {
        var fall = note.fall();
        return note.at().toEpochMilli() + " " + note.cluster() + format(fall.before()) + format(fall.after())
                + " unleased=" + countUnleased(fall.before()) + " keys=" + String.join(",", fall.sample())
                + note.returned().map(count -> " back" + format(count)).orElse("");
    }

    private static String format(KeyCount count) {
        return " " + count.revision() + " " + count.keys();
    }

    private static NoticedDeletion parse(MatchResult line) {
        var sample = line.group(8).isEmpty()
                ? List.<String>of()
                : List.of(line.group(8).split(",", -1));
        var had = parseCount(line, 3);
        var unleased = OptionalLong.of(Long.parseLong(line.group(7)));
        var before = new KeyCount(had.revision(), had.keys(), unleased, OptionalLong.empty());
        var fall = new KeyFall(before, parseCount(line, 5), true, sample);
        return new NoticedDeletion(
                Instant.ofEpochMilli(Long.parseLong(line.group(1))),
                ClusterId.parse(line.group(2)).orElseThrow(),
                fall,
                Optional.ofNullable(line.group(9)).map(_ -> countReturned(parseCount(line, 9), fall)));
    }

    private static KeyCount parseCount(MatchResult line, int group) {
        return KeyCount.of(Long.parseLong(line.group(group)), Long.parseLong(line.group(group + 1)));
    }
}
