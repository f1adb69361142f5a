package dev.quorate.core.cluster.metrics;

import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// One sample of a member's `/metrics`, reduced to each [Metric].
public record Metrics(Instant at, Map<Series, Double> values) {
    private static final int MAX_SERIES = 2000;
    private static final int MAX_LINE_LENGTH = 300;
    private static final String BUCKET_SUFFIX = "_bucket";
    private static final Pattern SAMPLE_LINE =
            Pattern.compile("([a-z_]+?)(_bucket)?(\\{[^}]*+})? (-?\\d++(?:\\.\\d++)?(?:e[+-]\\d\\d?)?)(?: \\d++)?");
    private static final Pattern PEER_LABEL = Pattern.compile("(?:To|Remote)=\"([0-9a-f]{1,16})\"");
    private static final Pattern MINOR_VERSION_LABEL = Pattern.compile("cluster_version=\"3\\.(\\d{1,3})[\".]");
    private static final Pattern BUCKET_LABEL = Pattern.compile("le=\"(\\d++(?:\\.\\d++)?)\"");
    private static final String METHOD_LABEL = "method=\"";
    private static final Map<String, Metric> BY_KEY =
            Arrays.stream(Metric.values()).collect(Collectors.toUnmodifiableMap(Metric::key, metric -> metric));

    /// `peer` is NOBODY unless the metric is kept for each peer. `upTo` is the upper bound of a histogram's bucket in
    /// seconds, and infinite for all else.
    public record Series(Metric metric, MemberId peer, double upTo) {}

    public Metrics {
        values = CompactMetricsMap.copyOf(values);
    }

    /// Reads Prometheus' text format. Empty if the text does not come from an etcd server.
    public static Optional<Metrics> parse(Instant at, String text) {
        var values = new HashMap<Series, Double>();
        text.lines()
                .filter(line -> line.length() <= MAX_LINE_LENGTH && isWanted(line))
                .map(SAMPLE_LINE::matcher)
                .filter(line -> line.matches()
                        && findMetric(line.group(1), line.group()).isPresent())
                .limit(MAX_SERIES)
                .forEach(line -> values.merge(
                        parseSeries(line),
                        parseValue(line),
                        line.group(1).matches("grpc_.*|etcd_cluster_version") ? Double::sum : (_, later) -> later));
        return Optional.of(new Metrics(at, values))
                .filter(read -> read.of(Metric.COMMITTED).isPresent());
    }

    /// Most lines are of other metrics, and the pattern is slow.
    private static boolean isWanted(String line) {
        var labels = line.indexOf('{');
        var name = line.substring(0, Math.max(0, labels >= 0 ? labels : line.indexOf(' ')));
        return findMetric(
                        name.endsWith(BUCKET_SUFFIX) ? name.substring(0, name.length() - BUCKET_SUFFIX.length()) : name,
                        line)
                .isPresent();
    }

    private static Optional<Metric> findMetric(String name, String line) {
        var label = name.startsWith("grpc_") || name.startsWith("etcd_http_") ? line.indexOf(METHOD_LABEL) : -1;
        var from = label + METHOD_LABEL.length();
        var method = label < 0 ? "" : line.substring(from, Math.max(from, line.indexOf('"', from)));
        return Optional.ofNullable(BY_KEY.get(name + method));
    }

    /// etcd has a series for each version that the cluster has had, with 1 for the present one and 0 for the others.
    private static double parseValue(MatchResult line) {
        var minor = findLabel(MINOR_VERSION_LABEL, Objects.requireNonNullElse(line.group(3), ""));
        return Double.parseDouble(line.group(4)) * minor.map(Integer::parseInt).orElse(1);
    }

    private static Series parseSeries(MatchResult line) {
        var labels = Objects.requireNonNullElse(line.group(3), "");
        return new Series(
                findMetric(line.group(1), labels).orElseThrow(),
                findLabel(PEER_LABEL, labels).flatMap(MemberId::parse).orElse(MemberId.NOBODY),
                findLabel(BUCKET_LABEL, labels).map(Double::parseDouble).orElse(Double.POSITIVE_INFINITY));
    }

    private static Optional<String> findLabel(Pattern label, String labels) {
        return label.matcher(labels).results().findFirst().map(found -> found.group(1));
    }

    public Optional<Long> of(Metric metric) {
        return of(metric, MemberId.NOBODY);
    }

    public Optional<Long> of(Metric metric, MemberId peer) {
        return Optional.ofNullable(values.get(new Series(metric, peer, Double.POSITIVE_INFINITY)))
                .map(Math::round);
    }

    /// Whether the member has no connection to this one of `members`. etcd has no series for a peer that it has
    /// never reached, and old releases have none at all.
    public boolean lacksPeer(MemberId peer, List<Member> members) {
        return of(Metric.ACTIVE_PEERS, peer).orElse(0L) == 0
                && members.stream()
                        .anyMatch(member -> of(Metric.ACTIVE_PEERS, member.id()).isPresent());
    }

    public boolean has(Metric metric) {
        return values.keySet().stream().anyMatch(series -> series.metric() == metric);
    }

    public Optional<Instant> started() {
        return of(Metric.STARTED).map(Instant::ofEpochSecond);
    }

    public Histogram timesOf(Metric metric) {
        return timesOf(metric, MemberId.NOBODY);
    }

    public Histogram timesOf(Metric metric, MemberId peer) {
        var buckets = new TreeMap<Double, Long>();
        values.forEach((series, count) -> {
            if (series.metric() == metric && series.peer().equals(peer)) {
                buckets.put(series.upTo(), Math.round(count));
            }
        });
        return new Histogram(buckets);
    }

    public Metrics minus(Metrics earlier) {
        return new Metrics(at, CompactMetricsMap.copyOf(values).minus(earlier.values));
    }

    /// Leaves the buckets out.
    @Override
    public String toString() {
        return values.entrySet().stream()
                .filter(entry -> Double.isInfinite(entry.getKey().upTo()))
                .map(entry -> entry.getKey().metric().word()
                        + (entry.getKey().metric() == Metric.LOGINS ? "/Authenticate" : "")
                        + (entry.getKey().peer().isNobody()
                                ? ""
                                : "/" + entry.getKey().peer())
                        + "=" + Math.round(entry.getValue()))
                .sorted()
                .collect(Collectors.joining(" ", at + " ", ""));
    }
}
