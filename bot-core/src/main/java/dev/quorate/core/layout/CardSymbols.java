package dev.quorate.core.layout;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.Arithmetic;
import dev.quorate.core.cluster.Quorum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
/// The few symbols of a card. Each stands next to words that say the same.

public final class CardSymbols {
    static final String DONE = "✅";
    static final String BETWEEN = " · ";

    private static final String UP = "🟢";
    private static final String DOWN = "🔴";
    private static final String LEARNER = "🟡";
    private static final String FULL = "🟩";
    private static final String EMPTY = "⬜";
    private static final int BAR = 10;
    private static final int MOST_MEMBERS = 12;

    private CardSymbols() {}

    /// Returns the text for a terminal that shows only ASCII. Columns stay aligned.
    public static String toAscii(String text) {
        return text.replaceAll("[" + UP + DOWN + LEARNER + "]+ ", "")
                .replace(DONE, "ok")
                .replace(FULL, "#")
                .replace(EMPTY, "-");
    }

    /// The bar is full only when everything is done.
    public static String progressBar(int done, int all) {
        var full = Math.clamp((long) done * BAR / Math.max(1, all), 0, BAR);
        return FULL.repeat(full) + EMPTY.repeat(BAR - full);
    }

    /// Returns a dot for each member, and `2 of 3 up, can lose 0`.
    static String drawMembers(Arithmetic members) {
        var dots = members.seats().stream()
                .sorted(Comparator.comparing(Arithmetic.Seat::where))
                .map(seat -> !seat.voter() ? LEARNER : seat.healthy() ? UP : DOWN)
                .toList();
        var learners = Collections.frequency(dots, LEARNER);
        return drawMembers(dots, members.quorum()) + (learners == 0 ? "" : "; " + Amounts.count(learners, "learner"));
    }

    static String drawMembers(Quorum quorum) {
        var dots = new ArrayList<>(Collections.nCopies(quorum.healthy(), UP));
        dots.addAll(Collections.nCopies(quorum.voters() - quorum.healthy(), DOWN));
        return drawMembers(dots, quorum);
    }

    private static String drawMembers(List<String> dots, Quorum quorum) {
        if (quorum.voters() == 0) {
            return "No quorum answers";
        }
        return (dots.size() > MOST_MEMBERS ? "" : String.join("", dots) + " ") + quorum.healthy() + " of "
                + quorum.voters()
                + (quorum.holds() ? " up, can lose " + quorum.failureTolerance() : " serve, no quorum");
    }
}
