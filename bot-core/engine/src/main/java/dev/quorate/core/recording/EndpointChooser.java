package dev.quorate.core.recording;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.notice.EventNotices;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Chooses the endpoint for the commands listed on a card, which a person may type by hand.
public final class EndpointChooser {
    /// etcd's default client port.
    private static final int DEFAULT_CLIENT_PORT = 2379;

    private final Map<ClusterName, Function<Plan, Url>> chooserByCluster;

    public EndpointChooser(List<Inventory> inventories) {
        this(inventories.stream()
                .collect(Collectors.toUnmodifiableMap(
                        Inventory::name, inventory -> plan -> findUnaffectedEndpoint(plan, inventory.endpoints()))));
    }

    private EndpointChooser(Map<ClusterName, Function<Plan, Url>> chooserByCluster) {
        this.chooserByCluster = chooserByCluster;
    }

    /// A plan has the members' names for its hosts, and a person needs the configured one.
    public static EndpointChooser forClusters(List<? extends ClusterReader> clusters) {
        var chooserByCluster = new HashMap<ClusterName, Function<Plan, Url>>();
        for (var cluster : clusters) {
            Function<Plan, Url> unaffected =
                    plan -> findUnaffectedEndpoint(plan, cluster.inventory().endpoints());
            chooserByCluster.put(cluster.inventory().name(), unaffected.andThen(cluster.names()::urlToDial));
        }
        return new EndpointChooser(chooserByCluster);
    }

    /// Returns the notices for an event. `now` and `sealed` are the progress and the audit record including that
    /// event.
    List<Notice> createNotices(RunEvent event, RunProgress now, AuditCheckpoint sealed) {
        return EventNotices.of(event, now, chooseEndpoint(now), sealed);
    }

    /// The endpoint that a person would point etcdctl at: the first that is not on a host being worked on.
    public Url chooseEndpoint(RunProgress progress) {
        var plan = progress.plan();
        return Optional.ofNullable(chooserByCluster.get(plan.ask().cluster()))
                .map(choice -> choice.apply(plan))
                .orElseGet(() -> findUnaffectedEndpoint(plan, plannedEndpoints(plan)));
    }

    private static Url findUnaffectedEndpoint(Plan plan, List<Url> endpoints) {
        return endpoints.stream()
                .filter(url ->
                        plan.focus().stream().noneMatch(focus -> focus.address().equals(url.address())))
                .findFirst()
                .orElse(endpoints.getFirst());
    }

    /// Derives endpoints from the plan: the cluster of an open run may have been removed from the configuration.
    private static List<Url> plannedEndpoints(Plan plan) {
        return plan.start().seats().stream()
                .map(seat -> Url.parse(seat.peerUrl().scheme() + "://" + seat.address())
                        .orElseGet(() ->
                                new Url(seat.peerUrl().scheme(), seat.address().value(), DEFAULT_CLIENT_PORT)))
                .toList();
    }
}
