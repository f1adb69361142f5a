package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.Contents;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import java.time.Instant;
import java.util.HashMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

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
        var metrics = answering
                .filter(_ -> parts.contains(Vitals.Part.METRICS))
                .map(one -> metrics(one, databases, blocked, now));
        var contents = answering.isPresent() && !blocked
                ? databases.readContents(endpoint.address(), parts)
                : Contents.UNKNOWN;
        if (parts.contains(Vitals.Part.FOLLOWERS) && answering.isPresent()) {
            contents = contents.withFollowers(readFollowers(answering.get(), world));
        }
        return Vitals.NONE
                .withClientPort(port)
                .withSamples(metrics.stream().toList())
                .withContents(contents);
    }

    private static Contents.Followers readFollowers(SimulatedMember leader, SimulationState world) {
        var following = world.hosts.stream()
                .flatMap(host -> host.process.stream())
                .filter(one -> one.leader.equals(Optional.of(leader)));
        return new Contents.Followers(
                leader.data.members.stream().map(Member::id).collect(Collectors.toSet()),
                following.map(one -> one.data.member).collect(Collectors.toSet()));
    }

    private static Metrics metrics(
            SimulatedMember member, SimulatedDatabaseFiles databases, boolean blocked, Instant now) {
        var data = member.data;

        var values = new HashMap<Metrics.Series, Double>();
        BiConsumer<Metric, Long> put = (metric, value) ->
                values.put(new Metrics.Series(metric, MemberId.NOBODY, Double.POSITIVE_INFINITY), (double) value);
        put.accept(Metric.QUOTA, databases.quotaOf(member));
        put.accept(Metric.DEFRAGMENTING, blocked ? 1L : 0L);
        put.accept(Metric.COMMITTED, data.index);
        put.accept(Metric.APPLIED, data.index);
        put.accept(Metric.WAL_FSYNC, data.index);
        put.accept(Metric.REVISION, data.revision);
        put.accept(Metric.KEYS, databases.keyCounter.applyAsLong(data.newestChange));
        put.accept(Metric.LEADER_CHANGES, 1L);
        put.accept(Metric.OPEN_FILES, 32L);
        put.accept(Metric.MOST_FILES, 65_536L);
        put.accept(Metric.COMPACTED, data.compactRevision);
        data.clusterVersion.ifPresent(version -> put.accept(Metric.CLUSTER_VERSION, (long) version.minor()));
        values.put(new Metrics.Series(Metric.WAL_FSYNC, MemberId.NOBODY, 0.004), (double) data.index);
        return new Metrics(now, values);
    }
}
