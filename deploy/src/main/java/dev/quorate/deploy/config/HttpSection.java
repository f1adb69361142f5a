package dev.quorate.deploy.config;

import dev.quorate.deploy.yaml.YamlField;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Reads `http`.
final class HttpSection {

    private static final List<String> KEYS =
            List.of("listen", "url", "proxy", "metrics-token-file", "alerts-token-file");
    private static final Pattern LISTEN_ADDRESS = Pattern.compile("(?:(\\[[^]]+]|[^:]*):)?([0-9]{1,5})");
    private static final String EXAMPLE = "9390";

    private HttpSection() {}

    static HttpSettings read(YamlField field, Supplier<ChatSettings> chats, Supplier<ConfiguredPeople> people) {
        var section = field.asSection(KEYS);
        var url = section.readOptional("url", HttpSection::readUrl);
        var proxy = section.readOptional("proxy", at -> ProxySection.read(at, new RoomsReader(chats), people));
        if (section.find("proxy").isPresent() && section.find("url").isEmpty()) {
            throw section.missingKeyError("a proxy needs the key url; write url: https://quorate.example.com");
        }
        return new HttpSettings(
                readListenAddress(section.require("listen", EXAMPLE)), url, proxy, HttpTokens.read(section));
    }

    /// A port alone means loopback.
    private static InetSocketAddress readListenAddress(YamlField field) {
        var match = LISTEN_ADDRESS.matcher(field.asText(EXAMPLE));
        var port = match.matches() ? Integer.parseInt(match.group(2)) : 0;
        if (port < 1 || port > 65535) {
            throw field.error("not PORT or ADDRESS:PORT; write " + EXAMPLE + " for loopback, or 10.0.0.5:" + EXAMPLE);
        }
        var host = Optional.ofNullable(match.group(1)).filter(name -> !name.isEmpty() && !name.equals("localhost"));
        return new InetSocketAddress(parseAddress(field, host.orElse("127.0.0.1")), port);
    }

    static InetAddress parseAddress(YamlField field, String text) {
        try {
            return InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException _) {
            throw field.error("not an IP address; write one such as 10.0.0.5");
        }
    }

    private static URI readUrl(YamlField field) {
        var url = URI.create(field.asUrl("https", "http"));
        if (url.getRawPath().length() > 1 || url.getRawQuery() != null || url.getRawFragment() != null) {
            throw field.error(
                    "the web page needs its own host name, without a path; write https://quorate.example.com");
        }
        // Discord refuses a whole card for a link to a bare name.
        if (!url.getHost().contains(".") && !url.getHost().equals("localhost")) {
            throw field.error("chats link only to full host names; write one such as https://quorate.example.com");
        }
        return URI.create(url.getScheme() + "://" + url.getRawAuthority());
    }
}
