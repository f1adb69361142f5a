package dev.quorate.deploy.lint;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterPorts;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.wiring.ConnectedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A look at all endpoints of a cluster at once, and at none of its hosts.
///
/// - `deadline`: per endpoint, enforced by the port
public record EndpointObserver(Clock clock, Duration deadline) {
    public ClusterState observe(ConnectedCluster connected) throws InterruptedException {
        var cluster = new ClusterPorts(connected.inventory(), connected.etcd(), connected.hosts());
        return new Observer(clock).observe(cluster, new Purpose.ConnectionTest(deadline));
    }

    public List<LiveCluster> observeAll(List<ConnectedCluster> connectedClusters) throws InterruptedException {
        var clusters = new ArrayList<LiveCluster>();
        for (var connected : connectedClusters) {
            clusters.add(
                    new LiveCluster(connected.inventory(), observe(connected).health()));
        }
        return clusters;
    }
}
