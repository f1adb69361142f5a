package dev.quorate.runbooks.promise;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.rehearsal.SimulatedCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/// Intercepts the bot's actions on the cluster. The snapshot before the first change may fail, or something may happen
/// during it. Each change is checked against the promise and then refused, since nothing later matters here.
record ActionInterceptor(SimulatedCluster cluster, Supplier<Optional<CallOutcome>> saving, Runnable changing)
        implements ForwardingEtcd, ForwardingHosts {
    private static final CallOutcome ENOUGH = new CallOutcome.Refused("that is enough for today");

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        if (call instanceof EtcdCall.Save) {
            return saving.get().orElseGet(() -> cluster.call(call, via, deadline));
        }
        changing.run();
        return ENOUGH;
    }

    @Override
    public CallOutcome execute(Action.OnHost action, Duration deadline) {
        changing.run();
        return ENOUGH;
    }

    @Override
    public EtcdPort etcd() {
        return cluster;
    }

    @Override
    public HostPort hosts() {
        return cluster;
    }
}
