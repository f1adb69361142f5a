package dev.quorate.runbooks.stage;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedPods;
import dev.quorate.core.rehearsal.SimulatedStatefulSet;
import java.time.Duration;

/// A test bot whose cluster runs in the pods `etcd-0` and up of a StatefulSet. It reads their logs.
public final class PodBot extends TestBot {

    /// Long enough for a crash loop to show, and for Kubernetes to notice a lost node.
    private static final Duration A_WHILE = Duration.ofSeconds(70);

    public final SimulatedPods pods;

    /// Starts a bot with so many healthy pods of etcd 3.6.
    public PodBot(int size) {
        super(
                new SimulatedCluster.Size(size, 0, 0),
                START,
                clock -> new SimulatedStatefulSet(new ClusterName("prod-eu"), size, new Version(3, 6, 17), clock));
        pods = ((SimulatedStatefulSet) cluster).pods();
        interceptor.showLogs();
        start();
    }

    /// Gives Kubernetes the time to react to a fault.
    public void waitAWhile() {
        clock.advance(A_WHILE);
        pods.advance();
    }
}
