package dev.quorate.core.watch;

import com.google.common.collect.Comparators;
import dev.quorate.core.advice.Advice;
import dev.quorate.core.advice.Advisor;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.detect.Availability;
import dev.quorate.core.detect.FailedReads;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Report;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.incident.Service;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.question.DiagnoseQuestion;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.watch.FaultExplanation.Completeness;
import dev.quorate.core.watch.polling.BackgroundObserver;
import dev.quorate.core.watch.polling.FaultKeys;
import dev.quorate.core.watch.polling.PollResult;
import dev.quorate.core.watch.polling.WatchEnvironment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the cause of one cluster's fault.
final class FaultDiagnoser {

    private final ClusterReader cluster;
    private final WatchEnvironment environment;
    private final BackgroundObserver background;
    private final HostReadings readings;
    private final Duration pollInterval;

    /// The plan during which people were last called. It is not the repair of what they were called for. A plan that
    /// stood still counts only if a member was down that it had not touched.
    private Optional<String> calledDuring = Optional.empty();

    private volatile Optional<CachedAdvice> cached = Optional.empty();

    /// The first of the polls in a row that have seen the cluster serve. An outage is explained some rounds after its
    /// end.
    private Optional<Instant> servingSince = Optional.empty();

    private record CachedAdvice(String signs, Advice advice) {}

    FaultDiagnoser(
            ClusterReader cluster,
            Watch.SharedParts sharedParts,
            BackgroundObserver background,
            HostReadings readings) {
        this.readings = readings;
        this.cluster = cluster;
        this.background = background;
        environment = sharedParts.around();
        pollInterval = sharedParts.pollInterval();
    }

    void notePoll(PollResult poll) {
        if (Service.of(Availability.of(poll.seen(), poll.findings())) != Service.SERVING) {
            servingSince = Optional.empty();
        } else if (servingSince.isEmpty()) {
            servingSince = Optional.of(poll.seen().at());
        }
    }

    /// Returns the advice with the causes on the hosts, for as long as the same members are down.
    Advice currentAdvice(PollResult poll) {
        var seen = poll.seen();
        var valid = cached.filter(withHosts ->
                !(PollResult.areAllHealthy(seen) && poll.removedPods().isEmpty())
                        && seen.exam().underWay().isEmpty()
                        && withHosts.signs().equals(poll.signs()));
        if (valid.isEmpty()) {
            return new Advisor(environment.planners().apply(cluster.inventory()), seen).adviseOn(poll.findings());
        }
        var advice = valid.get().advice();
        var ofSnapshots = poll.findings().stream().filter(Findings::isAboutSnapshots);
        return advice.withFindings(
                Stream.concat(advice.findings().stream(), ofSnapshots).toList());
    }

    /// Empty if the observation of the hosts does not confirm the fault, or is worth waiting for.
    Optional<FaultExplanation> diagnose(FaultEscalator.FaultToExplain subject, PollResult poll, CallRules rules)
            throws InterruptedException {
        return findExplanation(subject, poll, rules)
                .map(found -> found.assessment().isPresent() ? found : assess(found, subject, poll, poll.seen()));
    }

    private FaultExplanation assess(
            FaultExplanation found, FaultEscalator.FaultToExplain subject, PollResult poll, ClusterState seen) {
        var now = IncidentAssessor.assess(subject.topic(), seen, found.report().findings(), poll.findings());
        return found.withAssessment(
                new IncidentEvent.Assessed(now.service(), now.quorum(), now.faults(), servingSince));
    }

    private Optional<FaultExplanation> findExplanation(
            FaultEscalator.FaultToExplain subject, PollResult poll, CallRules rules) throws InterruptedException {
        var own = findingsOn(subject.topic(), poll.findings());
        // The hosts know nothing of snapshots.
        if (!own.isEmpty() && own.stream().allMatch(Findings::isAboutSnapshots)) {
            var found = new Advisor(Planner.NONE, poll.seen()).adviseOn(own);
            var report = subject.topic().isAboutSnapshots()
                    ? IncidentText.reportBackups(poll.seen().name(), found)
                    : DiagnoseQuestion.reportOn(poll.seen(), poll.findings(), found);
            return Optional.of(
                    FaultExplanation.of(subject.fault(), report.about(own)).withNextStep(found.rows()));
        }
        var run = poll.seen().exam().underWay();
        var plan = run.map(OpenRun::plan).filter(_ -> poll.planned().isExecuting());
        if (!subject.news().isEmpty()) {
            var isElsewhere = !poll.planned().down().containsAll(PollResult.downHosts(poll.seen()));
            calledDuring = isElsewhere ? run.map(OpenRun::plan) : plan;
        } else if (plan.isPresent() && !plan.equals(calledDuring)) {
            var report = reportRepair(poll, subject.posted());
            return Optional.of(FaultExplanation.of(subject.fault(), report)
                    .withNextStep(report.rows())
                    .withCompleteness(Completeness.LEFT_TO_PLAN));
        }
        var wait = pollInterval.multipliedBy(3).dividedBy(10);
        // A timeout may come from members that are only slow, which the observation of the hosts finds out.
        var isCertain = subject.news().stream().anyMatch(FaultKeys::isLostData)
                || (subject.news().stream().anyMatch(FaultKeys::isOutage)
                        && poll.silentHosts(EndpointView.Silence.TIMEOUT).isEmpty());
        var deadline = subject.due().plus(isCertain ? wait : pollInterval.minus(wait));
        var left = Comparators.min(wait, deadline.minus(environment.clock().elapsed()));
        var withHosts = background
                .await(poll, isCertain ? Comparators.max(left, wait.dividedBy(2)) : wait, left)
                .map(readings::exchange);
        if (withHosts.isPresent()) {
            return explain(subject, new FaultFinder(poll, rules), withHosts.get())
                    .map(found -> assess(found, subject, poll, withHosts.get()))
                    .map(found -> hasFailedReads(withHosts.get())
                            ? found.withCompleteness(Completeness.READS_FAILED)
                            : found);
        }
        var isOverdue = !subject.news().isEmpty()
                && (isCertain
                        || (subject.topic().equals(IncidentTopic.MEMBERS)
                                && environment.clock().elapsed().plusMillis(1).compareTo(deadline) >= 0));
        var keys = subject.fault().marks().keySet();
        return isOverdue
                ? Optional.of(new FaultExplanation(
                        IncidentText.reportWithoutCause(poll), keys, Completeness.PENDING, List.of(), Optional.empty()))
                : Optional.empty();
    }

