package dev.quorate.deploy.lint;

import dev.quorate.core.cluster.members.Url;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds URLs that etcd refuses or cannot listen on, and those that it advertises without listening there.
record ListenUrlCheck(SystemdUnit unit, UnitSettings settings, LintReport report) {
    private static final String LISTEN_PEER = "listen-peer-urls";
    private static final String LISTEN_CLIENT = "listen-client-urls";
    private static final String LISTEN_METRICS = "listen-metrics-urls";
    private static final String ADVERTISE_PEER = "initial-advertise-peer-urls";
    private static final String ADVERTISE_CLIENT = "advertise-client-urls";

    void run() {
        // etcd 2 and 3.0 took names.
        if (!unit.name().startsWith("etcd2") && !settings.isOlderThan(3, 2)) {
            List.of(LISTEN_PEER, LISTEN_CLIENT, LISTEN_METRICS).forEach(this::checkHostNames);
        }
        checkSharedPort(LISTEN_PEER, LISTEN_CLIENT);
        checkSharedPort(LISTEN_METRICS, LISTEN_PEER);
        checkSharedPort(LISTEN_METRICS, LISTEN_CLIENT);
        checkClientsAdvertised();
        checkAdvertisedPort(ADVERTISE_PEER, LISTEN_PEER, LISTEN_CLIENT);
        checkAdvertisedPort(ADVERTISE_CLIENT, LISTEN_CLIENT, LISTEN_PEER);
        if (settings.value("initial-cluster").orElse("").contains(", ")) {
            report.fail(
                    "a space after a comma in " + settings.nameAsWritten("initial-cluster")
                            + " becomes part of the next name, and that member stops with `couldn't find local name`",
                    "write the list without spaces");
        }
        List.of(LISTEN_PEER, LISTEN_CLIENT, ADVERTISE_PEER, ADVERTISE_CLIENT, "initial-cluster")
                .forEach(this::checkTrailingSlashes);
        checkLoopbackOnly(LISTEN_CLIENT, ADVERTISE_CLIENT);
        checkLoopbackOnly(LISTEN_PEER, ADVERTISE_PEER);
    }

    private void checkHostNames(String setting) {
        for (var url : settings.listUrls(setting)) {
            if (!url.host().equals("localhost") && !url.address().isIpAddress()) {
                report.fail(
                        "etcd stops at " + url + " in " + settings.nameAsWritten(setting)
                                + " with `expected IP in URL for binding`",
                        "write the host's IP address; a name may stand only in what it advertises");
            }
        }
    }

    private void checkSharedPort(String one, String other) {
        var others = settings.listUrls(other);
        findUrl(one, url -> others.stream().anyMatch(second -> useSameSocket(url, second)))
                .ifPresent(url -> report.fail(
                        settings.nameAsWritten(one) + " and " + settings.nameAsWritten(other) + " both have the port "
                                + url.port() + ", so etcd stops with `address already in use`",
                        "give each its own; the usual ones are 2379 for clients, 2380 for peers and 2381 for metrics"));
    }

    private static boolean useSameSocket(Url one, Url other) {
        var hosts = Stream.of(one, other)
                .map(url -> url.host().replace("localhost", "127.0.0.1"))
                .distinct()
                .toList();
        return one.port() == other.port() && (hosts.size() == 1 || hosts.contains("0.0.0.0") || hosts.contains("::"));
    }

    private void checkClientsAdvertised() {
        var isProxy = !settings.value("proxy").orElse("off").equals("off");
        if (settings.isSet(LISTEN_CLIENT)
                && !settings.isSet(ADVERTISE_CLIENT)
                && !settings.isSet("config-file")
                && !isProxy) {
            report.failIfCertain(
                    unit.complete(),
                    "etcd refuses to start with " + settings.nameAsWritten(LISTEN_CLIENT)
                            + " and without advertise-client-urls",
                    "set advertise-client-urls to the URL at which clients reach this host");
        }
    }

    /// Another port may be forwarded, but not the one that etcd itself uses for the other purpose.
    private void checkAdvertisedPort(String advertise, String listen, String other) {
        var listening = settings.listUrls(listen);
        var unheard = findUrl(advertise, url -> !hasPort(listen, url.port()));
        if (!settings.hasLiteralValue(listen) || listening.isEmpty() || unheard.isEmpty()) {
            return;
        }
        var port = unheard.get().port();
        var what =
                settings.nameAsWritten(advertise) + " has the port " + port + ", but " + settings.nameAsWritten(listen)
                        + " has " + listening.getFirst().port();
        if (hasPort(other, port)) {
            report.fail(
                    what + "; " + port + " is the port for " + (other.equals(LISTEN_PEER) ? "peers" : "clients"),
                    "advertise the port on which it listens");
        } else {
            report.warn(what, "write the same port in both, unless it is forwarded");
        }
    }

    private void checkTrailingSlashes(String setting) {
        for (var item : settings.listItems(setting)) {
            if (item.endsWith("/")) {
                report.fail(
                        "etcd stops at `" + item + "` in " + settings.nameAsWritten(setting)
                                + " with `URL must not contain a path`",
                        "remove the slash at its end");
            }
        }
    }

    private void checkLoopbackOnly(String listen, String advertise) {
        var listening = settings.listUrls(listen);
        if (settings.hasLiteralValue(listen)
                && !listening.isEmpty()
                && listening.stream().allMatch(ListenUrlCheck::isLoopback)) {
            findUrl(advertise, url -> !isLoopback(url))
                    .ifPresent(url -> report.fail(
                            "it advertises " + url + " and listens on localhost only, so nobody reaches it",
                            "add this host's IP address to " + settings.nameAsWritten(listen)));
        }
    }

    private boolean hasPort(String setting, int port) {
        return findUrl(setting, url -> url.port() == port).isPresent();
    }

    private Optional<Url> findUrl(String setting, Predicate<Url> wanted) {
        return settings.listUrls(setting).stream().filter(wanted).findFirst();
    }

    private static boolean isLoopback(Url url) {
        return url.host().matches("localhost|127\\.[0-9.]+|::1");
    }
}
