package dev.quorate.core.detect.load;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.PeerLines;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What clients do to a member: huge reads, watches that they do not drain or close, leases that they never give
/// back, and a login for each request.
public final class HeavyClientDetector implements Detector {
    static final Code HUGE_READS = new Code("huge-reads", Layer.LOAD, Severity.WARNING);
    static final Code SLOW_WATCHERS = new Code("watchers-slow", Layer.LOAD, Severity.WARNING);
    static final Code LEASE_LEAK = new Code("leases-leak", Layer.LOAD, Severity.NOTE);
    private static final Code WATCHER_LEAK = new Code("watchers-many", Layer.LOAD, Severity.NOTE);
    private static final Code MANY_LOGINS = new Code("logins-frequent", Layer.LOAD, Severity.NOTE);

    private static final LogPattern RESPONSE_SIZE_FIELDS = LogPattern.of(
                    "response count ?= ?(\\d{1,12}),? response size ?= ?(\\d{1,15})",
                    "range_response_count:(\\d{1,12}) size:(\\d{1,15})")
            .reading("response count", "response size", "response");
    private static final LogPattern CLIENT_FIELD =
            LogPattern.of(" remote ?= ?" + PeerLines.HOST_AND_PORT_REGEX).reading("remote");
    private static final LogPattern KEY_FIELD =
            LogPattern.of("key:\\\\*\"([^\"\\\\]*+)").reading("request", "request content");
    private static final long HUGE_BYTES = 16L << 20;
    private static final long HUGE_KEY_COUNT = 50_000;
    private static final int MIN_REPEATS = 3;
    private static final int MANY_EVENTS = 100;
    private static final int MANY_WATCHERS = 100;
    private static final int MANY_LEASES = 10_000;
    private static final int MIN_LEAKED_WATCHERS = 20_000;

    /// With bcrypt's default cost, these take a fifth of a core.
    private static final int MIN_LOGINS_A_SECOND = 2;

    @Override
    public List<Finding> in(ClusterState seen) {
        var members = ObservedMember.all(seen);
        var found = new ArrayList<Finding>();
        members.forEach(member -> detectHugeReads(member).ifPresent(found::add));
        members.forEach(member -> detectSlowWatchers(member).ifPresent(found::add));
        members.stream()
                .max(Comparator.comparingLong(HeavyClientDetector::countOpenLeases))
                .flatMap(HeavyClientDetector::detectLeaseLeak)
                .ifPresent(found::add);
        detectManyWatchers(seen).forEach(found::add);
        members.forEach(member -> detectFrequentLogins(member).ifPresent(found::add));
        return found;
    }

    /// Watchers that do not keep up have a finding of their own.
    public static Stream<Finding> detectManyWatchers(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .filter(member -> member.latestValue(Metric.WATCHERS).orElse(0L) >= MIN_LEAKED_WATCHERS
                        && detectSlowWatchers(member).isEmpty())
                .map(member -> WATCHER_LEAK
                        .on(
                                member.host(),
                                "Clients hold " + formatValue(member, Metric.WATCHERS) + " watchers on " + member.host()
                                        + ".")
                        .meaning("Each takes memory in etcd until its client cancels it or disconnects. If the number"
                                + " only grows, a client leaks them.")
                        .curedBy(new Cure.ByHand(
                                "On " + member.host()
                                        + ", list the clients. Restart the one that you suspect, and ask again: its"
                                        + " watchers end with its connection. Then have it cancel the watches that it"
                                        + " no longer needs.",
                                socketListCommand(member, ""))));
    }

    private static Optional<Finding> detectFrequentLogins(ObservedMember member) {
        var samples = member.vitals().samples();
        var logins = member.increaseOf(Metric.LOGINS);
        if (samples.size() < 2
                || logins
                        < MIN_LOGINS_A_SECOND
                                * Math.max(
                                        MIN_REPEATS,
                                        Duration.between(
                                                        samples.getFirst().at(),
                                                        samples.getLast().at())
                                                .toSeconds())) {
            return Optional.empty();
        }
        return Optional.of(MANY_LOGINS
                .on(member.host(), "Clients log in to " + member.host() + " again and again.")
                .shownBy(member.sampleEvidence(
                        Amounts.groupThousands(logins) + " logins in the last " + member.describeSampleSpan() + "."))
                .meaning("etcd checks each password with bcrypt, which is slow on purpose: about 100 ms of CPU at the"
                        + " default cost. A client that logs in for each request waits that long each time.")
                .curedBy(new Cure.ByHand(
                        "On " + member.host()
                                + ", list the clients. Have the one whose connections keep changing reuse its etcd"
                                + " client and its token.",
                        socketListCommand(member, ""))));
    }

    private record RangeRead(LogLine line, String prefix, Optional<String> client, long keys, long bytes) {
        static RangeRead of(LogLine line) {
            var sizes = RESPONSE_SIZE_FIELDS.find(line).orElseThrow();
            return new RangeRead(
                    line,
                    firstGroup(KEY_FIELD, line).orElse(""),
                    firstGroup(CLIENT_FIELD, line),
                    Long.parseLong(sizes.group(1)),
                    Long.parseLong(sizes.group(2)));
        }

        private static Optional<String> firstGroup(LogPattern pattern, LogLine line) {
            return pattern.find(line).map(found -> found.group(1));
        }

        /// A read with a limit reports the count of the whole range, and a small size.
        boolean isHuge() {
            return bytes >= HUGE_BYTES || (keys >= HUGE_KEY_COUNT && bytes >= 10 * keys);
        }
    }

