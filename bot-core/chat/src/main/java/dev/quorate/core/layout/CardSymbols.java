package dev.quorate.core.layout;

import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// The few symbols of a card. Each stands next to words that say the same.

public final class CardSymbols {
    static final String DONE_ICON = "✅";
    static final String SEPARATOR = " · ";

    private static final String HEALTHY_DOT = "🟢";
    private static final String UNHEALTHY_DOT = "🔴";
    private static final String LEARNER_DOT = "🟡";
    private static final String FILLED_CELL = "🟩";
    private static final String EMPTY_CELL = "⬜";
    private static final int BAR_CELLS = 10;
    private static final int MAX_MEMBERS = 12;

    private CardSymbols() {}

    /// Returns the text for a terminal that shows only ASCII. Columns stay aligned.
    public static String toAscii(String text) {
        return text.replaceAll("[" + HEALTHY_DOT + UNHEALTHY_DOT + LEARNER_DOT + "]+ ", "")
                .replace(DONE_ICON, "ok")
                .replace(FILLED_CELL, "#")
                .replace(EMPTY_CELL, "-");
    }

    /// The bar is full only when everything is done.
    public static String progressBar(int done, int all) {
        var full = Math.clamp((long) done * BAR_CELLS / Math.max(1, all), 0, BAR_CELLS);
        return FILLED_CELL.repeat(full) + EMPTY_CELL.repeat(BAR_CELLS - full);
    }

    /// Returns a dot for each member, and `2 of 3 members up, can lose 0`.
    static String drawMembers(Arithmetic members) {
        var dots = members.seats().stream()
                .sorted(Comparator.comparing(Arithmetic.Seat::where))
                .map(seat -> !seat.voter() ? LEARNER_DOT : seat.healthy() ? HEALTHY_DOT : UNHEALTHY_DOT)
                .toList();
        var learners = Collections.frequency(dots, LEARNER_DOT);
        return drawMembers(dots, members.quorum()) + (learners == 0 ? "" : "; " + Amounts.count(learners, "learner"));
    }

    static String drawMembers(Quorum quorum) {
        var dots = new ArrayList<>(Collections.nCopies(quorum.healthy(), HEALTHY_DOT));
        dots.addAll(Collections.nCopies(quorum.voters() - quorum.healthy(), UNHEALTHY_DOT));
        return drawMembers(dots, quorum);
    }

    private static String drawMembers(List<String> dots, Quorum quorum) {
        if (quorum.voters() == 0) {
            return "No quorum answers";
        }
        return (dots.size() > MAX_MEMBERS ? "" : String.join("", dots) + " ") + quorum.words();
    }
}
