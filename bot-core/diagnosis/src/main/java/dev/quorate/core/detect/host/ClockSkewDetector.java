package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The clock of a member's host differs from those of the others.

public final class ClockSkewDetector implements Detector {
    /// From here on etcd itself warns.
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(1);

    private static final Code CODE = new Code("clock-skew", Layer.CLUSTER, Severity.WARNING);

    /// The bot's own clock has one vote on the right time, so that it decides between two hosts and no more.
    @Override
    public List<Finding> in(ClusterState seen) {
        var hosts = ObservedHost.all(seen)
                .filter(ObservedHost::isMember)
                .map(ObservedHost::view)
                .toList();
        var found = new ArrayList<Finding>();
        for (var host : hosts) {
            var others =
                    hosts.stream().filter(other -> clocksDiffer(host, other)).toList();
            var votes = others.size() + (differsFromBotClock(host) ? 1 : 0);
            if (!others.isEmpty() && 2 * votes > hosts.size()) {
                found.add(toFinding(host, others.getFirst(), seen));
            }
        }
        return found;
    }

    /// Returns the hosts that have no finding, although their clocks differ from the bot's: they agree with the other
    /// members, or are no members.
    public static List<Address> findSkewedOnlyFromBot(ClusterState seen) {
        var found = new ClockSkewDetector().in(seen);
        return ObservedHost.all(seen)
                .filter(host -> differsFromBotClock(host.view()))
                .map(ObservedHost::address)
                .filter(host -> found.stream().noneMatch(finding -> finding.isOn(host)))
                .toList();
    }

    private static boolean differsFromBotClock(HostView.Reached host) {
        return host.facts().skew().abs().compareTo(MAX_CLOCK_SKEW.plus(readingError(host))) > 0;
    }

    private static boolean clocksDiffer(HostView.Reached one, HostView.Reached other) {
        var tolerated = MAX_CLOCK_SKEW.plus(readingError(one)).plus(readingError(other));
        return skewBetween(one, other).abs().compareTo(tolerated) > 0;
    }

    /// A host's clock is read at some moment during the SSH call.
    private static Duration readingError(HostView.Reached host) {
        return host.evidence().took().dividedBy(2);
    }

    private static Duration skewBetween(HostView.Reached one, HostView.Reached other) {
        return one.facts().skew().minus(other.facts().skew());
    }

    private static Finding toFinding(HostView.Reached host, HostView.Reached other, ClusterState seen) {
        var apart = skewBetween(host, other);
        var seconds = apart.abs().toMillis() / 1000.0;
        var direction = apart.isNegative() ? "behind" : "ahead of";
        var evidence =
                String.format(Locale.ROOT, "It is %.1f s %s the clock of %s.", seconds, direction, other.address());
        return CODE.on(host.address(), "The clock of " + host.address() + " is wrong.")
                .shownBy(Clue.read(seen.at(), evidence))
                .meaning("The data is not at risk. Certificates and tokens may be refused there, and the times in its"
                        + " log are off.")
                .curedBy(new Cure.ByHand(
                        "On " + host.address() + ", turn on time synchronization.",
                        "timedatectl set-ntp true",
                        "timedatectl"));
    }
}
