package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.finding.Report;
import dev.quorate.core.incident.Urgency;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Tells a room once that the bot cannot keep up with its clusters, or cannot page. That is no outage, so it calls
/// nobody.
final class OwnTroubles implements Incidents.Explainer {
    /// While no alert waits, a restart of Alertmanager is not worth a notice.
    private static final Duration PAGER_AWAY = Duration.ofMinutes(1);

    private final WatchedRoom room;
    private final Watch.Common common;
    private final Incidents incidents;
    private String pagerFailure = "";
    private boolean hasPagers;

    OwnTroubles(WatchedRoom room, Watch.Common common) {
        this.room = room;
        this.common = common;
        incidents = new Incidents(
                new Messages("bot/" + room.name(), "", List.of(room.name()), Set.of(), common), this, common.every());
    }

    String room() {
        return room.name();
    }

    /// One pager that works is enough, since each gets every alert.
    void round(Predicate<ClusterName> isLateFor, List<PagerFeed> pagers) throws InterruptedException {
        var every = common.every();
        var faults = new HashMap<Topic, Trouble>();
        var late = room.clusters().stream().filter(isLateFor).toList();
        if (!late.isEmpty()) {
            faults.put(Topic.LATE, new Trouble(Map.of(Topic.LATE.name(), every), "", Urgency.NONE));
        }
        hasPagers = !pagers.isEmpty();
        var known = pagers.stream().flatMap(pager -> pager.status().stream()).toList();
        if (hasPagers && known.stream().filter(one -> one.failure().isPresent()).count() == pagers.size()) {
            pagerFailure = known.getFirst().failure().orElseThrow();
            var wait = known.getFirst().hasAlerts() ? every : PAGER_AWAY;
            faults.put(Topic.PAGING, new Trouble(Map.of(Topic.PAGING.name(), wait), "", Urgency.NONE));
        }
        var clock = common.clock();
        var _ = incidents.see(new Incidents.Look(
                faults,
                topic -> !topic.equals(Topic.PAGING) || known.size() == pagers.size(),
                topic -> !topic.equals(Topic.PAGING)
                        && late.stream()
                                .allMatch(name -> common.quiets().until(name).isPresent()),
                clock.elapsed(),
                clock.now()));
    }

    @Override
    public Optional<Explanation> explain(Incidents.Question question) {
        var rows = question.topic().equals(Topic.PAGING)
                ? List.of(
                        Report.Row.headline("I cannot page anybody, because Alertmanager does not take my alerts."),
                        Report.Row.quote(pagerFailure),
                        Report.Row.text(
                                "I still call people here. If that does not wake them, use your pager by hand."),
                        Report.Row.text("I keep trying, and will say here when it works again."))
                : List.of(
                        Report.Row.headline("I am late with my looks. That says nothing about etcd."),
                        Report.Row.text("I may tell of an outage later than usual."),
                        Report.Row.text("Unless my log shows an error, my own machine is short of CPU. "
                                + SlowBotDetector.CURE));
        return Optional.of(Explanation.of(question.fault(), Report.of(rows)));
    }

    @Override
    public String state(Topic topic) {
        if (topic.equals(Topic.PAGING)) {
            return hasPagers ? "Alertmanager takes my alerts again." : "No Alertmanager is configured any more.";
        }
        return "My looks are on time again.";
    }
}
