package dev.quorate.core.watch;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.advice.Advisor;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.OpenRun;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Report;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.question.DiagnoseQuestion;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the cause of one cluster's fault.
final class Explanations {

    private final ClusterReader cluster;
    private final Surroundings around;
    private final CloserLooks background;
    private final Duration every;

    /// The plan during which people were last called. It is not the repair of what they were called for.
    private Optional<String> calledDuring = Optional.empty();

    private volatile Optional<Examined> examined = Optional.empty();

    private record Examined(String signs, Advice advice) {}

    Explanations(ClusterReader cluster, Watch.Common common, CloserLooks background) {
        this.cluster = cluster;
        this.background = background;
        around = common.around();
        every = common.every();
    }

    /// Returns the advice with the causes on the hosts, for as long as the same members are down.
    Advice advice(Sight poll) {
        return examined.filter(closer -> !Sight.isWhole(poll.seen())
                        && poll.seen().exam().underWay().isEmpty()
                        && closer.signs().equals(poll.signs()))
                .map(closer -> new Advice(
                        Stream.concat(
                                        closer.advice().findings().stream(),
                                        poll.findings().stream().filter(Findings::isFromSnapshots))
                                .toList(),
                        closer.advice().first()))
                .orElseGet(() -> new Advisor(around.planners().apply(cluster.inventory()), poll.seen())
                        .adviseOn(poll.findings()));
    }

    /// Empty if the observation of the hosts does not confirm the fault, or is worth waiting for.
    Optional<Explanation> of(Incidents.Question question, Sight poll) throws InterruptedException {
        var own = about(question.topic(), poll.findings());
        // The hosts know nothing of snapshots.
        if (!own.isEmpty() && own.stream().allMatch(Findings::isFromSnapshots)) {
            var found = new Advisor(Planner.NONE, poll.seen()).adviseOn(own);
            return Optional.of(Explanation.of(
                            question.fault(),
                            DiagnoseQuestion.reportOn(poll.seen(), poll.findings(), found)
                                    .about(own))
                    .advising(found.rows()));
        }
        var plan = poll.seen()
                .exam()
                .underWay()
                .map(OpenRun::plan)
                .filter(_ -> poll.planned().isExecuting());
        if (!question.news().isEmpty()) {
            calledDuring = plan;
        } else if (plan.isPresent() && !plan.equals(calledDuring)) {
            var report = beingRepaired(poll);
            return Optional.of(Explanation.of(question.fault(), report).advising(report.rows()));
        }
        var wait = every.multipliedBy(3).dividedBy(10);
        // A timeout may come from members that are only slow, which the observation of the hosts finds out.
        var isCertain = question.news().stream().anyMatch(Marks::isLostData)
                || (question.news().stream().anyMatch(Marks::isOutage)
                        && poll.silent(EndpointView.Silence.TIMEOUT).isEmpty());
        var deadline = question.due().plus(isCertain ? wait : every.minus(wait));
        var left = Collections.min(List.of(wait, deadline.minus(around.clock().elapsed())));
        var closer = background.await(poll, isCertain ? Collections.max(List.of(left, wait.dividedBy(2))) : wait, left);
        if (closer.isPresent()) {
            return explain(question, poll, closer.get());
        }
        var isOverdue = !question.news().isEmpty()
                && (isCertain
                        || (question.topic().equals(Topic.MEMBERS)
                                && around.clock().elapsed().plusMillis(1).compareTo(deadline) >= 0));
        var keys = question.fault().marks().keySet();
        return isOverdue
                ? Optional.of(new Explanation(IncidentText.withoutCause(poll), keys, false, List.of()))
                : Optional.empty();
    }

    private Optional<Explanation> explain(Incidents.Question question, Sight poll, ClusterState seen) {
        var advisor = new Advisor(around.planners().apply(cluster.inventory()), seen);
        var advice = advisor.advise();
        var all = advice.findings();
        if (question.topic().equals(Topic.MEMBERS)) {
            examined = Optional.of(new Examined(poll.signs(), advice));
            var losses =
                    all.stream().anyMatch(Findings::isLostData) ? List.<Finding>of() : findHiddenLosses(poll, seen);
            var shown = losses.isEmpty()
                    ? advice
                    : advisor.adviseOn(
                            Stream.concat(losses.stream(), all.stream()).toList());
            return new Troubles(poll.closer(seen, shown.findings()), every, false)
                    .members()
                    .filter(closer -> bearsOut(closer, question.news()))
                    .map(closer -> {
                        var marks = new HashSet<>(closer.marks().keySet());
                        marks.addAll(question.news());
                        return new Explanation(
                                DiagnoseQuestion.reportOn(seen, shown.findings(), shown), marks, true, shown.rows());
                    });
        }
        var shown = about(question.topic(), all);
        var found = advisor.adviseOn(shown.isEmpty() ? about(question.topic(), poll.findings()) : shown);
        return Optional.of(Explanation.of(
                        question.fault(),
                        DiagnoseQuestion.reportOn(seen, shown.isEmpty() ? poll.findings() : all, found)
                                .about(found.findings()))
                .advising(found.rows()));
    }

    /// Clients may have written the revision up again since the poll. And a diagnosis puts all that it finds on the
    /// hosts of an open plan down to that plan.
    private static List<Finding> findHiddenLosses(Sight poll, ClusterState seen) {
        var onOwnHosts = (poll.planned().down().isEmpty() || poll.planned().lostWrites())
                ? List.<Finding>of()
                : about(Topic.MEMBERS, Findings.detect(seen.with(seen.exam().beside(List.of()))));
        return Stream.concat(
                        about(Topic.MEMBERS, poll.findings()).stream(),
                        onOwnHosts.stream().map(loss -> loss.withCures(List.of())))
                .toList();
    }

    /// While members are restarted or defragmented in turn, the next one may be away by now. That has not lasted yet.
    private static boolean bearsOut(Trouble closer, List<String> news) {
        var kinds = closer.marks().keySet().stream().map(Marks::kind).toList();
        return news.isEmpty()
                || kinds.contains(Marks.LOST_DATA)
                || news.stream().map(Marks::kind).anyMatch(kinds::contains);
    }

    private static List<Finding> about(Topic topic, List<Finding> findings) {
        return findings.stream()
                .filter(finding -> Troubles.counts(finding) && Topic.of(finding).equals(topic))
                .toList();
    }

    private static Report beingRepaired(Sight poll) {
        var run = poll.seen().exam().underWay().orElseThrow();
        return Report.of(List.of(
                Report.Row.headline(
                        "Plan " + run.plan() + " is running on " + poll.seen().name() + "."),
                Report.Row.text(run.title() + ". Its card shows how far it is.")));
    }
}
