package dev.quorate.core.assessment.hosts;

import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.settings.GoIntegers;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The quota that the next start of etcd on a host will have, and how that is known.
public record MemberQuota(long bytes, Source source) {
    public static final String QUOTA_VARIABLE = "ETCD_QUOTA_BACKEND_BYTES";

    /// etcd's default for max-request-bytes.
    static final long MAX_REQUEST_BYTES = 3 << 19;

    public enum Source {
        SETTINGS,
        OWN_METRIC,
        OTHER_MEMBERS,
        DEFAULT
    }

    /// `stopped` are the hosts that will serve no metrics by the time of the start. Planning must not count on more
    /// than the run will know.
    public static MemberQuota forHost(Address host, ClusterState seen, Set<Address> stopped) {
        var assumed = smallestOfOthers(host, seen, stopped)
                .map(bytes -> new MemberQuota(bytes, Source.OTHER_MEMBERS))
                .orElse(new MemberQuota(UnitFacts.DEFAULT_QUOTA, Source.DEFAULT));
        return readFromSettings(host, seen)
                .map(bytes -> new MemberQuota(bytes, Source.SETTINGS))
                .or(() -> readFromMetrics(host, seen)
                        .filter(bytes -> !stopped.contains(host) || bytes <= assumed.bytes)
                        .map(bytes -> new MemberQuota(bytes, Source.OWN_METRIC)))
                .orElse(assumed);
    }

    /// Returns the smallest quota that is known of the other members.
    public static Optional<Long> smallestOfOthers(Address host, ClusterState seen, Set<Address> stopped) {
        return Stream.concat(
                        TrustedMemberList.voterHosts(seen).stream(),
                        seen.answered().stream().map(seen::nameOf))
                .filter(other -> !other.equals(host) && !stopped.contains(other))
                .flatMap(other -> readFromSettings(other, seen).or(() -> readFromMetrics(other, seen)).stream())
                .min(Long::compare);
    }

    /// Whether some unit does not show its quota, so that the members' metrics are needed.
    public static boolean isAnyUnknown(ClusterState seen) {
        return seen.hosts().stream()
                .filter(host ->
                        host.supervisor().filter(found -> !found.fenced()).isPresent())
                .anyMatch(host -> readFromSettings(host.address(), seen).isEmpty());
    }

    /// Whether a write can raise NOSPACE on a file of this size: etcd adds the request's size before it compares.
    public static boolean isNearlyFull(long fileBytes, long quota) {
        return fileBytes >= quota - Math.min(MAX_REQUEST_BYTES, quota / 10);
    }

    private static Optional<Long> readFromSettings(Address host, ClusterState seen) {
        return EtcdCommand.findUnitShowing("quota-backend-bytes", host, seen)
                .flatMap(UnitFacts::parseQuota)
                .or(() -> seen.pod(host)
                        .flatMap(pod -> pod.template().setting(QUOTA_VARIABLE))
                        .flatMap(GoIntegers::parseFlag)
                        .filter(bytes -> bytes != 0)
                        .map(bytes -> bytes < 0 ? Long.MAX_VALUE : bytes));
    }

    private static Optional<Long> readFromMetrics(Address host, ClusterState seen) {
        return seen.endpoints().stream()
                .map(EndpointView::endpoint)
                .filter(url -> url.address().equals(host))
                .flatMap(url -> seen.exam().findMetric(url, Metric.QUOTA).stream())
                .filter(bytes -> bytes != 0)
                .map(bytes -> bytes < 0 ? Long.MAX_VALUE : bytes)
                .findFirst();
    }
}
