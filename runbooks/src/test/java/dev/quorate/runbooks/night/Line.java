package dev.quorate.runbooks.night;

import java.util.List;

/// One line of `quorate chat --json`, reduced to what the operator reads. A field that is null or absent there is
/// empty or 0 here.
///
/// - `thread`: that of the words which it answers, or that of its run
/// - `steps`: how many a plan has
/// - `missing`: how many approvals a plan needs
/// - `remarks`: those of a plan
public record Line(
        String kind,
        String thread,
        String plan,
        int step,
        String state,
        String text,
        int steps,
        int missing,
        List<String> remarks) {
    public Line {
        remarks = List.copyOf(remarks);
    }
}
