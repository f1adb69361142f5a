package dev.quorate.kubernetes;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.network.Sockets;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.SshTunnelPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Connects directly to a member with a short name such as `etcd-0.etcd`, which resolves only in its own namespace.
/// The connection goes to the full name. The short one remains the member's identity, and its certificate must be for
/// that name. Thread-safe.
///
/// A name that ends in `.svc` lacks only the cluster's domain. The search path of every pod adds that, whatever it is.
public final class ShortNameDialer implements SshTunnelPort {
    private static final String USUAL_DOMAIN = ".cluster.local";

    private final StatefulSetName set;
    private final boolean isInPod;
    private final Resolver resolver;

    @FunctionalInterface
    interface Resolver {
        InetAddress resolve(String name) throws UnknownHostException;
    }

    /// `isInPod` says whether the bot itself runs in a pod.
    public ShortNameDialer(StatefulSetName set, boolean isInPod) {
        this(set, isInPod, InetAddress::getByName);
    }

    ShortNameDialer(StatefulSetName set, boolean isInPod, Resolver resolver) {
        this.set = set;
        this.isInPod = isInPod;
        this.resolver = resolver;
    }

    /// Whether the name means another pod in each namespace.
    public static boolean lacksNamespace(Url endpoint) {
        return endpoint.host().matches("[^.]++(\\.[^.]++)?");
    }

    @Override
    public boolean carries(Url endpoint) {
        return endpoint.host().startsWith(set.name() + "-")
                && !completeUpToDomain(endpoint).isEmpty();
    }

    /// Returns what the name may mean to a pod in etcd's namespace, in the order of that pod's search path.
    private List<String> completeUpToDomain(Url endpoint) {
        var host = endpoint.host();
        var names = new ArrayList<String>();
        if (lacksNamespace(endpoint)) {
            names.add(host + "." + set.namespace() + ".svc");
        }
        if (host.endsWith("." + set.namespace())) {
            names.add(host + ".svc");
        }
        if (host.endsWith("." + set.namespace() + ".svc")) {
            names.add(host);
        }
        return names;
    }

    /// In a pod, the search path would lead the name as it is to another etcd in the bot's own namespace. The final
    /// dot prevents that. Elsewhere that name comes first, because somebody may have put it into `/etc/hosts`.
    private List<String> listNamesToTry(Url endpoint) {
        var host = endpoint.host();
        var full = completeUpToDomain(endpoint).stream().flatMap(name -> Stream.of(name, name + USUAL_DOMAIN));
        var names = isInPod
                ? Stream.concat(full, Stream.of(lacksNamespace(endpoint) ? host + "." : host))
                : Stream.concat(Stream.of(host), full);
        return names.distinct().toList();
    }

    @Override
    public Socket open(Url endpoint, Duration deadline) throws IOException {
        var until = Deadline.afterExactly(deadline);
        var found = Sockets.awaitLookup(() -> findFirstAddress(endpoint), until);
        var address = new InetSocketAddress(found, endpoint.port());
        return Sockets.connectDirectly(address, until.remainingMillis());
    }

    private InetAddress findFirstAddress(Url endpoint) throws UnknownHostException {
        return listNamesToTry(endpoint).stream()
                .flatMap(name -> findAddress(name).stream())
                .findFirst()
                .orElseThrow(() -> new UnknownHostException(endpoint.host()));
    }

    private Optional<InetAddress> findAddress(String name) {
        try {
            return Optional.of(resolver.resolve(name));
        } catch (UnknownHostException _) {
            return Optional.empty();
        }
    }

    @Override
    public Url remoteUrl(Url endpoint) {
        return endpoint;
    }

    @Override
    public void awaitLogins(Url endpoint) {}

    @Override
    public Optional<String> findFailure(Url endpoint) {
        return Optional.empty();
    }

    /// Whoever has opened a socket closes it.
    @Override
    public void close() {}
}
