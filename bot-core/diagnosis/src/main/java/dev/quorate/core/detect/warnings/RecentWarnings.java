package dev.quorate.core.detect.warnings;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.logs.ParsedLine;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.PeerLines;
import dev.quorate.core.detect.load.SlowDiskDetector;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.text.Amounts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shows the few kinds of warning that stand out in the members' logs of the last hour. It names no cause, so it
/// needs no pattern for a line: lines are of one kind if they differ only in their numbers and their quoted requests.
public final class RecentWarnings {
    public static final Code CODE = new Code("recent-warnings", Layer.UNKNOWN, Severity.NOTE);

    /// A minor line is shown from this many in an hour on.
    static final int MIN_MINOR_COUNT = 30;

    private static final int MAX_KINDS = 5;
    private static final int MAX_SLOWNESS_KINDS = 2;
    private static final int MAX_CALLERS = 2;

    /// Any slowness brings these about, so they tell less than a line that names what was slow.
    private static final LogPattern SLOWNESS_LINE = LogPattern.of("took too long", "failed to send out heartbeat")
            .orFrom("etcd v3.4.23 etcdserver/raft.go", "server is likely overloaded")
            .orFrom("etcd v3.5.16 server/etcdserver/v3_server.go", "timed out waiting for read index")
            .orFrom("etcd v3.5.16 server/etcdserver/server.go", "check current member's leadership");

    /// A client that goes away, an expired token, one retry or one lost race is no news by itself.
    private static final LogPattern MINOR_LINE = LogPattern.from(
                    "etcd v3.5.16 server/etcdserver/api/v3rpc/watch.go", "^failed to (send|receive) .* gRPC stream")
            // A client in Java gives up a handshake, as the bot does when its start is slow.
            .orFrom("etcd v3.5.16 server/embed/config_logging.go", "^rejected connection.*tls: bad record MAC")
            .orFrom("etcd v3.4.23 auth/store.go", "^invalid auth token")
            .orFrom("etcd v3.4.23 auth/jwt.go", "(?i)^failed to parse (a )?JWT token")
            .orFrom("etcd v3.4.23 etcdserver/util.go", "^failed to apply request.*(lease not found|has been compacted)")
            .orFrom("etcd v3.4.23 etcdserver/server.go", "^failed to revoke .*lease not found")
            .orFrom("grpc-go v1.83.2 server.go", "grpc: Server.processUnaryRPC failed to write status")
            .orFrom(
                    "etcd v3.5.16 server/etcdserver/v3_server.go",
                    "^waiting for ReadIndex",
                    "^ignored out-of-date read index")
            .orFrom("etcd v3.4.23 etcdserver/raft.go", "server is likely overloaded");

    private static final LogPattern ERROR_LINE = LogPattern.of("^").atLeast(ParsedLine.Level.ERROR);
    private static final LogPattern SOURCE_FILE =
            LogPattern.of(" caller=([^:]+)").reading("caller");

    private static final Pattern BELOW_A_SECOND = Pattern.compile("(\\(|timeout for )[\\d.]+(ms|µs)[),]");
    private static final Pattern VARYING_PARTS =
            Pattern.compile("(?<=request )\".*\"|(?<=token: ).*|[0-9a-f]*\\d[0-9a-f.]*(ms|s|µs)?");

    /// A sample of one member's log. `at` is by the bot's clock.
    private record Logged(Address host, Instant at, LogLine line, long count) {
        boolean isMinor() {
            return MINOR_LINE.matches(line)
                    || (SLOWNESS_LINE.matches(line)
                            && BELOW_A_SECOND.matcher(line.gist()).find());
        }
    }

    private record Kind(List<Logged> samples) {
        long count() {
            return samples.stream().mapToLong(Logged::count).sum();
        }

        /// The newest line, unless that is minor and an older one is not.
        Logged example() {
            return samples.stream()
                    .max(Comparator.comparing((Logged one) -> !one.isMinor()).thenComparing(Logged::at))
                    .orElseThrow();
        }

        boolean standsOut() {
            return !example().isMinor() || count() >= MIN_MINOR_COUNT;
        }

        boolean isOnlySlowness() {
            return example().isMinor() || SLOWNESS_LINE.matches(example().line());
        }

        /// The file of etcd's source that has logged it, or else its words.
        String origin() {
            var line = example().line();
            return SOURCE_FILE.find(line).map(found -> found.group(1)).orElse(toKind(line.gist()));
        }

        Clue toClue() {
            var hosts = samples.stream().map(Logged::host).distinct().sorted().toList();
            var last = samples.stream()
                    .map(Logged::at)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            var times = count() == 1 ? "once" : Amounts.groupThousands(count()) + " times";
            return new Clue(
                    last,
                    times + " on " + Amounts.list(hosts) + describeCallers() + ": "
                            + example().line().gist(),
                    true);
        }

        private String describeCallers() {
            var callers = samples.reversed().stream()
                    .flatMap(one -> PeerLines.REJECTED_CALLER.find(one.line()).stream())
                    .map(found -> found.group(1))
                    .distinct()
                    .toList();
            var named = callers.stream().limit(MAX_CALLERS).collect(Collectors.joining(" and "));
            return callers.isEmpty() ? "" : ", from " + named + (callers.size() > MAX_CALLERS ? " and others" : "");
        }
    }

