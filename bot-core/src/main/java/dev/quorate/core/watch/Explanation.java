package dev.quorate.core.watch;

import dev.quorate.core.finding.Report;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The words for a trouble.
///
/// - `marks`: the faults that they tell of
/// - `isComplete`: false if the search for the cause is still under way
record Explanation(Report report, Set<String> marks, boolean isComplete) {
    Explanation {
        marks = Set.copyOf(marks);
    }

    static Explanation of(Trouble trouble, Report report) {
        return new Explanation(report, trouble.marks().keySet(), true);
    }

    Explanation reworded(UnaryOperator<Report> change) {
        return new Explanation(change.apply(report), marks, isComplete);
    }
}
