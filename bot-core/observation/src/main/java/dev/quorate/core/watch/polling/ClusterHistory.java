package dev.quorate.core.watch.polling;

import dev.quorate.core.assessment.backups.KeyLoss;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.ReachabilityText;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.keys.KeyHistory;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The recent history of one cluster. Its size is fixed.
public final class ClusterHistory {

    private static final Duration POINT_INTERVAL = Duration.ofSeconds(30);
    private static final int MAX_POINTS = 120;
    private static final Duration POINT_RETENTION = POINT_INTERVAL.multipliedBy(MAX_POINTS);
    private static final int MAX_SIZE_POINTS = 48;
    private static final Duration SIZE_RETENTION = Duration.ofDays(3);
    private static final Duration REVISION_INTERVAL = Duration.ofSeconds(10);

    private static final int MAX_EVENTS = 30;
    private static final int MAX_COUNTER_SAMPLES = 4;
    private static final Duration COUNTER_INTERVAL = POINT_RETENTION.dividedBy(MAX_COUNTER_SAMPLES);

    /// Tells which endpoint is dialed, because the name that an observation has for it may change.
    private final UnaryOperator<Url> toDialedUrl;

    private final Map<Url, MemberSeries> byEndpoint = new HashMap<>();
    /// What the last bot had of the endpoints that this one has not observed yet.
    private final Map<String, HistoryRows.Member> restoredSeries = new HashMap<>();

    private final List<Past.Event> events = new ArrayList<>();
    private long eventsNoted;
    private Optional<String> leader = Optional.empty();
    private List<Alarm.Kind> alarms = List.of();
    private boolean lostQuorum;
    private Optional<ClusterKeyCount> lastKeyCount = Optional.empty();
    private Optional<Past.Deletion> deletion = Optional.empty();

    private final List<ChangeLogState.Position> revisions = new ArrayList<>();

    private record ClusterKeyCount(ClusterId cluster, KeyCount count) {}

    public ClusterHistory(UnaryOperator<Url> toDialedUrl) {
        this.toDialedUrl = toDialedUrl;
    }

    private static final class MemberSeries {
        private final List<Past.Point> recent = new ArrayList<>();
        private final List<Past.Point> sizes = new ArrayList<>();
        private final List<Metrics> counters = new ArrayList<>();
        private Address host;
        private long secondsBetweenSizes = 60;
        private int fsyncMillis = Past.Point.NOT_READ;
        private Optional<Instant> startedAt = Optional.empty();

        MemberSeries(Address host) {
            this.host = host;
        }

        Past.Course toCourse() {
            return new Past.Course(recent, sizes, counters.stream().findFirst());
        }
    }

    public synchronized Past past() {
        var members = new HashMap<Address, Past.Course>();
        byEndpoint.values().forEach(series -> members.put(series.host, series.toCourse()));
        return Past.NONE.withMembers(members).withEvents(events).withDeletion(deletion);
    }

    synchronized long eventCount() {
        return eventsNoted;
    }

    synchronized HistoryRows toRows() {
        var members = new HashMap<>(restoredSeries);
        byEndpoint.forEach((endpoint, series) -> members.put(
                endpoint.toString(),
                new HistoryRows.Member(series.toCourse(), Duration.ofSeconds(series.secondsBetweenSizes))));
        return new HistoryRows(members, List.copyOf(events), leader, alarms, lostQuorum, deletion);
    }

    /// Call it before the first observation. Readings that are too old by now, or dated in the future, are left
    /// out.
    synchronized void restore(HistoryRows stored, Instant now) {
        stored.members().forEach((endpoint, member) -> {
            var course = new Past.Course(
                    newerThan(POINT_RETENTION, now, member.course().recent()),
                    newerThan(SIZE_RETENTION, now, member.course().sizes()),
                    Optional.empty());
            restoredSeries.put(endpoint, new HistoryRows.Member(course, member.betweenSizes()));
        });
        events.addAll(stored.events());
        deletion = stored.deletion();
        // What has changed during a long absence would be dated now.
        if (restoredSeries.values().stream()
                .anyMatch(member -> !member.course().recent().isEmpty())) {
            leader = stored.leader();
            alarms = stored.alarms();
            lostQuorum = stored.lostQuorum();
        }
    }

    private static List<Past.Point> newerThan(Duration age, Instant now, List<Past.Point> points) {
        return points.stream()
                .filter(point ->
                        point.at().isAfter(now.minus(age)) && !point.at().isAfter(now))
                .toList();
    }

