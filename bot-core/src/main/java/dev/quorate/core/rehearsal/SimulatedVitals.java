package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.Contact;
import dev.quorate.core.cluster.Contents;
import dev.quorate.core.cluster.Credentials;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Metric;
import dev.quorate.core.cluster.Metrics;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Vitals;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The vitals of simulated members: a quick disk, few clients, no TLS.
final class SimulatedVitals {

    private SimulatedVitals() {}

    static Vitals read(
            Url endpoint,
            Set<Vitals.Part> parts,
            SimulationState world,
            SimulatedDatabaseFiles databases,
            Instant now) {
        var member = world.memberAt(endpoint);
        var answering = member.filter(SimulatedMember::answersClients);
        var blocked = databases.isBlocked(endpoint.address());
        Contact port = member.isEmpty() ? new Contact.Refused() : new Contact.Open();
        return new Vitals(
                        Credentials.NONE,
                        port,
                        Optional.empty(),
                        answering.filter(_ -> parts.contains(Vitals.Part.METRICS)).stream()
                                .map(one -> metrics(one.data, databases.quotaOf(one), blocked, now))
                                .toList())
                .holding(
                        answering.isPresent() && !blocked
                                ? databases.readContents(endpoint.address(), parts)
                                : Contents.UNKNOWN);
    }

    private static Metrics metrics(SimulatedMemberData data, long quota, boolean blocked, Instant now) {
        var entries = data.index;
        var revision = data.revision;
        var values = new HashMap<Metrics.Series, Double>();
        Map.of(
                        Metric.QUOTA,
                        quota,
                        Metric.DEFRAGMENTING,
                        blocked ? 1L : 0L,
                        Metric.COMMITTED,
                        entries,
                        Metric.APPLIED,
                        entries,
                        Metric.WAL_FSYNC,
                        entries,
                        Metric.REVISION,
                        revision,
                        Metric.KEYS,
                        data.newest.keys,
                        Metric.LEADER_CHANGES,
                        1L,
                        Metric.OPEN_FILES,
                        32L,
                        Metric.MOST_FILES,
                        65_536L)
                .forEach((metric, value) -> values.put(
                        new Metrics.Series(metric, MemberId.NOBODY, Double.POSITIVE_INFINITY), (double) value));
        values.put(new Metrics.Series(Metric.WAL_FSYNC, MemberId.NOBODY, 0.004), (double) entries);
        values.put(new Metrics.Series(Metric.COMPACTED, MemberId.NOBODY, Double.POSITIVE_INFINITY), (double)
                data.compacted);
        data.clusterVersion.ifPresent(version -> values.put(
                new Metrics.Series(Metric.CLUSTER_VERSION, MemberId.NOBODY, Double.POSITIVE_INFINITY),
                (double) version.minor()));
        return new Metrics(now, values);
    }
}
