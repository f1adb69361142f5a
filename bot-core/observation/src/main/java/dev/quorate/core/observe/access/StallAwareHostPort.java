package dev.quorate.core.observe.access;

import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.ForwardingHostReader;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.WalResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// Gives the reads of hosts their deadlines in the bot's [StallAwareDeadline]. An action is executed once.
public record StallAwareHostPort(HostPort hosts, Clock clock) implements HostPort, ForwardingHostReader {
    @Override
    public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
        return new StallAwareDeadline(clock)
                .read(
                        deadline,
                        within -> hosts.observe(host, focus, within),
                        view -> view instanceof HostView.Unreached gone && mayBeTimeout(gone.obstacle()),
                        (last, why) -> new HostView.Unreached(
                                host, last.evidence(), HostView.Obstacle.BOT_LATE, why, SlowBotDetector.CURE));
    }

    private static boolean mayBeTimeout(HostView.Obstacle obstacle) {
        return switch (obstacle) {
            case TIMEOUT, UNREACHABLE, OTHER, JUMP_HOST, BOT_LATE, KUBERNETES_API -> true;
            case HOST_KEY, LOGIN, NO_SUDO, NOT_CONFIGURED, RETIRED -> false;
        };
    }

    /// The log decides, because it is the first thing that is read of a host, and the only one of a pod.
    @Override
    public Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline) {
        Predicate<Optional<HostExam>> failed = read ->
                read.filter(exam -> exam.unread().contains(HostExam.Part.LOG)).isPresent();
        return new StallAwareDeadline(clock).read(deadline, within -> hosts.readDiagnostics(host, within), failed);
    }

    @Override
    public WalResult readWal(Address host, String dataDirectory, Duration deadline) {
        return readWithDeadline(deadline, within -> hosts.readWal(host, dataDirectory, within));
    }

    @Override
    public WalResult readWalInUse(Address host, String dataDirectory, Duration deadline) {
        return readWithDeadline(deadline, within -> hosts.readWalInUse(host, dataDirectory, within));
    }

    private WalResult readWithDeadline(Duration deadline, Function<Duration, WalResult> read) {
        return new StallAwareDeadline(clock).read(deadline, read, WalResult.NotRead.class::isInstance);
    }

    @Override
    public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        Predicate<Map<Probe, Probe.Result>> failed =
                results -> results.values().stream().anyMatch(Probe.Result.Unreached.class::isInstance);
        return new StallAwareDeadline(clock).read(deadline, within -> hosts.probe(host, probes, within), failed);
    }

    @Override
    public CallOutcome execute(Action.OnHost action, Duration deadline) {
        return hosts.execute(action, deadline);
    }

    @Override
    public ActionResult executeAndObserve(Action.OnHost action, HostFocus focus, Duration deadline) {
        return hosts.executeAndObserve(action, focus, deadline);
    }
}
