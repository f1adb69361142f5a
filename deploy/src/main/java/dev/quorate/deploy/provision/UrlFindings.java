package dev.quorate.deploy.provision;

import dev.quorate.core.cluster.Url;
import dev.quorate.deploy.check.CheckLine;
import java.util.List;
import java.util.stream.Stream;

/// Finds URL lists that look right to a person but do not work in etcd.
record UrlFindings(HostUnit unit, Settings settings) {
    List<CheckLine> list() {
        return Stream.of(
                        blank(),
                        slashes(),
                        unreachable("listen-client-urls", "advertise-client-urls"),
                        unreachable("listen-peer-urls", "initial-advertise-peer-urls"))
                .flatMap(findings -> findings)
                .toList();
    }

    private Stream<CheckLine> blank() {
        return settings
                .value("initial-cluster")
                .filter(list -> list.contains(", "))
                .map(_ -> CheckLine.fail(
                        unit.label() + ": a space after a comma in " + settings.written("initial-cluster")
                                + " becomes part of the next name, and that member stops with `couldn't find local"
                                + " name`",
                        "write the list without spaces"))
                .stream();
    }

    private Stream<CheckLine> slashes() {
        return Stream.concat(ValueFindings.URLS.stream(), Stream.of("initial-cluster"))
                .flatMap(setting -> settings.items(setting).stream()
                        .filter(item -> item.endsWith("/"))
                        .map(item -> CheckLine.fail(
                                unit.label() + ": etcd stops at `" + item + "` in " + settings.written(setting)
                                        + " with `URL must not contain a path`",
                                "remove the slash at its end")));
    }

    private Stream<CheckLine> unreachable(String listen, String advertise) {
        if (!settings.isKnown(listen)
                || urls(listen).findAny().isEmpty()
                || !urls(listen).allMatch(UrlFindings::isLoopback)) {
            return Stream.empty();
        }
        return urls(advertise)
                .filter(url -> !isLoopback(url))
                .limit(1)
                .map(url -> CheckLine.fail(
                        unit.label() + ": it advertises " + url
                                + " and listens on localhost only, so nobody reaches it",
                        "add this host's IP address to " + settings.written(listen)));
    }

    private Stream<Url> urls(String setting) {
        return settings.items(setting).stream().flatMap(item -> Url.parse(item).stream());
    }

    private static boolean isLoopback(Url url) {
        return url.host().matches("localhost|127\\.[0-9.]+|::1");
    }
}