    /// etcd may log one read twice, once with its client and once without.
    private static Optional<Finding> detectHugeReads(ObservedMember member) {
        var reads = member.searchLog(RESPONSE_SIZE_FIELDS).stream()
                .map(RangeRead::of)
                .filter(RangeRead::isHuge)
                .toList();
        var groups = new LinkedHashMap<List<Object>, List<RangeRead>>();
        for (var read : reads) {
            groups.computeIfAbsent(List.of(read.prefix(), read.client().isPresent()), _ -> new ArrayList<>())
                    .add(read);
        }
        return groups.values().stream()
                .filter(alike -> alike.size() >= MIN_REPEATS)
                .max(Comparator.comparingLong(
                        alike -> alike.stream().mapToLong(RangeRead::bytes).sum()))
                .map(alike -> hugeReadsFinding(member, alike, reads));
    }

    private static Finding hugeReadsFinding(ObservedMember member, List<RangeRead> alike, List<RangeRead> all) {
        var last = alike.getLast();
        var clients = all.stream()
                .filter(read -> read.prefix().equals(last.prefix()))
                .flatMap(read -> read.client().stream())
                .distinct()
                .limit(MIN_REPEATS)
                .toList();
        var who = clients.isEmpty() ? "a client" : Amounts.list(clients);
        var what = last.prefix().isEmpty() ? "all keys" : "the keys from " + TextEscaper.sanitizeName(last.prefix());
        var evidence = alike.size() + " such reads in the last " + ObservedMember.RECENT_LOG_WINDOW.toMinutes()
                + " minutes. The last had " + Amounts.groupThousands(last.keys()) + " keys and "
                + Amounts.bytes(last.bytes()) + ".";
        var cure = clients.isEmpty()
                ? new Cure.ByHand(
                        "The log names no client. On " + member.host()
                                + ", check which client receives the most data. Have that client paginate its reads, or"
                                + " use a watch instead.",
                        socketListCommand(member, "-i"))
                : new Cure.ByHand("Have the client on " + who + " paginate its reads, or use a watch instead.");
        return HUGE_READS
                .on(member.host(), member.host() + " serves huge reads of " + what + " to " + who + ".")
                .as(member.isRunning() ? Severity.WARNING : Severity.NOTE)
                .shownBy(Clue.read(last.line().at(), evidence))
                .shownBy(Clue.logged(last.line()))
                .meaning("etcd builds each answer in memory. Other requests wait, and it may be OOM-killed.")
                .curedBy(cure);
    }

    private static Optional<Finding> detectSlowWatchers(ObservedMember member) {
        if (!member.holdsInAllSamples(sample -> {
            var slow = sample.of(Metric.SLOW_WATCHERS).orElse(0L);
            return slow >= MANY_WATCHERS
                    || (slow > 0 && sample.of(Metric.PENDING_EVENTS).orElse(0L) >= MANY_EVENTS);
        })) {
            return Optional.empty();
        }
        return Optional.of(SLOW_WATCHERS
                .on(member.host(), "Watchers on " + member.host() + " do not keep up with their events.")
                .shownBy(member.sampleEvidence(formatValue(member, Metric.SLOW_WATCHERS) + " of "
                        + formatValue(member, Metric.WATCHERS) + " watchers are behind, and "
                        + formatValue(member, Metric.PENDING_EVENTS) + " events wait."))
                .meaning("These clients see changes late, and have to start over after the next compaction.")
                .curedBy(new Cure.ByHand(
                        "On " + member.host() + ", list the clients. Suspect one that hangs, or has a"
                                + " large Send-Q. Restart that client, not etcd.",
                        socketListCommand(member, ""))));
    }

    private static long countOpenLeases(ObservedMember member) {
        return member.latestValue(Metric.LEASES_GRANTED).orElse(0L)
                - member.latestValue(Metric.LEASES_REVOKED).orElse(0L);
    }

    private static Optional<Finding> detectLeaseLeak(ObservedMember member) {
        var open = countOpenLeases(member);
        if (open < MANY_LEASES) {
            return Optional.empty();
        }
        var granted = member.increaseOf(Metric.LEASES_GRANTED);
        var grows = granted > 2 * member.increaseOf(Metric.LEASES_REVOKED);
        return Optional.of(LEASE_LEAK
                .inCluster("Clients hold at least " + Amounts.groupThousands(open) + " leases"
                        + (grows ? ", and the number grows." : "."))
                .as(grows ? Severity.WARNING : Severity.NOTE)
                .shownBy(member.sampleEvidence(
                        "Since its start, " + member.host() + " has seen " + formatValue(member, Metric.LEASES_GRANTED)
                                + " leases granted and " + formatValue(member, Metric.LEASES_REVOKED) + " ended."))
                .meaning("Each lease uses memory, and every leader change extends all of them.")
                .curedBy(new Cure.ByHand("Find their owner by their keys, with etcdctl's \"lease list\" and \"lease"
                        + " timetolive --keys\". Do not revoke them blindly: that deletes their keys.")));
    }

    private static String formatValue(ObservedMember member, Metric metric) {
        return Amounts.groupThousands(member.latestValue(metric).orElse(0L));
    }

    private static String socketListCommand(ObservedMember member, String flag) {
        return command(
                ("ss -tn " + flag).strip() + " state established",
                "( sport = :" + member.view().endpoint().port() + " )");
    }
}
