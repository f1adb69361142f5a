package dev.quorate.runbooks.stage;

import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.SnapshotReader.TransferListener;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// A database whose transfer time depends on its size. A joining member does not answer until it has all of it.
public final class LargeDatabase {
    private static final long SEGMENTS = 128L << 20;
    private static final long ROOM = 1L << 50;

    private final Clock clock;
    private final long bytes;
    private final long bytesASecond;
    private volatile Optional<Address> joiner = Optional.empty();
    private volatile Duration begun = Duration.ZERO;
    /// The link dies after this many bytes.
    public volatile long most = Long.MAX_VALUE;

    public LargeDatabase(Clock clock, long bytes, long bytesASecond) {
        this.clock = clock;
        this.bytes = bytes;
        this.bytesASecond = bytesASecond;
    }

    void startsOn(Address host) {
        joiner = Optional.of(host);
        begun = clock.elapsed();
    }

    private long arrived(Duration since) {
        return Math.min(most, Math.min(bytes, clock.elapsed().minus(since).toSeconds() * bytesASecond));
    }

    private boolean isOnItsWayTo(Address host) {
        return joiner.equals(Optional.of(host)) && arrived(begun) < bytes;
    }

    EndpointView seen(EndpointView view) {
        if (isOnItsWayTo(view.endpoint().address())) {
            return EndpointView.Silent.of(
                    view.endpoint(), view.evidence(), EndpointView.Silence.REFUSED, "connection refused");
        }
        return view instanceof EndpointView.Answered(var endpoint, var evidence, var status, var reading)
                ? new EndpointView.Answered(endpoint, evidence, large(status), reading)
                : view;
    }

    private EndpointView.Status large(EndpointView.Status status) {
        return status.withDbBytes(bytes).withDbInUseBytes(bytes).withV2(V2Store.OFF);
    }

    HostView seen(HostView view) {
        return view instanceof HostView.Reached(var address, var evidence, var facts)
                ? new HostView.Reached(
                        address,
                        evidence,
                        facts.withFreeBytes(ROOM)
                                .withMemberBytes(SEGMENTS + (isOnItsWayTo(address) ? arrived(begun) : bytes))
                                .withSymptoms(Symptoms.NONE)
                                .withToolVersions(Map.of())
                                .withDependents(DependentUnits.NONE))
                : view;
    }

    /// Returns whether the whole database arrived before a timeout or a cancellation.
    boolean saves(Duration still, TransferListener transfer) throws InterruptedException {
        var from = clock.elapsed();
        var last = from;
        for (var before = 0L; arrived(from) < bytes; ) {
            clock.pause(Duration.ofSeconds(1));
            if (arrived(from) > before) {
                before = arrived(from);
                last = clock.elapsed();
            }
            if (!transfer.shouldContinue(before) || clock.elapsed().minus(last).compareTo(still) > 0) {
                return false;
            }
        }
        return true;
    }
}
