package dev.quorate.core.mask;

import dev.quorate.core.mask.SecretPattern.Span;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Secrets in URLs: a name and password in front of the host, or a path that is itself the key to something. JSON may
/// write each slash as `\/`.
final class UrlSecretMatcher {
    private static final int SHORTEST_TOKEN_AS_USER = 20;
    private static final int SHORTEST_TOKEN = 8;

    private static final String DISCOVERY_PREFIX = "discovery.etcd.io/";

    /// The prefixes of secret path parts, with their classes. Anyone with a discovery token can add a member to the
    /// cluster that bootstraps from it.
    private static final List<Map.Entry<String, String>> SECRET_PATH_PREFIXES = List.of(
            Map.entry("/v2/keys/discovery/", "discovery"),
            Map.entry("/v2/keys/_etcd/registry/", "discovery"),
            Map.entry("/_etcd/registry/", "discovery"),
            Map.entry("/hooks.slack.com/services/", "webhook"),
            Map.entry("/hooks.slack.com/workflows/", "webhook"),
            Map.entry("/hooks.slack.com/triggers/", "webhook"),
            Map.entry("/hooks.slack-gov.com/services/", "webhook"),
            Map.entry("/api/webhooks/", "webhook"),
            Map.entry("/api/v*/webhooks/", "webhook"),
            Map.entry("/api/v*/interactions/", "webhook"));

    private UrlSecretMatcher() {}

    /// A password may hold `@`, `#`, `?` or `/`. A short name without a password is hidden only as a guess, and so
    /// is the `USER:PASSWORD` of our advice.
    static @Nullable Span matchUserInfo(String text, int at, boolean guesses) {
        var start = skipPattern(text, at, "://");
        if (start < 0) {
            return null;
        }
        var end = TextScan.skipWhile(text, start, c -> c > ' ' && "/\"<>".indexOf(c) < 0);
        var authority = text.substring(start, hasPasswordWithSlash(text, start, end) ? findPathEnd(text, end) : end);
        var login = authority.substring(0, Math.max(0, authority.lastIndexOf('@')));
        var isSecret = guesses
                || (login.contains(":") ? !login.endsWith(":PASSWORD") : login.length() >= SHORTEST_TOKEN_AS_USER);
        return isSecret && !login.isEmpty() && !login.startsWith(SecretMask.MARKER_PREFIX)
                ? new Span("userinfo", start, start + login.length())
                : null;
    }

    /// What follows the colon is no port, and no other server of a list.
    private static boolean hasPasswordWithSlash(String text, int start, int end) {
        var colon = TextScan.skipWhile(text, start, c -> TextScan.isTokenPart(c) || c == '.');
        return TextScan.hasCharAt(text, end, '/')
                && TextScan.hasCharAt(text, colon, ':')
                && text.substring(start, end).indexOf('@') < 0
                && TextScan.skipWhile(text, colon + 1, Character::isDigit) < end
                && text.charAt(end - 1) != ':';
    }

    private static int findPathEnd(String text, int from) {
        return TextScan.skipWhile(text, from, c -> c > ' ' && ":\"<>".indexOf(c) < 0);
    }

    /// The token is the last part of the path, whichever server hands it out. A login in the URL is hidden with it.
    static @Nullable Span matchDiscoveryValue(String text, int start, int end) {
        var url = text.substring(start, end).replaceFirst("/$", "");
        var token = url.lastIndexOf('/') + 1;
        return url.contains("://") && !isOnlyServers(url) && !url.contains(SecretMask.MARKER_PREFIX)
                ? new Span("discovery", url.contains("@") ? start : start + token, start + url.length())
                : null;
    }

    /// Whether this is a URL without a login and a path, or a list of them, as after a member called `token-store-0`.
    static boolean isOnlyServers(String value) {
        return (value.startsWith("http://") || value.startsWith("https://"))
                && value.replace("://", "").chars().noneMatch(c -> "/@?".indexOf(c) >= 0);
    }

    static @Nullable Span matchPath(String text, int at) {
        for (var path : SECRET_PATH_PREFIXES) {
            var start = skipPattern(text, at, path.getKey());
            if (start >= 0) {
                return matchToken(text, start, path.getValue());
            }
        }
        return null;
    }

    /// Matches the public discovery service, with or without a scheme.
    static @Nullable Span matchDiscovery(String text, int at) {
        var start = skipPattern(text, at, DISCOVERY_PREFIX);
        return start < 0 ? null : matchToken(text, start, "discovery");
    }

    private static @Nullable Span matchToken(String text, int start, String kind) {
        var slashes = kind.equals("webhook");
        var end = TextScan.skipWhile(text, start, c -> TextScan.isTokenPart(c) || (slashes && (c == '/' || c == '\\')));
        return end - start >= SHORTEST_TOKEN ? new Span(kind, start, end) : null;
    }

    /// Returns the index after the pattern, in which `*` matches digits, or -1 if it does not match.
    private static int skipPattern(String text, int from, String pattern) {
        var at = from;
        for (var i = 0; i < pattern.length(); i++) {
            var wanted = pattern.charAt(i);
            if (wanted == '*') {
                at = TextScan.skipWhile(text, at, c -> c >= '0' && c <= '9');
                continue;
            }
            if (wanted == '/' && TextScan.hasCharAt(text, at, '\\')) {
                at++;
            }
            if (at >= text.length() || Character.toLowerCase(text.charAt(at)) != wanted) {
                return -1;
            }
            at++;
        }
        return at;
    }
}
