package dev.quorate.core.network;

import java.net.URI;
import java.util.Locale;

/// Where a URL leads. `host` is in lower case, and an IPv6 address has no brackets.
record Destination(String host, int port, boolean isTls) {
    static Destination of(URI url) {
        var isTls = "https".equalsIgnoreCase(url.getScheme()) || "wss".equalsIgnoreCase(url.getScheme());
        // `getHost` knows no name with an underscore.
        var authority =
                String.valueOf(url.getRawAuthority()).replaceFirst(".*@", "").toLowerCase(Locale.ROOT);
        var host = authority.replaceFirst(":[0-9]{0,5}$", "");
        var port = authority.substring(host.length()).replace(":", "");
        return new Destination(
                host.replaceAll("^\\[|]$", ""), port.isEmpty() ? (isTls ? 443 : 80) : Integer.parseInt(port), isTls);
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
