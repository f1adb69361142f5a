package dev.quorate.core.cluster;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.ClusterCertificates;
import dev.quorate.core.cluster.hosts.Distribution;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.cluster.keys.OwnKeys;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.remedy.OpenRun;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The diagnostic data of an observation, collected only to find causes. A host or an endpoint has no entry if none
/// of it was read there. A host on which the reading failed has [HostExam#UNREAD].
///
/// - `lostLately`: how long the bot itself has waited for a CPU in the last minute; zero if it hardly did while it
///   asked the members
/// - `manager`: the distribution that the configuration shows, where a decision about the databases needs it
/// - `deletedKeys`: what a request to restore keys would bring back
/// - `ownKeys`: what each member has and another lacks, if they hold different data and their keys were compared
@Copyable
public record Examination(
        Map<Address, HostExam> hosts,
        Map<Url, Vitals> endpoints,
        List<OpenRun> runs,
        Past past,
        Duration lostLately,
        ClusterCertificates certificates,
        Optional<Distribution> manager,
        Map<MemberId, OwnKeys> ownKeys,
        Optional<DeletedKeys> deletedKeys)
        implements ExaminationBuilder.With {

    public static final Examination NONE = new Examination(
            Map.of(),
            Map.of(),
            List.of(),
            Past.NONE,
            Duration.ZERO,
            ClusterCertificates.NONE,
            Optional.empty(),
            Map.of(),
            Optional.empty());

    public Examination {
        hosts = Map.copyOf(hosts);
        endpoints = Map.copyOf(endpoints);
        runs = List.copyOf(runs);
        ownKeys = Map.copyOf(ownKeys);
    }

    public Examination withHost(Address host, HostExam read) {
        var all = new HashMap<>(hosts);
        all.put(host, read);
        return withHosts(all);
    }

    /// The one run that holds the cluster, if there is one.
    public Optional<OpenRun> underWay() {
        return runs.stream().filter(OpenRun::isUnderWay).findFirst();
    }

    public Optional<HostExam> of(Address host) {
        return Optional.ofNullable(hosts.get(host)).filter(read -> !read.isUnread());
    }

    public Optional<Vitals> of(Url endpoint) {
        return Optional.ofNullable(endpoints.get(endpoint));
    }

    /// Returns the latest sample of each endpoint's metrics.
    public Stream<Metrics> latestSamples() {
        return endpoints.values().stream().flatMap(vitals -> vitals.latest().stream());
    }

    public Optional<Long> findMetric(Url endpoint, Metric metric) {
        return of(endpoint).flatMap(Vitals::latest).flatMap(sample -> sample.of(metric));
    }

    /// Returns the last lines of the log on this host, the oldest first; none if it was not read.
    public List<LogLine> log(Address host) {
        return of(host).map(HostExam::log).orElse(List.of());
    }

    /// Whether another member is connected to this one; empty if none tells. etcd lists only the peers that it has met
    /// since
    /// its start.
    public Optional<Boolean> hasActivePeers(Member member) {
        return latestSamples()
                .filter(sample -> sample.has(Metric.ACTIVE_PEERS))
                .map(sample -> sample.of(Metric.ACTIVE_PEERS, member.id()).orElse(0L) > 0)
                .reduce(Boolean::logicalOr);
    }
}
