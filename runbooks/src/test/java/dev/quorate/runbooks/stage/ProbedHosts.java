package dev.quorate.runbooks.stage;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Hosts that meet every need, except those for which a test sets another answer.
public final class ProbedHosts implements ForwardingHosts {
    private final HostPort hosts;
    private final List<Probe> asked = new CopyOnWriteArrayList<>();
    private volatile Function<Probe, Probe.Result> answers = _ -> new Probe.Result.Met();

    private ProbedHosts(HostPort hosts) {
        this.hosts = hosts;
    }

    /// Restarts the bot with such hosts.
    public static ProbedHosts of(TestBot bot) {
        var probed = new ProbedHosts(bot.interceptor);
        bot.entries = entry -> List.of(new TestCluster(entry.inventory(), entry.etcd(), probed));
        bot.dieAndReturn();
        return probed;
    }

    public void answer(Predicate<Probe> which, Probe.Result result) {
        var before = answers;
        answers = probe -> which.test(probe) ? result : before.apply(probe);
    }

    public List<Probe> asked() {
        return List.copyOf(asked);
    }

    @Override
    public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        asked.addAll(probes);
        return probes.stream().collect(Collectors.toMap(Function.identity(), answers));
    }

    @Override
    public HostPort hosts() {
        return hosts;
    }
}