    private RecentWarnings() {}

    /// Returns empty if nothing stands out. A kind of line that a `shown` finding quotes for its host is left out.
    public static Optional<Finding> detect(ClusterState seen, List<Finding> shown) {
        var routine = new RoutineWarnings(seen);
        var logged = new ArrayList<Logged>();
        var counted = new ArrayList<Clue>();
        var cutShort = new ArrayList<Address>();
        for (var member : ObservedMember.all(seen)) {
            var log = RoutineWarnings.logOf(member);
            // A log without a warning may be one that etcd does not write to.
            if (log.stream()
                    .flatMap(read -> read.samples().stream())
                    .noneMatch(sample -> sample.line().source() == LogLine.Source.ETCD)) {
                counted.addAll(RisenCounters.find(member));
            }
            if (log.isEmpty()) {
                continue;
            }
            if (!log.get().isWhole()) {
                cutShort.add(member.host());
            }
            for (var sample : routine.findUnusual(log.get(), member)) {
                var at = sample.line().at().minus(member.skew());
                logged.add(new Logged(member.host(), at, sample.line(), sample.count()));
            }
        }
        var kinds = rankKinds(logged, shown);
        if (kinds.isEmpty() && counted.isEmpty()) {
            return Optional.empty();
        }
        var surplus = kinds.stream()
                .filter(Kind::isOnlySlowness)
                .skip(MAX_SLOWNESS_KINDS)
                .toList();
        var evidence = Stream.concat(
                        kinds.stream().filter(kind -> !surplus.contains(kind)).map(Kind::toClue), counted.stream())
                .limit(MAX_KINDS)
                .toList();
        var summary = kinds.isEmpty()
                ? "I have no warnings from etcd's log, but these of its counters have risen:"
                : "etcd has logged warnings in the last hour. Each line has the time of the last one of its kind:";
        return Optional.of(CODE.inCluster(summary)
                .shownBy(evidence)
                .meaning(describeMeaning(kinds, kinds.size() + counted.size() - evidence.size(), cutShort)));
    }

    public static boolean isAmong(List<Finding> findings) {
        return findings.stream().anyMatch(finding -> finding.code().equals(CODE));
    }

    /// Returns the paragraph for this kind of finding; none if it is not among them.
    public static List<Report.Row> describeAmong(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.code().equals(CODE))
                .flatMap(finding -> Stream.concat(Stream.of(Report.Row.GAP), FindingText.cause(finding).stream()))
                .toList();
    }

    /// Orders the kinds by how much they tell. One part of etcd often logs several kinds for one fault, so each part
    /// gets its first line before any gets a second.
    private static List<Kind> rankKinds(List<Logged> logged, List<Finding> shown) {
        var byKind = logged.stream()
                .filter(one -> shown.stream().noneMatch(finding -> quotes(finding, one)))
                .collect(Collectors.groupingBy(
                        one -> toKind(one.line().gist()), LinkedHashMap::new, Collectors.toList()));
        var origins = new HashSet<String>();
        var isFirstOfOrigin = byKind.values().stream()
                .map(Kind::new)
                .filter(Kind::standsOut)
                .sorted(Comparator.comparing(Kind::isOnlySlowness)
                        .thenComparing(
                                kind -> !ERROR_LINE.matches(kind.example().line()))
                        .thenComparing(Comparator.comparingLong(Kind::count).reversed()))
                .collect(Collectors.partitioningBy(kind -> origins.add(kind.origin())));
        return Stream.of(true, false)
                .flatMap(first -> isFirstOfOrigin.getOrDefault(first, List.of()).stream())
                .toList();
    }

    private static boolean quotes(Finding finding, Logged one) {
        return finding.isOn(one.host())
                && finding.evidence().stream()
                        .anyMatch(clue -> clue.quoted()
                                && toKind(clue.text()).equals(toKind(one.line().gist())));
    }

    private static String toKind(String message) {
        return VARYING_PARTS.matcher(message).replaceAll("");
    }

    private static String describeMeaning(List<Kind> kinds, int leftOut, List<Address> cutShort) {
        var sentences = new ArrayList<String>();
        var stalled = kinds.stream()
                .flatMap(kind -> kind.samples().stream())
                .filter(one -> SlowDiskDetector.SLOW_SYNC_LINE.matches(one.line()))
                .map(Logged::host)
                .distinct()
                .sorted()
                .toList();
        if (!stalled.isEmpty()) {
            sentences.add("The disk of " + Amounts.list(stalled) + " has stalled: etcd waited over 1 s for fsync.");
        }
        if (leftOut > 0) {
            sentences.add("I left out " + Amounts.count(leftOut, "more kind") + ".");
        }
        if (!cutShort.isEmpty()) {
            sentences.add("I could not read the whole hour of the log on " + Amounts.list(cutShort) + ".");
        }
        sentences.add("Compare these times with those of your problem before you take one of them for its cause.");
        return String.join(" ", sentences);
    }
}
