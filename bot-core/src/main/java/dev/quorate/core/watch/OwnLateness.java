package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.detect.SlowBot;
import dev.quorate.core.finding.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Tells a room once that the bot cannot keep up with its clusters. That is no outage, so it calls nobody.
final class OwnLateness implements Incidents.Explainer {
    private final WatchedRoom room;
    private final Watch.Common common;
    private final Incidents incidents;

    OwnLateness(WatchedRoom room, Watch.Common common) {
        this.room = room;
        this.common = common;
        incidents = new Incidents(
                new Messages("bot/" + room.name(), "", List.of(room.name()), Set.of(), common.around()),
                this,
                common.settings().every());
    }

    void round(Predicate<ClusterName> isLateFor) throws InterruptedException {
        var late = room.clusters().stream().filter(isLateFor).toList();
        var trouble = new Trouble(Map.of(Topic.LATE.name(), common.settings().every()), "", false);
        var clock = common.around().clock();
        var _ = incidents.see(new Incidents.Look(
                late.isEmpty() ? Map.of() : Map.of(Topic.LATE, trouble),
                _ -> true,
                _ -> late.stream().allMatch(name -> common.quiets().until(name).isPresent()),
                clock.elapsed(),
                clock.now()));
    }

    @Override
    public Optional<Explanation> explain(Incidents.Question question) {
        var rows = List.of(
                Report.Row.headline("I am late with my looks. That says nothing about etcd."),
                Report.Row.text("I may tell of an outage later than usual."),
                Report.Row.text("Unless my log shows an error, my own machine is short of CPU. " + SlowBot.CURE));
        return Optional.of(Explanation.of(question.trouble(), Report.of(rows)));
    }

    @Override
    public String state(Topic topic) {
        return "My looks are on time again.";
    }
}
