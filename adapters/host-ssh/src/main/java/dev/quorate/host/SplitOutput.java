package dev.quorate.host;

/// Splits the output of an action and the observation after it. The action's output contains no NUL and is followed
/// by its exit status between two NULs, so an unfinished observation does not affect the action's result.
record SplitOutput(Answer.Exited act, String observation) {
    static SplitOutput of(Answer.Exited exited) {
        var out = exited.out();
        var before = out.indexOf('\0');
        var after = before < 0 ? -1 : out.indexOf('\0', before + 1);
        if (after < 0) {
            return new SplitOutput(exited, "");
        }
        var status = status(out.substring(before + 1, after), exited.status());
        var act = new Answer.Exited(status, out.substring(0, before), exited.err(), exited.took());
        return new SplitOutput(act, out.substring(after + 1));
    }

    private static int status(String text, int otherwise) {
        return text.matches("[0-9]{1,3}") ? Integer.parseInt(text) : otherwise;
    }
}
