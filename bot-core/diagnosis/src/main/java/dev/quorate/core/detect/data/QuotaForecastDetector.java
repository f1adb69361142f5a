package dev.quorate.core.detect.data;

import com.google.common.collect.Comparators;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.SteadyGrowth;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A database that keeps growing towards its quota. It takes the watch's history.

public final class QuotaForecastDetector implements Detector {

    static final Code QUOTA_SOON = new Code("quota-soon", Layer.CLUSTER, Severity.WARNING);

    private static final Duration NOTE_HORIZON = Duration.ofDays(30);
    private static final Duration WARNING_HORIZON = Duration.ofDays(3);

    @Override
    public List<Finding> in(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)
                || !clear.alarms().isEmpty()) {
            return List.of();
        }
        return ObservedMember.all(seen).stream()
                .flatMap(member -> forecast(member).stream())
                .filter(forecast -> forecast.left().compareTo(NOTE_HORIZON) <= 0)
                .min(Comparator.comparing(Trend::left))
                .map(QuotaForecastDetector::toFinding)
                .stream()
                .toList();
    }

    private record Trend(
            ObservedMember member, Past.Point first, Past.Point last, long quota, SteadyGrowth growth, Duration left) {}

    private static Optional<Trend> forecast(ObservedMember member) {
        var course = member.seen().exam().past().members().get(member.host());
        var quota = member.vitals().quota();
        var size = member.status().map(EndpointView.Status::dbBytes);
        if (course == null || quota.isEmpty() || size.isEmpty()) {
            return Optional.empty();
        }
        var points = pointsSinceShrink(course.sizes());
        return SteadyGrowth.of(points, Past.Point::at, Past.Point::dbBytes)
                .filter(_ -> size.get() >= points.getLast().dbBytes())
                .map(growth -> new Trend(
                        member,
                        points.getFirst(),
                        points.getLast(),
                        quota.get(),
                        growth,
                        growth.timeFor(quota.get() - size.get())));
    }

    private static List<Past.Point> pointsSinceShrink(List<Past.Point> points) {
        var from = Math.max(0, points.size() - 1);
        while (from > 0 && points.get(from - 1).dbBytes() <= points.get(from).dbBytes()) {
            from--;
        }
        return points.subList(from, points.size());
    }

    private static Finding toFinding(Trend trend) {

        var presses =
                trend.left().compareTo(WARNING_HORIZON) <= 0 && trend.growth().canForesee(trend.left());
        var growth = "The database of " + trend.member().host() + " grew from "
                + Amounts.bytes(trend.first().dbBytes()) + " to "
                + Amounts.bytes(trend.last().dbBytes()) + " in "
                + Amounts.roughly(trend.growth().history())
                + ". Its quota is "
                + Amounts.bytes(trend.quota()) + ".";
        return QUOTA_SOON
                .inCluster("At its current growth rate, the database will reach its quota in "
                        + Amounts.roughly(Comparators.max(trend.left(), Duration.ofMinutes(2))) + ".")
                .as(presses ? Severity.WARNING : Severity.NOTE)
                .shownBy(Clue.read(trend.last().at(), growth))
                .meaning("At the quota etcd refuses all writes.")
                .curedBy(new Cure.Command("See what fills the database.", BotCommand.SPACE));
    }
}
