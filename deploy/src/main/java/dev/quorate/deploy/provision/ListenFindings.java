package dev.quorate.deploy.provision;

import dev.quorate.core.cluster.Url;
import dev.quorate.deploy.check.CheckLine;
import java.util.List;
import java.util.stream.Stream;

/// Finds addresses that etcd cannot listen on, and ports that it advertises without listening there.
record ListenFindings(HostUnit unit, Settings settings) {
    private static final String PEERS = "listen-peer-urls";
    private static final String CLIENTS = "listen-client-urls";
    private static final String METRICS = "listen-metrics-urls";

    List<CheckLine> list() {
        return Stream.of(
                        named(),
                        shared(PEERS, CLIENTS),
                        shared(METRICS, PEERS),
                        shared(METRICS, CLIENTS),
                        unadvertised(),
                        unheard("initial-advertise-peer-urls", PEERS, CLIENTS),
                        unheard("advertise-client-urls", CLIENTS, PEERS))
                .flatMap(findings -> findings)
                .toList();
    }

    /// etcd 2 and 3.0 took names.
    private Stream<CheckLine> named() {
        var old = unit.name().startsWith("etcd2")
                || settings.version()
                        .filter(version -> !version.isAtLeast(3, 2, 0))
                        .isPresent();
        return Stream.of(PEERS, CLIENTS, METRICS)
                .filter(_ -> !old)
                .flatMap(setting -> urls(setting)
                        .filter(url -> !url.host().matches("localhost|[0-9.]+|.*:.*"))
                        .map(url -> CheckLine.fail(
                                unit.label() + ": etcd stops at " + url + " in " + settings.written(setting)
                                        + " with `expected IP in URL for binding`",
                                "write the host's IP address; a name may stand only in what it advertises")));
    }

    private Stream<CheckLine> shared(String one, String other) {
        return urls(one)
                .filter(url -> urls(other).anyMatch(second -> overlap(url, second)))
                .limit(1)
                .map(url -> CheckLine.fail(
                        unit.label() + ": " + settings.written(one) + " and " + settings.written(other)
                                + " both have the port " + url.port() + ", so etcd stops with `address already in use`",
                        "give each its own; the usual ones are 2379 for clients, 2380 for peers and 2381 for metrics"));
    }

    private static boolean overlap(Url one, Url other) {
        var hosts = Stream.of(one, other)
                .map(url -> url.host().replace("localhost", "127.0.0.1"))
                .distinct()
                .toList();
        return one.port() == other.port() && (hosts.size() == 1 || hosts.contains("0.0.0.0") || hosts.contains("::"));
    }

    private Stream<CheckLine> unadvertised() {
        return settings.has(CLIENTS)
                        && !settings.has("advertise-client-urls")
                        && !settings.has("config-file")
                        && settings.value("proxy").orElse("off").equals("off")
                ? Stream.of(unit.certainly(
                        false,
                        unit.label() + ": etcd refuses to start with " + settings.written(CLIENTS)
                                + " and without advertise-client-urls",
                        "set advertise-client-urls to the URL at which clients reach this host"))
                : Stream.empty();
    }

    /// Another port may be forwarded, but not the one that etcd itself uses for the other purpose.
    private Stream<CheckLine> unheard(String advertise, String listen, String other) {
        if (!settings.isKnown(listen) || urls(listen).findAny().isEmpty()) {
            return Stream.empty();
        }
        return urls(advertise)
                .filter(url -> urls(listen).noneMatch(heard -> heard.port() == url.port()))
                .limit(1)
                .map(url -> {
                    var what = unit.label() + ": " + settings.written(advertise) + " has the port " + url.port()
                            + ", but " + settings.written(listen) + " has "
                            + urls(listen).toList().getFirst().port();
                    return urls(other).anyMatch(heard -> heard.port() == url.port())
                            ? CheckLine.fail(
                                    what + "; " + url.port() + " is the port for "
                                            + (other.equals(PEERS) ? "peers" : "clients"),
                                    "advertise the port on which it listens")
                            : CheckLine.warn(what, "write the same port in both, unless it is forwarded");
                });
    }

    private Stream<Url> urls(String setting) {
        return settings.items(setting).stream().flatMap(item -> Url.parse(item).stream());
    }
}
