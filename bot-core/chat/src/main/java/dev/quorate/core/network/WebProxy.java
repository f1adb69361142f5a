package dev.quorate.core.network;

import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// An HTTP proxy. `setting` names where it is set, such as `HTTPS_PROXY`. Printing it shows no login.
public record WebProxy(String host, int port, Optional<Login> login, String setting) {
    /// Not a URI, because that refuses underscores in hosts and an `@` in passwords.
    private static final Pattern PROXY_URL = Pattern.compile(
            "(?:(?<scheme>\\w+)://)?(?:(?<login>.*)@)?(?:\\[(?<six>[0-9A-Fa-f:.]+)]|(?<name>[\\w.-]+))(?::(?<port>[0-9]{1,5}))?/?");

    public record Login(String user, String password) {
        @Override
        public String toString() {
            return "a login";
        }
    }

    public static WebProxy parse(String setting, String value) throws ConnectionBlocked {
        var example =
                "write " + setting + "=http://proxy.example.com:3128, with USER:PASSWORD@ before the host if needed";
        var form = PROXY_URL.matcher(value);
        if (!form.matches()) {
            throw new ConnectionBlocked(setting + " is not the address of a proxy", example);
        }
        var scheme = Optional.ofNullable(form.group("scheme")).orElse("http").toLowerCase(Locale.ROOT);
        var login = Optional.ofNullable(form.group("login")).map(WebProxy::parseLogin);
        // `https://` is mostly a slip for a plain proxy. If it is meant, a password must not travel without TLS.
        if (!scheme.equals("http") && !(scheme.equals("https") && login.isEmpty())) {
            throw new ConnectionBlocked(
                    setting + " begins with " + scheme + "://, but only a plain HTTP proxy works", example);
        }
        int port = Optional.ofNullable(form.group("port")).map(Integer::valueOf).orElse(80);
        if (port == 0 || port > 65_535) {
            throw new ConnectionBlocked(setting + " has no valid port", example);
        }
        return new WebProxy(form.group(form.group("six") == null ? "name" : "six"), port, login, setting);
    }

    private static Login parseLogin(String text) {
        var parts = text.split(":", 2);
        return new Login(urlDecode(parts[0]), parts.length == 1 ? "" : urlDecode(parts[1]));
    }

    /// In a URL a plus is no space, and a percent sign without two digits is itself.
    private static String urlDecode(String text) {
        return URLDecoder.decode(
                text.replaceAll("%(?![0-9A-Fa-f]{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    InetSocketAddress address() {
        return InetSocketAddress.createUnresolved(host, port);
    }

    /// The value of the header `Proxy-Authorization`.
    public Optional<String> authorization() {
        return login.map(it -> "Basic "
                + Base64.getEncoder()
                        .encodeToString((it.user() + ":" + it.password()).getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public String toString() {
        return "the proxy " + (host.contains(":") ? "[" + host + "]" : host) + ":" + port + " (" + setting + ")";
    }
}