    private static boolean hasFailedReads(ClusterState seen) {
        var reads = new FailedReads(seen);
        return seen.hosts().stream()
                .anyMatch(host -> reads.describeUnread(host.address()).isPresent());
    }

    private Optional<FaultExplanation> explain(
            FaultEscalator.FaultToExplain subject, FaultFinder judge, ClusterState seen) {
        var poll = judge.poll();
        var advisor = new Advisor(environment.planners().apply(cluster.inventory()), seen);
        var advice = advisor.advise();
        var all = advice.findings();
        if (subject.topic().equals(IncidentTopic.MEMBERS)) {
            cached = Optional.of(new CachedAdvice(poll.signs(), advice));
            var losses = findHiddenLosses(poll, seen).stream()
                    .filter(loss -> all.stream().noneMatch(one -> one.code().equals(loss.code())))
                    .toList();
            var shown = losses.isEmpty()
                    ? advice
                    : advisor.adviseOn(
                            Stream.concat(losses.stream(), all.stream()).toList());
            return new MemberFaultFinder(poll.withDiagnosis(seen, shown.findings()), judge.rules())
                    .find()
                    .filter(withHosts -> confirmsFault(withHosts, subject.news()))
                    .map(withHosts -> {
                        var marks = new HashSet<>(withHosts.marks().keySet());
                        marks.addAll(subject.news());
                        return new FaultExplanation(
                                DiagnoseQuestion.reportOn(seen, shown.findings(), shown)
                                        .forRoom(),
                                marks,
                                Completeness.COMPLETE,
                                shown.rows(),
                                Optional.empty());
                    });
        }
        var shown = findingsOn(subject.topic(), all).stream()
                .filter(judge::needsOwnNotice)
                .toList();
        var found = advisor.adviseOn(
                shown.isEmpty() ? judge.findOwnFindings().getOrDefault(subject.topic(), List.of()) : shown);
        var report = DiagnoseQuestion.reportOn(seen, shown.isEmpty() ? poll.findings() : all, found);
        return Optional.of(FaultExplanation.of(
                        subject.fault(), report.about(found.findings()).forRoom())
                .withNextStep(found.rows()));
    }

    /// Clients may have written the revision up again since the poll. And a diagnosis puts all that it finds on the
    /// hosts of an open plan down to that plan.
    private static List<Finding> findHiddenLosses(PollResult poll, ClusterState seen) {
        var onOwnHosts = (poll.planned().down().isEmpty() || poll.planned().lostWrites())
                ? List.<Finding>of()
                : findingsOn(
                        IncidentTopic.MEMBERS,
                        Findings.detect(seen.withExam(seen.exam().withRuns(List.of()))));
        var polled = findingsOn(IncidentTopic.MEMBERS, poll.findings());
        var others = onOwnHosts.stream()
                .filter(loss -> polled.stream().noneMatch(one -> one.code().equals(loss.code())));
        return Stream.concat(polled.stream(), others.map(loss -> loss.withCures(List.of())))
                .toList();
    }

    /// While members are restarted or defragmented in turn, the next one may be away by now. That has not lasted yet.
    private static boolean confirmsFault(ActiveFault withHosts, List<String> news) {
        var kinds = withHosts.marks().keySet().stream().map(FaultKeys::kindOf).toList();
        return news.isEmpty()
                || kinds.contains(FaultKeys.LOST_DATA)
                || (news.contains(FaultKeys.NO_NEW_CLIENTS) && kinds.contains(FaultKeys.QUORUM))
                || news.stream().map(FaultKeys::kindOf).anyMatch(kinds::contains);
    }

    static List<Finding> findingsOn(IncidentTopic topic, List<Finding> findings) {
        return findings.stream()
                .filter(finding -> FaultFinder.countsAsFault(finding)
                        && IncidentTopic.of(finding).equals(topic))
                .toList();
    }

    private static Report reportRepair(PollResult poll, Optional<PostedNotice> posted) {
        var run = poll.seen().exam().underWay().orElseThrow();
        var headline =
                "The incident on " + poll.seen().name() + " is still open, and plan " + run.plan() + " is running.";
        var rows = new ArrayList<>(List.of(Report.Row.headline(headline)));
        posted.map(IncidentText::quoteFault).map(Report.Row::text).ifPresent(rows::add);
        rows.add(Report.Row.text("The running plan is \"" + run.title() + "\". Its card shows the progress."));
        rows.add(Report.Row.text("When the plan has ended, ask `diagnose` to see whether anything is left to repair."));
        return Report.of(rows);
    }
}
