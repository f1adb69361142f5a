package dev.quorate.runbooks.night;

import java.util.List;

/// One line of `quorate chat --json`, reduced to what the operator reads. A field that is null or absent there is
/// empty or 0 here.
///
/// - `steps`: how many a plan has
/// - `remarks`: those of a plan

public record Line(String kind, String plan, int step, String state, String text, int steps, List<String> remarks) {
    public Line {
        remarks = List.copyOf(remarks);
    }
}
