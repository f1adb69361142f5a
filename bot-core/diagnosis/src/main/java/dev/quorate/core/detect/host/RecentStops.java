package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.StartLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/// How often a member that serves now has stopped serving lately. A start that failed is no stop, so a crash loop that
/// was repaired does not count. Neither does anything from before the last change of its settings.
///
/// - `last`: what its host has logged of the last one
record RecentStops(int count, Kind kind, Optional<LogLine> last) {

    /// A patch night restarts a member for its package, for a library and for the kernel.
    private static final int MIN_STOPS = 4;

    private static final Duration WINDOW = Duration.ofMinutes(30);

    /// After this time kubelet forgets the failures of a container too.
    private static final Duration CALM = Duration.ofMinutes(10);

    private static final LogPattern ORDERED_STOP_LINE = LogPattern.of("^Stopping ");
    private static final LogPattern END_LINE = ORDERED_STOP_LINE
            .or(StartLog.EXIT_LINE)
            .orFrom("systemd", "Deactivated successfully", ": Succeeded", "Scheduled restart job");
    private static final LogPattern BACK_OFF_LINE =
            LogPattern.from("kubelet", "back-off (?:(\\d)m)?(\\d{1,2})s restarting failed container=etcd ");

    /// kubelet waits this long after the second stop, and twice as long after each later one.
    private static final int FIRST_BACK_OFF_SECONDS = 10;

    enum Kind {
        /// Nobody asked systemd or Kubernetes for them, and each time that started etcd again.
        BY_ITSELF,
        /// systemd was asked at regular intervals.
        BY_TIMER,
        /// People or plans may have meant them.
        UNKNOWN
    }

    /// Empty unless there were many, and the last one is recent.
    static Optional<RecentStops> find(ObservedMember member) {
        var host = ObservedHost.at(member.host(), member.seen());
        return host.flatMap(one -> findInJournal(one).or(() -> findInBackOff(one)))
                .or(() -> findInWatch(member, host));
    }

    private static Optional<RecentStops> findInJournal(ObservedHost host) {
        var ends = new ArrayList<LogLine>();
        var isServing = false;
        for (var line :
                host.inspection().map(exam -> exam.timeline().lifecycle()).orElse(List.of())) {
            if (StartLog.READY_LINE.matches(line)) {
                isServing = true;
            } else if (isServing && END_LINE.matches(line)) {
                isServing = false;
                ends.add(line);
            }
        }
        ends.removeIf(line -> host.hasNewSettingsSince(line.at()));
        if (ends.size() < MIN_STOPS) {
            return Optional.empty();
        }
        var newest = ends.subList(ends.size() - MIN_STOPS, ends.size());
        var kind = Kind.UNKNOWN;
        if (newest.stream().allMatch(ORDERED_STOP_LINE::matches) && areRegular(newest)) {
            kind = Kind.BY_TIMER;
        } else if (host.hasUnit(unit -> unit.restarts() >= MIN_STOPS)
                && newest.stream().noneMatch(ORDERED_STOP_LINE::matches)) {
            kind = Kind.BY_ITSELF;
        }
        return Optional.of(new RecentStops(ends.size(), kind, Optional.of(ends.getLast())));
    }

    /// Whether the longest interval is at most a quarter longer than the shortest.
    private static boolean areRegular(List<LogLine> stops) {
        var intervals = IntStream.range(1, stops.size())
                .mapToLong(at -> Duration.between(
                                stops.get(at - 1).at(), stops.get(at).at())
                        .toMillis())
                .summaryStatistics();
        return 4 * intervals.getMax() <= 5 * intervals.getMin();
    }

    /// kubelet keeps only the log of the last container that has ended. That one must have served.
    private static Optional<RecentStops> findInBackOff(ObservedHost host) {
        var log = new StartLog(host.logLines())
                .filter(line ->
                        line.at().isAfter(host.hostTime().minus(WINDOW)) && !host.hasNewSettingsSince(line.at()));
        var backOff = log.find(BACK_OFF_LINE).orElse(null);
        if (backOff == null || backOff.line().at().plus(CALM).isBefore(host.hostTime())) {
            return Optional.empty();
        }
        var served = log.filter(line -> line.at().isBefore(backOff.line().at())).find(StartLog.READY_LINE);
        var seconds = 60 * Integer.parseInt(Objects.requireNonNullElse(backOff.group(1), "0"))
                + Integer.parseInt(backOff.group(2));
        var count = 2;
        for (var wait = FIRST_BACK_OFF_SECONDS; wait < seconds; wait *= 2) {
            count++;
        }
        if (served.isEmpty() || count < MIN_STOPS) {
            return Optional.empty();
        }
        return Optional.of(new RecentStops(count, Kind.BY_ITSELF, Optional.empty()));
    }

    /// The watch sees no host. Of a pod, Kubernetes tells whether its container has ended by itself.
    private static Optional<RecentStops> findInWatch(ObservedMember member, Optional<ObservedHost> host) {
        var now = member.seen().at();
        var course = member.seen().exam().past().members().get(member.host());
        var points = course == null ? List.<Past.Point>of() : course.recent();
        var stops = IntStream.range(1, points.size())
                .filter(at -> points.get(at - 1).serves() && !points.get(at).up())
                .mapToObj(at -> points.get(at).at())
                .filter(time -> time.isAfter(now.minus(WINDOW)))
                .filter(time ->
                        host.filter(one -> one.hasNewSettingsSince(time)).isEmpty())
                .toList();
        if (stops.size() < MIN_STOPS || stops.getLast().plus(CALM).isBefore(now)) {
            return Optional.empty();
        }
        var restarts =
                member.seen().pod(member.host()).flatMap(PodFacts::status).map(PodFacts.Status::restarts);
        var kind = restarts.orElse(0) >= stops.size() ? Kind.BY_ITSELF : Kind.UNKNOWN;
        return Optional.of(new RecentStops(stops.size(), kind, Optional.empty()));
    }
}
