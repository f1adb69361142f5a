package dev.quorate.http.page;

import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.notice.IncidentSummary;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.watch.ClusterStatus;

/// A state in words. `tone` is a class of the style sheet, which gives it a color and a shape.
record Badge(String tone, String label) {

    static final String GOOD = "good";
    static final String WARN = "warn";
    static final String BAD = "bad";
    static final String BUSY = "busy";
    static final String IDLE = "idle";

    static Badge of(ClusterStatus.State state) {
        var tone = switch (state) {
            case DOWN -> BAD;
            case UNKNOWN -> IDLE;
            case DEGRADED -> WARN;
            case HEALTHY -> GOOD;
        };
        return new Badge(tone, state.word());
    }

    static Badge of(Severity severity) {
        var tone = switch (severity) {
            case CRITICAL -> BAD;
            case WARNING -> WARN;
            case NOTE -> IDLE;
        };
        return new Badge(tone, severity.word());
    }

    static Badge of(Proof.Kind testResult) {
        return switch (testResult) {
            case RESTORED -> new Badge(GOOD, "restore test passed");
            case READ -> new Badge(IDLE, "checksum only");
            case DAMAGED -> new Badge(BAD, testResult.word());
        };
    }

    static Badge of(IncidentSummary summary) {
        return new Badge(summary.incident().isOpen() ? BAD : GOOD, summary.describeState());
    }

    static Badge of(RunProgress run) {
        if (QuietPeriodPage.isQuietPeriodRun(run)) {
            return new Badge(IDLE, "noted");
        }
        var tone = switch (run.state()) {
            case RUNNING, PAUSED -> BUSY;
            case WAITING, STOPPED -> WARN;
            case NEEDS_PERSON, FAILED -> BAD;
            case DONE -> GOOD;
            case DENIED, EXPIRED, VOID -> IDLE;
        };
        return new Badge(tone, run.state().isOver() ? run.stateLabel() : CardHeadline.stateLabel(run.state()));
    }
}
