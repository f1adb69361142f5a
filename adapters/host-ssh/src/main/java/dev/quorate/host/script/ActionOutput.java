package dev.quorate.host.script;

/// Splits the output of an action and the observation after it. The action's output contains no NUL and is followed
/// by its exit status between two NULs, so an unfinished observation does not affect the action's result.
public record ActionOutput(ScriptOutcome.Exited act, String observation) {
    public static ActionOutput of(ScriptOutcome.Exited exited) {
        var out = exited.out();
        var before = out.indexOf('\0');
        var after = before < 0 ? -1 : out.indexOf('\0', before + 1);
        if (after < 0) {
            return new ActionOutput(exited, "");
        }
        var status = parseStatus(out.substring(before + 1, after), exited.status());
        var act = new ScriptOutcome.Exited(status, out.substring(0, before), exited.err(), exited.took());
        return new ActionOutput(act, out.substring(after + 1));
    }

    private static int parseStatus(String text, int otherwise) {
        return text.matches("[0-9]{1,3}") ? Integer.parseInt(text) : otherwise;
    }
}