    private MemberSeries newSeries(Url endpoint, Address host) {
        var series = new MemberSeries(host);
        Optional.ofNullable(restoredSeries.get(endpoint.toString())).ifPresent(member -> {
            series.recent.addAll(member.course().recent());
            series.sizes.addAll(member.course().sizes());
            series.secondsBetweenSizes = member.betweenSizes().toSeconds();
        });
        return series;
    }

    /// `sampled`: the observation's metrics are new.
    synchronized void addObservation(ClusterState seen, boolean sampled) {
        var asked = seen.endpoints().stream()
                .map(view -> toDialedUrl.apply(view.endpoint()))
                .toList();
        byEndpoint.keySet().retainAll(asked);
        var changed = new ArrayList<EndpointView>();
        for (var view : seen.endpoints()) {
            var host = seen.nameOf(view);
            var series = byEndpoint.computeIfAbsent(
                    toDialedUrl.apply(view.endpoint()), endpoint -> newSeries(endpoint, host));
            series.host = host;
            if (sampled) {
                seen.exam().of(view.endpoint()).ifPresent(vitals -> addMetrics(series, vitals, seen.at()));
            }
            var point = toPoint(view, series, seen.at());
            if (!series.recent.isEmpty() && series.recent.getLast().up() != point.up()) {
                changed.add(view);
            }
            addPoint(series, point);
        }
        ReachabilityText.describeChanges(changed, seen)
                .forEach(text -> addEvent(seen.at().truncatedTo(ChronoUnit.SECONDS), text));
        restoredSeries.clear();
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear) {
            noteRevision(clear.revision(), seen.at());
        }
    }

    private void noteRevision(long revision, Instant at) {
        if (!revisions.isEmpty() && revision < revisions.getLast().revision()) {
            // After a restore or a loss, the old revisions name other data.
            revisions.clear();
        }
        if (revisions.isEmpty()
                || (revision > revisions.getLast().revision()
                        && !at.isBefore(revisions.getLast().at().plus(REVISION_INTERVAL)))) {
            appendBounded(revisions, new ChangeLogState.Position(revision, at), MAX_POINTS);
        }
    }

    /// Returns the last revision that was noted by this time. These notes are not stored.
    public synchronized Optional<ChangeLogState.Position> findRevisionAt(Instant time) {
        return revisions.reversed().stream()
                .filter(noted -> !noted.at().isAfter(time))
                .findFirst();
    }

    private static Past.Point toPoint(EndpointView view, MemberSeries series, Instant at) {
        var none = Past.Point.NOT_READ;
        return view instanceof EndpointView.Answered(_, var evidence, var status, var reading)
                ? new Past.Point(
                        at.getEpochSecond(),
                        true,
                        status.isLeader(),
                        reading instanceof EndpointView.Current
                                ? (int) evidence.took().toMillis()
                                : none,
                        series.fsyncMillis,
                        status.dbBytes(),
                        status.dbInUseBytes() == 0 ? none : status.dbInUseBytes())
                : new Past.Point(at.getEpochSecond(), false, false, none, none, none, none);
    }

    private void addPoint(MemberSeries series, Past.Point point) {
        var before = series.recent.isEmpty() ? point : series.recent.getLast();
        if (series.recent.isEmpty()
                || before.up() != point.up()
                || before.serves() != point.serves()
                || before.leader() != point.leader()
                || Math.abs(point.second() - before.second()) >= POINT_INTERVAL.toSeconds()) {
            appendBounded(series.recent, point, MAX_POINTS);
            if (point.up()) {
                addSizePoint(series, point);
            }
        }
    }

    /// When the list is full, every other point goes, and new ones come half as often.
    private static void addSizePoint(MemberSeries series, Past.Point point) {
        var sizes = series.sizes;
        if (!sizes.isEmpty() && point.second() - sizes.getLast().second() < series.secondsBetweenSizes) {
            return;
        }
        if (sizes.size() == MAX_SIZE_POINTS
                && series.secondsBetweenSizes * 2 * MAX_SIZE_POINTS <= SIZE_RETENTION.toSeconds()) {
            for (var index = MAX_SIZE_POINTS - 1; index > 0; index -= 2) {
                sizes.remove(index);
            }
            series.secondsBetweenSizes *= 2;
        }
        appendBounded(sizes, point, MAX_SIZE_POINTS);
    }

    private void addMetrics(MemberSeries series, Vitals vitals, Instant at) {
        var startedAt = vitals.latest().flatMap(Metrics::started);
        if (startedAt.isPresent()) {
            if (series.startedAt.isPresent() && !series.startedAt.equals(startedAt)) {
                addEvent(at, "etcd on " + series.host + " was restarted.");
            }
            series.startedAt = startedAt;
        }
        if (series.counters.isEmpty()
                || !at.isBefore(series.counters.getLast().at().plus(COUNTER_INTERVAL))) {
            vitals.latest().ifPresent(sample -> appendBounded(series.counters, sample, MAX_COUNTER_SAMPLES));
        }
        var syncs = vitals.gained().map(gain -> gain.timesOf(Metric.WAL_FSYNC)).filter(times -> times.count() > 0);
        series.fsyncMillis =
                syncs.map(times -> (int) times.nearlyAllWithin().toMillis()).orElse(Past.Point.NOT_READ);
    }

    synchronized void noteLeaderAndAlarms(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)) {
            var isAnyServing = seen.answered().stream().anyMatch(EndpointView.Answered::isServing);
            if (!lostQuorum && leader.isPresent() && !seen.answered().isEmpty() && !isAnyServing) {
                addEvent(seen.at(), "No member that Quorate reached could serve a read.");
                lostQuorum = true;
            }
            return;
        }
        if (lostQuorum) {
            addEvent(seen.at(), "Reads worked again.");
            lostQuorum = false;
        }
        var now = clear.member(clear.leader()).map(Member::where);
        if (now.isPresent()) {
            if (leader.isPresent() && !leader.equals(now)) {
                addEvent(seen.at(), "The leader changed from " + leader.get() + " to " + now.get() + ".");
            }
            leader = now;
        }
        var raised = clear.alarms().stream().map(Alarm::kind).distinct().toList();
        raised.stream()
                .filter(kind -> !alarms.contains(kind))
                .forEach(kind -> addEvent(seen.at(), "The alarm " + kind + " was raised."));
        alarms = raised;
    }

    /// Returns the fall, if the observation's new metrics show that most keys are gone since the last ones.
    synchronized Optional<KeyFall> noteKeys(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)) {
            return Optional.empty();
        }
        var before =
                lastKeyCount.filter(then -> then.cluster().equals(clear.id())).map(ClusterKeyCount::count);
        var now = KeyLoss.history(seen).map(KeyHistory::now);
        now.ifPresent(count -> {
            lastKeyCount = Optional.of(new ClusterKeyCount(clear.id(), count));
            deletion = deletion.filter(then -> then.fall().before().isHalvedAt(count));
        });
        return before.flatMap(had -> now.filter(has -> had.isHalvedAt(has) && has.revision() > had.revision())
                .map(has -> KeyFall.of(had, has, wasRangeDelete(seen, had, has))));
    }

    /// etcd counts one deletion for each key that goes alone or with its lease, and one for a whole range. Without that
    /// counter, only the revisions tell.
    private static boolean wasRangeDelete(ClusterState seen, KeyCount had, KeyCount has) {
        // A member that caught up from a snapshot has counted no deletion, so the least figure holds.
        var uncounted = seen.exam().endpoints().values().stream()
                .flatMap(vitals -> vitals.gained().stream())
                .filter(gain -> -2 * gain.of(Metric.KEYS).orElse(0L) > had.keys())
                .filter(gain -> gain.of(Metric.DELETES).isPresent() || had.fellInBulkTo(has))
                .mapToLong(gain -> -gain.of(Metric.KEYS).orElse(0L)
                        - gain.of(Metric.DELETES).orElse(0L))
                .min();
        return 4 * uncounted.orElse(0) > had.keys();
    }

    synchronized Optional<Past.Deletion> lastDeletion() {
        return deletion;
    }

    synchronized void noteDeletion(Instant at, KeyFall fall) {
        deletion = lastKeyCount.map(now -> new Past.Deletion(at, now.cluster(), fall));
        var change = "from " + fall.before().keys() + " to " + fall.after().keys();
        addEvent(at, "The number of keys fell " + change + ".");
    }

    private void addEvent(Instant at, String text) {
        appendBounded(events, new Past.Event(at, text), MAX_EVENTS);
        eventsNoted++;
    }

    private static <T> void appendBounded(List<T> list, T newest, int most) {
        list.add(newest);
        if (list.size() > most) {
            list.removeFirst();
        }
    }
}
