package dev.quorate.core.watch;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.finding.Report;
import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.notice.PodNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Tells a room once that the bot cannot keep up with its clusters, or cannot page. That is no outage, so it calls
/// nobody.
final class BotHealthWatch implements FaultEscalator.Explainer {
    /// While no alert waits, a restart of Alertmanager is not worth a notice.
    private static final Duration PAGER_GRACE = Duration.ofMinutes(1);

    private final WatchedRoom room;
    private final Watch.SharedParts sharedParts;
    private final FaultEscalator faultEscalator;
    private String pagerFailure = "";
    private boolean hasPagers;

    BotHealthWatch(WatchedRoom room, Watch.SharedParts sharedParts) {
        this.room = room;
        this.sharedParts = sharedParts;
        var notifier = new IncidentNotifier(
                "bot/" + room.name(), "", List.of(room.name()), Set.of(), PodNames.NONE, sharedParts);
        faultEscalator = new FaultEscalator(notifier, this, sharedParts.pollInterval());
    }

    String room() {
        return room.name();
    }

    /// One pager that works is enough, since each gets every alert.
    void runRound(Predicate<ClusterName> isLateFor, List<PagerSender> pagers) throws InterruptedException {
        var every = sharedParts.pollInterval();
        var faults = new HashMap<IncidentTopic, ActiveFault>();
        var late = room.clusters().stream().filter(isLateFor).toList();
        if (!late.isEmpty()) {
            faults.put(
                    IncidentTopic.BOT_LATE,
                    ActiveFault.of(Map.of(IncidentTopic.BOT_LATE.name(), every), "", Urgency.NONE));
        }
        hasPagers = !pagers.isEmpty();
        var known = pagers.stream().flatMap(pager -> pager.status().stream()).toList();
        if (hasPagers && known.stream().filter(one -> one.failure().isPresent()).count() == pagers.size()) {
            pagerFailure = known.getFirst().failure().orElseThrow();
            var wait = known.getFirst().hasAlerts() ? every : PAGER_GRACE;
            faults.put(
                    IncidentTopic.PAGING, ActiveFault.of(Map.of(IncidentTopic.PAGING.name(), wait), "", Urgency.NONE));
        }
        var clock = sharedParts.clock();
        Predicate<IncidentTopic> judged = topic -> !topic.equals(IncidentTopic.PAGING) || known.size() == pagers.size();
        Predicate<IncidentTopic> muted = topic -> !topic.equals(IncidentTopic.PAGING)
                && late.stream()
                        .allMatch(name -> sharedParts.quiets().quietUntil(name).isPresent());
        var _ = faultEscalator.evaluate(new FaultEscalator.Round(faults, judged, muted, clock.elapsed(), clock.now()));
    }

    @Override
    public Optional<FaultExplanation> explain(FaultEscalator.FaultToExplain subject) {
        var rows = subject.topic().equals(IncidentTopic.PAGING)
                ? List.of(
                        Report.Row.headline("I cannot page anybody, because Alertmanager does not accept my alerts."),
                        Report.Row.quote(pagerFailure),
                        Report.Row.text("I still call people here. If that does not wake them, page them yourself."),
                        Report.Row.text("I keep trying, and will say here when it works again."))
                : List.of(
                        Report.Row.headline(
                                "My health checks are running late. This is a problem of Quorate, not a sign of an"
                                        + " etcd failure."),
                        Report.Row.text("I may report an outage later than usual."),
                        Report.Row.text("Unless my log shows an error, my own machine is short of CPU. "
                                + SlowBotDetector.CURE));
        return Optional.of(FaultExplanation.of(subject.fault(), Report.of(rows)));
    }

    @Override
    public String describeState(IncidentTopic topic) {
        if (topic.equals(IncidentTopic.PAGING)) {
            return hasPagers ? "Alertmanager accepts my alerts again." : "No Alertmanager is configured any more.";
        }
        return "My health checks are on time again.";
    }
}
