package dev.quorate.core.notice;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.assessment.health.DataExtent;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes where a run has set data aside, and how recent that data is.
public final class SetAsideDataText {
    /// Begins a note of a stored event, so other words need an upgrade of the stored ones.
    public static final String EXTENT_PREFIX = "the old data ends at ";

    private SetAsideDataText() {}

    /// The note for the record, from an observation of the stopped member right before its data is renamed.
    public static Optional<String> describeDataExtent(ClusterState seen, Address host) {
        return seen.data(host).flatMap(DataExtent::of).map(extent -> EXTENT_PREFIX + extent.words());
    }

    private static boolean restoresData(Undo undo) {
        return undo instanceof Undo.By by
                && by.actions().stream()
                        .anyMatch(action -> action.as(Action.PutBack.class).isPresent());
    }

    /// Returns a sentence with a leading space for each copy of an undone lone start that has writes of its own.
    public static String describeStrandedWrites(ClusterState seen) {
        return formatNotes(new KeptCopies(seen).stranded().stream());
    }

    /// Like `describeStrandedWrites`, as the plan's card said it.
    static String describeStrandedWrites(Plan plan) {
        return formatNotes(plan.remarks().wordsOfKind(Remark.Kind.STRANDED_WRITES));
    }

    private static String formatNotes(Stream<String> clauses) {
        return clauses.map(clause -> " Note: " + clause + ".").collect(Collectors.joining());
    }

    /// Returns sentences for the final message, each with a leading space. Leaves out hosts that had no log, and data
    /// that was put back.
    public static String of(Plan plan, List<RunEntry> entries) {
        var extents = new HashMap<Integer, String>();
        var proven = new TreeSet<Integer>();
        for (var entry : entries) {
            if (entry.event() instanceof RunEvent.Acted(var mark, var notes)) {
                notes.stream()
                        .filter(note -> note.startsWith(EXTENT_PREFIX))
                        .forEach(note -> extents.put(mark.step(), note.substring(EXTENT_PREFIX.length())));
            } else if (entry.event() instanceof RunEvent.Verified verified) {
                var number = verified.mark().step();
                if (!verified.mark().isUndo() && !verified.already()) {
                    proven.add(number);
                } else if (verified.mark().isUndo()
                        && restoresData(plan.step(number).undo())) {
                    proven.remove(number);
                }
            }
        }
        var text = new StringBuilder();
        // What a pod has written to its new volume is not the old data.
        var abandoned = new HashSet<Address>();
        for (var number : proven) {
            plan.step(number).action().as(PodAction.AbandonVolume.class).ifPresent(abandon -> {
                abandoned.add(abandon.host());
                text.append(" The old data of %s stays on the volume %s, which I could not read."
                        .formatted(abandon.host(), abandon.volume()));
            });
            var extent = extents.containsKey(number)
                    ? "That backup contains the writes up to " + extents.get(number)
                    : "I could not read the last revision of that backup";
            plan.step(number)
                    .action()
                    .as(Action.SetAside.class)
                    .filter(aside -> !abandoned.contains(aside.host()))
                    .filter(aside ->
                            extents.containsKey(number) || plan.fingerprint().hasLogOn(aside.host()))
                    .ifPresent(aside -> text.append(" The old data of %s is kept as a backup in %s/member.%s. %s."
                            .formatted(aside.host(), aside.dataDirectory(), aside.suffix(), extent)));
        }
        return text.toString();
    }
}
