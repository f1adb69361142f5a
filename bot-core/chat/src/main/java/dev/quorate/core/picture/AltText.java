package dev.quorate.core.picture;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The picture as text for screen readers: one sentence per column, naming members that are not healthy voters.
final class AltText {
    /// Slack keeps up to 1,000 characters, Discord 1,024.
    private static final int MAX_CHARS = 1_000;

    private AltText() {}

    static String of(RunTimeline timeline) {
        var words = new StringBuilder("Quorum of " + timeline.plan().ask().cluster() + " through run "
                + timeline.progress().run() + ", plan "
                + timeline.progress().digest().brief() + ", "
                + timeline.progress().stateLabel() + ".");
        for (var column : timeline.columns()) {
            var sentence = " " + describeColumn(timeline, column);
            if (words.length() + sentence.length() > MAX_CHARS - 21) {
                return words.append(" More in the picture.").toString();
            }
            words.append(sentence);
        }
        return words.toString();
    }

    private static String describeColumn(RunTimeline timeline, TimelineColumn column) {
        var quorum = column.quorum();
        var others = listUnhealthyMembers(timeline, column);
        var counted = quorum.voters() == 0 ? "the state of the members is unknown" : quorum.words();
        return describeStepRange(column) + ": " + counted + (others.isEmpty() ? "" : "; " + String.join("; ", others))
                + ".";
    }

    static String describeStepRange(TimelineColumn column) {
        if (column.first() == 0) {
            return "Before step 1";
        }
        var undone = column.first() < 0 ? "After undo of step " : "After step ";
        return undone
                + Math.abs(column.first())
                + (column.first() == column.last() ? "" : " to " + Math.abs(column.last()));
    }

    private static List<String> listUnhealthyMembers(RunTimeline timeline, TimelineColumn column) {
        var named = new ArrayList<String>();
        for (var memberState : List.of(MemberState.DOWN, MemberState.LEARNER, MemberState.LEARNER_DOWN)) {
            var who = IntStream.range(0, timeline.rows().size())
                    .filter(row -> column.cells().get(row) == memberState)
                    .mapToObj(row -> timeline.label(timeline.rows().get(row)))
                    .collect(Collectors.joining(" and "));
            if (!who.isEmpty()) {
                named.add(who + " " + memberState.description());
            }
        }
        return named;
    }
}
