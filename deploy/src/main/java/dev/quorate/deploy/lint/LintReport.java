package dev.quorate.deploy.lint;

import dev.quorate.deploy.check.CheckLine;
import java.util.List;

/// Appends the linter's results to `lines`, each with `label` in front: its file, line or unit.
record LintReport(String label, List<CheckLine> lines) {
    /// Returns a report that appends to the same lines under another label.
    LintReport withLabel(String other) {
        return new LintReport(other, lines);
    }

    LintReport atLine(int line) {
        return withLabel(label + ":" + line);
    }

    void ok(String what) {
        lines.add(CheckLine.ok(label + ": " + what));
    }

    void warn(String what, String instead) {
        lines.add(CheckLine.warn(label + ": " + what, instead));
    }

    void fail(String what, String instead) {
        lines.add(CheckLine.fail(label + ": " + what, instead));
    }

    /// For a fault that may depend on a default, which a file that was not given can override.
    void failIfCertain(boolean isCertain, String what, String instead) {
        if (isCertain) {
            fail(what, instead);
        } else {
            warn(what + ", unless another file sets the rest", instead);
        }
    }

    boolean hasFailure() {
        return lines.stream().anyMatch(CheckLine::isFailure);
    }
}
