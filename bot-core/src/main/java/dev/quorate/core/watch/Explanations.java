package dev.quorate.core.watch;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.advice.Advisor;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Report;
import dev.quorate.core.observe.Checkups;
import dev.quorate.core.observe.ClusterReader;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.question.Diagnose;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the cause of one cluster's trouble. This is the only part of the watch that logs in on hosts.
final class Explanations {

    private final ClusterReader cluster;
    private final Surroundings around;
    private final History history;
    private final Pacing pacing;

    private volatile Optional<Examined> examined = Optional.empty();

    private record Examined(String signs, Advice advice) {}

    Explanations(ClusterReader cluster, Surroundings around, History history, Pacing pacing) {
        this.cluster = LightReads.closely(cluster);
        this.around = around;
        this.history = history;
        this.pacing = pacing;
    }

    /// Returns the advice with the causes on the hosts, for as long as the same members are down.
    Advice advice(Sight sight) {
        return examined.filter(closer -> !Sight.isWhole(sight.seen())
                        && sight.seen().exam().underWay().isEmpty()
                        && closer.signs().equals(sight.signs()))
                .map(Examined::advice)
                .orElseGet(() ->
                        new Advisor(around.planners().apply(cluster.inventory()), sight.seen()).on(sight.findings()));
    }

    /// Empty if the closer look finds the missing members up, or has to wait for its turn.
    Optional<Report> of(Topic topic, Sight sight) throws InterruptedException {
        if (sight.hasRunningPlan()) {
            return Optional.of(beingRepaired(sight));
        }
        var closer = sight.seen().health() instanceof ClusterHealth.Clear
                ? pacing.examining(() -> closerLook(sight))
                : Optional.of(pacing.looking(Pacing.Look.OUTAGE, () -> closerLook(sight)));
        return closer.flatMap(seen -> report(topic, sight, seen));
    }

    private Optional<Report> report(Topic topic, Sight sight, ClusterState seen) {
        var advisor = new Advisor(around.planners().apply(cluster.inventory()), seen);
        var advice = advisor.advice();
        var all = advice.findings();
        if (topic.equals(Topic.MEMBERS)) {
            examined = Optional.of(new Examined(sight.signs(), advice));
            return isOver(sight, seen) ? Optional.empty() : Optional.of(Diagnose.of(seen, all, advice));
        }
        var shown = about(topic, all);
        var found = advisor.on(shown.isEmpty() ? about(topic, sight.findings()) : shown);
        return Optional.of(Diagnose.of(seen, shown.isEmpty() ? sight.findings() : all, found)
                .about(found.findings()));
    }

    /// While members are restarted or defragmented in turn, the next one may be away by now. That has not lasted yet.
    private static boolean isOver(Sight sight, ClusterState closer) {
        var hasMovedOn = sight.seen().health() instanceof ClusterHealth.Clear
                && closer.health() instanceof ClusterHealth.Clear
                && Collections.disjoint(Sight.down(sight.seen()), Sight.down(closer));
        return closer.exam().underWay().isEmpty() && (Sight.isWhole(closer) || hasMovedOn);
    }

    private ClusterState closerLook(Sight sight) throws InterruptedException {
        var look = new Checkups(around.remembering(), around.clock())
                .at(cluster, Set.of(Detail.ALL_STORED_DATA, Detail.VITALS));
        var vitals = new HashMap<>(look.exam().endpoints());
        vitals.replaceAll((endpoint, read) -> sight.seen()
                .exam()
                .of(endpoint)
                .map(known -> together(known, read))
                .orElse(read));
        return look.with(
                new Examination(look.exam().hosts(), vitals, around.runs().apply(look.name()), history.past()));
    }

    /// Takes the older of the watch's samples, since the newer one may be seconds old. The closer look does not wait
    /// for the metrics of a member that is late.
    private static Vitals together(Vitals known, Vitals read) {
        if (known.samples().isEmpty()) {
            return read;
        }
        var samples = read.latest()
                .map(newest -> List.of(known.samples().getFirst(), newest))
                .orElse(known.samples());
        return read.sampledAgain(samples, read.peerPort());
    }

    private static List<Finding> about(Topic topic, List<Finding> findings) {
        return findings.stream()
                .filter(finding -> Troubles.counts(finding) && Topic.of(finding).equals(topic))
                .toList();
    }

    private static Report beingRepaired(Sight sight) {
        var run = sight.seen().exam().underWay().orElseThrow();
        return Report.of(List.of(
                Report.Row.headline(
                        "Plan " + run.plan() + " is running on " + sight.seen().name() + "."),
                Report.Row.text(run.title() + ". Its card shows how far it is.")));
    }
}
