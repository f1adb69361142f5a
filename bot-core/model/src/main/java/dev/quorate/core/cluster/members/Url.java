package dev.quorate.core.cluster.members;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;

/// A client or peer URL of etcd: scheme, host and port, nothing else. Values are checked when they are made,
/// so a Url can be printed into a drop-in or a command without quoting.
public record Url(String scheme, String host, int port) implements Comparable<Url> {
    /// For clients and for peers, today and before etcd 2.
    public static final List<Integer> USUAL_PORTS = List.of(2379, 2380, 4001, 7001);

    public Url {
        if (!(scheme.equals("http") || scheme.equals("https")) || !Address.isValid(host) || port < 1 || port > 65535) {
            throw new IllegalArgumentException("not a URL of etcd: " + scheme + "://" + host + ":" + port);
        }
    }

    /// Reads `http(s)://HOST:PORT`, with at most a bare slash after it.
    public static Optional<Url> parse(String text) {
        try {
            var uri = new URI(text);
            var bare = "".equals(uri.getRawPath()) || "/".equals(uri.getRawPath());
            if (uri.getScheme() == null
                    || uri.getHost() == null
                    || !bare
                    || uri.getRawQuery() != null
                    || uri.getRawFragment() != null
                    || uri.getRawUserInfo() != null) {
                return Optional.empty();
            }
            return Optional.of(new Url(uri.getScheme(), stripBrackets(uri.getHost()), uri.getPort()));
        } catch (URISyntaxException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// The host, with the port where that is not etcd's usual one: several members may share a host.
    public String brief() {
        return port == 2379 ? host : host + ":" + port;
    }

    /// Whether a word of a command can mean this URL. Commands drop etcd's usual ports, and any port after brackets.
    public boolean isMeantBy(String word) {
        var losesPort = host.contains(":") || USUAL_PORTS.contains(port);
        return word.equalsIgnoreCase(host + ":" + port) || (losesPort && word.equalsIgnoreCase(host));
    }

    /// The host as the address that SSH and people use for it.
    public Address address() {
        return new Address(host);
    }

    private static String stripBrackets(String host) {
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    @Override
    public int compareTo(Url other) {
        return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
        return scheme + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
