package dev.quorate.core.observe.access;

import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcdReader;
import dev.quorate.core.port.KeyValueWriter;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// Gives the light reads of etcd their deadlines in the bot's [StallAwareDeadline]. Calls, and reads that burden a
/// member, are made once.
public record StallAwareEtcdPort(EtcdPort etcd, Clock clock) implements EtcdPort, ForwardingEtcdReader {
    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        return readView(deadline, within -> etcd.observe(endpoint, within));
    }

    @Override
    public EndpointView poll(Url endpoint, Duration deadline) {
        return readView(deadline, within -> etcd.poll(endpoint, within));
    }

    private EndpointView readView(Duration deadline, Function<Duration, EndpointView> observe) {
        return new StallAwareDeadline(clock)
                .read(deadline, observe, StallAwareEtcdPort::mayBeTimeout, StallAwareEtcdPort::markAsBotStall);
    }

    private static EndpointView markAsBotStall(EndpointView last, String why) {
        return EndpointView.Silent.of(last.endpoint(), last.evidence(), EndpointView.Silence.BOT_LATE, why);
    }

    /// A handshake or a login that runs out of time can look like any failure but a refusal.
    private static boolean mayBeTimeout(EndpointView view) {
        return switch (view) {
            case EndpointView.Silent silent -> silent.kind() != EndpointView.Silence.REFUSED;
            case EndpointView.Answered(_, _, var status, var reading) ->
                reading instanceof EndpointView.NotCurrent
                        && !status.learner()
                        && !status.leader().equals(MemberId.NOBODY);
        };
    }

    @Override
    public Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        Predicate<Vitals> failed =
                read -> !parts.contains(Vitals.Part.USAGE) && parts.stream().anyMatch(part -> lacksPart(read, part));
        return new StallAwareDeadline(clock).read(deadline, within -> etcd.readVitals(endpoint, parts, within), failed);
    }

    private static boolean lacksPart(Vitals read, Vitals.Part part) {
        var port = read.clientPort();
        return switch (part) {
            case CONNECTION -> port instanceof Contact.Untried || port instanceof Contact.Unreachable;
            case HANDSHAKE -> port instanceof Contact.Open || lacksPart(read, Vitals.Part.CONNECTION);
            case NEW_CLIENT -> port instanceof Contact.Failed || port instanceof Contact.Untried;
            case DENIAL -> read.denial().isEmpty();
            case METRICS -> read.samples().isEmpty();
            case FOLLOWERS -> read.contents().followers().isEmpty();
            case KUBERNETES, USAGE, KEY_HISTORY, GATEWAY, LAUNCH, CLIENTS -> false;
        };
    }

    @Override
    public Probe.Result probeAdminRights(Url endpoint, Duration deadline) {
        Function<Duration, Probe.Result> probe = within -> etcd.probeAdminRights(endpoint, within);
        return new StallAwareDeadline(clock).read(deadline, probe, Probe.Result.Untried.class::isInstance);
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        return etcd.call(call, via, deadline);
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        return etcd.save(call, via, still, transfer);
    }

    @Override
    public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        return etcd.openChangeWatch(endpoint);
    }

    @Override
    public KeyValueWriter openKeyWriter(Url via, Duration deadline) throws IOException {
        return etcd.openKeyWriter(via, deadline);
    }
}
