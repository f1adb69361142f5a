package dev.quorate.core.question;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Target;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// `recover cluster` or `restore cluster` without a source. Help does not list it.
///
/// Its verdict is never "healthy": a script that asked for a plan and got none must not exit with 0.
public record RecoverySource(Kind kind) implements Question {
    private static final Diagnose DIAGNOSE = new Diagnose();

    /// The command that was meant.
    public enum Kind {
        RECOVER("recover cluster", "the host with the newest data. It can lose writes."),
        RESTORE("restore cluster", "a snapshot. It loses every write since that snapshot.");

        private final String words;
        private final String source;

        Kind(String words, String source) {
            this.words = words;
            this.source = source;
        }

        /// The command without `from` and its source.
        public String words() {
            return words;
        }
    }

    @Override
    public Phrase phrase() {
        return Phrase.of(kind.words);
    }

    @Override
    public String summary() {
        return "the source that this command needs";
    }

    @Override
    public Set<Detail> details() {
        return DIAGNOSE.details();
    }

    @Override
    public boolean samplesTwice() {
        return DIAGNOSE.samplesTwice();
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen) {
        var report = DIAGNOSE.answer(member, seen);
        var first = Report.Row.text("I planned nothing. `" + kind.words + " from` needs a source: " + kind.source);
        return new Report(
                Report.Verdict.UNHEALTHY,
                Stream.concat(Stream.of(first), report.rows().stream()).toList(),
                report.findings(),
                report.buttons(),
                report.file(),
                report.moreFollows());
    }

    @Override
    public Optional<Report> followUp(Optional<Target> member, ClusterState first, ClusterState second) {
        return DIAGNOSE.followUp(member, first, second).map(report -> report.judging(false));
    }
}
