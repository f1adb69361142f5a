package dev.quorate.runbooks.stage;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// An entry of the configuration that has other names for the hosts of a simulated cluster: a name that ends in N, or
/// has N before its first dot, leads to 10.0.1.N. Its ports throw if anything but a configured name is dialed.
public final class ByName {
    /// Whether the resolver knows the names. The ports reach them all the same, as they do from Java's cache.
    public volatile boolean resolves = true;

    private final Inventory inventory;

    public ByName(String cluster, List<String> endpoints, List<String> moreHosts) {
        inventory = Inventory.of(
                new ClusterName(cluster),
                endpoints.stream().map(host -> new Url("http", host, 2379)).toList(),
                moreHosts.stream().map(Address::new).toList(),
                List.of("console:ops"));
    }

    /// The entry as a bot that has just started sees it.
    public TestCluster before(TestCluster real) {
        var dialed = new ConcurrentHashMap<Address, Address>();
        return new TestCluster(
                inventory,
                port(EtcdPort.class, real.etcd(), Map.of(), dialed),
                port(HostPort.class, real.hosts(), dialed, dialed),
                Optional.of(this::resolve));
    }

    private Map<Address, Set<Address>> resolve(Collection<Address> names, Duration deadline) {
        return names.stream()
                .filter(name -> resolves || name.value().startsWith("10."))
                .distinct()
                .collect(Collectors.toMap(name -> name, name -> Set.of(real(name))));
    }

    /// A proxy, so that a method that a port gains is checked too.
    private <T> T port(Class<T> type, T real, Map<Address, Address> reached, Map<Address, Address> told) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, given) -> {
            if (method.getName().equals("addAlias")) {
                return told.put((Address) given[0], (Address) given[1]);
            }
            return given == null ? method.invoke(real) : passed(method, real, given, reached);
        }));
    }

    private @Nullable Object passed(Method method, Object real, Object[] given, Map<Address, Address> reached)
            throws ReflectiveOperationException {
        var arguments = Arrays.stream(given).map(one -> switch (one) {
            case Url url -> new Url(url.scheme(), dial(url.address(), reached).value(), url.port());
            case Address host -> dial(host, reached);
            case Action.OnHost action
            when !dial(action.host(), reached).equals(action.host()) ->
                throw new IllegalStateException("the simulation has no host " + action.host());
            default -> one;
        });
        return switch (method.invoke(real, arguments.toArray())) {
            case HostView.Reached view -> new HostView.Reached((Address) given[0], view.evidence(), view.facts());
            case HostView.Unreached view ->
                new HostView.Unreached(
                        (Address) given[0], view.evidence(), view.obstacle(), view.why(), view.instead());
            case null -> null;
            case Object other -> other;
        };
    }

    private Address dial(Address name, Map<Address, Address> reached) {
        var dialed = reached.getOrDefault(name, name);
        if (!inventory.hosts().contains(dialed)) {
            throw new IllegalStateException(dialed + " was dialed, and the configuration does not name it");
        }
        return real(dialed);
    }

    private static Address real(Address name) {
        return name.value().startsWith("10.")
                ? name
                : new Address("10.0.1." + name.value().replaceFirst("^\\D*(\\d+).*", "$1"));
    }
}
