package dev.quorate.runbooks.provision;

import dev.quorate.core.cluster.members.Url;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Scheme and port of a URL: what the members of a cluster have in common when only their hosts differ.
record SchemeAndPort(String scheme, int number) {
    static SchemeAndPort of(Url url) {
        return new SchemeAndPort(url.scheme(), url.port());
    }

    /// Returns the ports that all members have, in the first member's order.
    static List<SchemeAndPort> findCommon(List<List<Url>> members) {
        var shared = new LinkedHashSet<>(members.isEmpty() ? Set.<SchemeAndPort>of() : portsOf(members.getFirst()));
        members.forEach(urls -> shared.retainAll(portsOf(urls)));
        return List.copyOf(shared);
    }

    private static Set<SchemeAndPort> portsOf(Collection<Url> urls) {
        return urls.stream().map(SchemeAndPort::of).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    Url toUrl(String host) {
        return new Url(scheme, host, number);
    }

    boolean isSecure() {
        return scheme.equals("https");
    }
}
