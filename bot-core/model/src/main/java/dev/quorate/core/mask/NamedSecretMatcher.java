package dev.quorate.core.mask;

import dev.quorate.core.mask.SecretPattern.Span;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds secrets by the name in front of them: `--password ...`, `API_KEY=...`, `"token":"..."`, `--user NAME:...`.
///
/// - `guesses`: whether a word such as `secrets:` in a sentence is enough
record NamedSecretMatcher(boolean guesses) implements SecretPattern {
    private static final List<String> PASSWORD_NAMES = List.of("password", "passwd", "passphrase");
    private static final List<String> OTHER_SECRET_NAMES =
            List.of("secret", "token", "apikey", "accesskey", "privatekey", "credential", "authorization");

    /// These count only as the last word of a name.
    private static final List<String> SHORT_PASSWORD_NAMES = List.of("pass", "pwd", "pw");

    private static final List<String> LOGIN_NAMES = List.of("user", "username", "u", "dsn");

    /// Endings of names that are not secrets: `password-file` and `auth-token-ttl` only describe one,
    /// `initial-cluster-token` only tells clusters apart, and `--tls-secret` takes the name of a Kubernetes Secret.
    private static final List<String> HARMLESS_SUFFIXES = List.of(
            "file",
            "path",
            "dir",
            "ttl",
            "count",
            "length",
            "type",
            "clustertoken",
            "tlssecret",
            "casecret",
            "passwordsecret");

    /// The words that make a following separate `key` the name of a secret.
    private static final List<String> WORDS_BEFORE_KEY = List.of("api ", "access ", "private ", "secret ");

    /// etcd logs the value of each variable that it does not know, and nothing tells what such a value is.
    private static final List<String> BEFORE_UNKNOWN_VARIABLE =
            List.of("unrecognized environment variable ", "\"environment-variable\":\"");

    private static final List<String> HARMLESS_VALUES =
            List.of("true", "false", "null", "nil", "none", "redacted", "simple");

    /// What our own advice has where people are to fill in a secret, and what follows a flag's name in a sentence.
    private static final List<String> PLACEHOLDERS = List.of("PASSWORD", "VALUE", "and", "or", "from", "in", "is");

    private static final int SHORTEST_TOKEN = 8;

    /// Finds `Bearer TOKEN` and `Basic BASE64` even without the header name, but not "Basic Information".
    static @Nullable Span matchAuthHeader(String text, int at) {
        var length = TextScan.matchesAt(text, at, "bearer") ? 6 : TextScan.matchesAt(text, at, "basic") ? 5 : 0;
        var start = length == 0 ? 0 : TextScan.skipWhile(text, at + length, TextScan::isBlank);
        if (length == 0 || start == at + length) {
            return null;
        }
        var end = TextScan.skipWhile(text, start, c -> TextScan.isTokenPart(c) || "+/=.~".indexOf(c) >= 0);
        var token = text.substring(start, end);
        return token.length() >= SHORTEST_TOKEN && !isPlainWord(token) && !isTicket(token)
                ? new Span(length == 6 ? "bearer" : "basic", start, end)
                : null;
    }

    @Override
    public @Nullable Span matchAt(String text, int at) {
        var found = Assignment.findAt(text, at);
        if (found == null) {
            return null;
        }
        var name = TextScan.normalizeName(found.name());
        if (BEFORE_UNKNOWN_VARIABLE.stream().anyMatch(found::follows)) {
            return hideValue(found);
        }
        if (found.isSetting() && (LOGIN_NAMES.contains(found.lastWordOfName()) || found.follows("user "))) {
            return hideLoginPassword(found);
        }
        if ((name.endsWith("discovery") || name.endsWith("discoveryurl")) && found.valueBeginsWith("http")) {
            return UrlSecretMatcher.matchDiscoveryValue(text, found.valueStart(), found.findValueEnd());
        }
        return isSecret(found, name) && (guesses || !mayBeProse(found, name)) ? hideValue(found) : null;
    }

    private static boolean isSecret(Assignment found, String name) {
        if (name.equals("key")) {
            return WORDS_BEFORE_KEY.stream().anyMatch(found::follows);
        }
        if (found.isSetting() && found.lastWordOfName().equals("key")) {
            return !isFile(found) && !isTicket(found.value());
        }
        var isJoined = found.isSetting() && name.endsWith("pass") && !name.endsWith("bypass");
        if (isJoined || SHORT_PASSWORD_NAMES.contains(found.lastWordOfName())) {
            return !found.isBareColon() && !found.name().equals("PWD");
        }
        return (PASSWORD_NAMES.stream().anyMatch(name::contains)
                        || OTHER_SECRET_NAMES.stream().anyMatch(name::contains))
                && HARMLESS_SUFFIXES.stream().noneMatch(name::endsWith);
    }

    /// A cluster may be called `vault-token`, and a colon after its name begins a sentence or a port.
    private static boolean mayBeProse(Assignment found, String name) {
        if (!found.isBareColon() || PASSWORD_NAMES.stream().anyMatch(name::endsWith)) {
            return false;
        }
        if (OTHER_SECRET_NAMES.stream().noneMatch(name::endsWith)) {
            return true;
        }
        var value = found.value();
        return value.length() < SHORTEST_TOKEN
                || value.startsWith("/")
                || isTicket(value)
                || value.chars().noneMatch(Character::isDigit)
                || value.chars().noneMatch(Character::isLetter);
    }

    /// `NAME:PASSWORD`. A name alone is no secret, and neither is a container's `1000:1000`.
    private @Nullable Span hideLoginPassword(Assignment login) {
        var password = login.findPartAfterColon();
        return password == null
                        || (Character.isDigit(login.text().charAt(login.valueStart()))
                                && password.value().chars().allMatch(Character::isDigit))
                ? null
                : hideValue(password);
    }

    private @Nullable Span hideValue(Assignment found) {
        if (found.valueBeginsWith(SecretMask.MARKER_PREFIX) || (!guesses && refersToVariable(found))) {
            return null;
        }
        var value = found.value();
        var isHarmless = HARMLESS_VALUES.contains(TextScan.normalizeName(value))
                || value.chars().allMatch(c -> c == '*' || c == '-' || c == '}')
                || UrlSecretMatcher.isOnlyServers(value)
                || (!guesses && PLACEHOLDERS.contains(value));
        return isHarmless ? null : new Span("secret", found.valueStart(), found.valueStart() + value.length());
    }

    /// A script that passes a secret on must still work.
    private static boolean refersToVariable(Assignment found) {
        return found.valueBeginsWith("${")
                || found.valueBeginsWith("$(")
                || (found.valueBeginsWith("$")
                        && Assignment.isVariable(found.value().substring(1)));
    }

    private static boolean isFile(Assignment found) {
        return found.valueBeginsWith("/")
                || found.value().endsWith(".pem")
                || found.value().endsWith(".key");
    }

    /// People give `OPS-4711` or `CHG0012345` as a reason.
    private static boolean isTicket(String value) {
        var letters = TextScan.skipWhile(value, 0, c -> c >= 'A' && c <= 'Z');
        var number = TextScan.hasCharAt(value, letters, '-') ? letters + 1 : letters;
        return letters > 1
                && number < value.length()
                && TextScan.skipWhile(value, number, Character::isDigit) == value.length();
    }

    private static boolean isPlainWord(String token) {
        return token.chars().skip(1).allMatch(c -> (c >= 'a' && c <= 'z') || c == '.');
    }
}
