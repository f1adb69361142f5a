package dev.quorate.core.planning;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.command.InformalDecision;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.port.Clock;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Puts on a new plan who has denied the same request, and why. Otherwise asking again would find an approver who has
/// not heard the objection. The words are part of the plan, so a vote covers them and the audit record keeps them.
record EarlierDenials(RunRecorder recorder, Clock clock) {
    private static final Duration MAX_DENIAL_AGE = Duration.ofDays(1);

    /// A plan can wait for a day before it is denied.
    private static final Duration MAX_PLAN_AGE = MAX_DENIAL_AGE.plusDays(1);

    private static final int MAX_RUNS = 500;
    private static final int MAX_DENIALS_SHOWN = 3;
    private static final int LONGEST_REASON = 300;

    /// - `typed`: the request. If it is `ask again PLAN`, that plan's denial is shown however old it is
    Plan addTo(Plan plan, String typed) {
        var repeated = InformalDecision.AGAIN
                .matchPlanId(typed)
                .flatMap(digest ->
                        recorder.findNewestRun(digest, List.of(plan.ask().cluster())))
                .filter(run -> run.state() != RunState.DONE);
        var named = repeated.stream()
                .flatMap(run -> Stream.concat(
                        Vote.findDenial(run.votes()).map(EarlierDenials::describeDenial).stream(),
                        run.plan().denials().stream()));
        return plan.withMoreRemarks(Stream.concat(recentDenials(plan), named)
                .distinct()
                .limit(MAX_DENIALS_SHOWN)
                .map(denial -> Remark.of(Remark.Kind.DENIED, denial))
                .toList());
    }

    /// Newest first. A denial is settled once the same thing has been approved and done.
    private Stream<String> recentDenials(Plan plan) {
        var now = clock.now();
        return recorder.auditRecord().runs(plan.ask().cluster()).stream()
                .limit(MAX_RUNS)
                .map(recorder::progress)
                .takeWhile(run -> run.request().posted().isAfter(now.minus(MAX_PLAN_AGE)))
                .filter(run -> isSameRequest(run.plan(), plan))
                .takeWhile(run -> run.state() != RunState.DONE)
                .flatMap(run -> Vote.findDenial(run.votes()).stream())
                .filter(no -> no.at().isAfter(now.minus(MAX_DENIAL_AGE)))
                .map(EarlierDenials::describeDenial);
    }

    /// A title names the member however it was typed, but may change with the cluster's state.
    private static boolean isSameRequest(Plan earlier, Plan asked) {
        return earlier.title().equals(asked.title())
                || (earlier.ask().runbook().equals(asked.ask().runbook())
                        && earlier.ask().slots().equals(asked.ask().slots()));
    }

    private static String describeDenial(Vote.No no) {
        return no.voterLabel() + " denied plan " + no.digest().brief() + " at " + Utc.day(no.at()) + ": \""
                + TextEscaper.truncate(TextEscaper.escapeLine(no.reason()), LONGEST_REASON)
                        .replace('`', '\'') + "\"";
    }
}
