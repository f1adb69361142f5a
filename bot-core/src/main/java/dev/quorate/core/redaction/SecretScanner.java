package dev.quorate.core.redaction;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds all classes of secrets in one pass over a text. Most characters of a log cannot start a secret, or only at
/// the start of a word, so each character is tested only against the classes that can start with it.
final class SecretScanner {
    static final String HIDDEN = "[redacted:";

    private static final int ASCII = 128;
    private static final String DIGITS = "0123456789";
    private static final String UPPER = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final String LOWER = "abcdefghijklmnopqrstuvwxyz";
    private static final String WORD = DIGITS + UPPER + LOWER + "_-";

    /// Classes with a more specific name come first.
    private static final List<Rule> NAMED = List.of(
            new Rule("-", false, PrivateKeyMatcher::matchArmored),
            new Rule("P", true, PrivateKeyMatcher::matchPutty),
            new Rule("e", true, TokenMatcher::matchJwt),
            new Rule("xX", true, TokenMatcher::matchSlack),
            new Rule("A", true, TokenMatcher::matchAws),
            new Rule("MNO", true, TokenMatcher::matchDiscord),
            new Rule(":", false, UrlSecretMatcher::matchUserInfo),
            new Rule("/", false, UrlSecretMatcher::matchPath),
            new Rule("dD", true, UrlSecretMatcher::matchDiscovery),
            new Rule("bB", true, NamedSecretMatcher::matchAuthHeader),
            new Rule(WORD, true, NamedSecretMatcher::matchAssignment),
            new Rule(".", false, NamedSecretMatcher::matchAssignment),
            new Rule(DIGITS + UPPER + LOWER, true, Base64SecretMatcher::match));

    private final SecretPattern[][] atWords;
    private final SecretPattern[][] anywhere;

    private SecretScanner(List<Rule> rules) {
        atWords = buildTable(rules, true);
        anywhere = buildTable(rules, false);
    }

    /// - `with`: the characters that the secret may begin with
    /// - `isWord`: the secret can only begin at the start of a word
    private record Rule(String with, boolean isWord, SecretPattern secret) {}

    static SecretScanner withEntropy() {
        var rules = new ArrayList<>(NAMED);
        rules.add(new Rule(WORD, true, HighEntropyMatcher::match));
        rules.add(new Rule("+/", false, HighEntropyMatcher::match));
        return new SecretScanner(rules);
    }

    /// Returns all classes except the one for values that merely look random.
    static SecretScanner withoutEntropy() {
        return new SecretScanner(NAMED);
    }

    /// Returns the first secret that begins at or after `from`.
    SecretPattern.@Nullable Span findNext(String text, int from) {
        var wasWord = from > 0 && TextScan.isTokenPart(text.charAt(from - 1));
        for (var at = from; at < text.length(); at++) {
            var c = text.charAt(at);
            if (c == '[' && isMarker(text, at)) {
                at = text.indexOf(']', at);
                wasWord = false;
                continue;
            }
            if (c >= ASCII) {
                wasWord = false;
                continue;
            }
            var begins = !wasWord || (at > 1 && TextScan.isAfterEscape(text, at));
            wasWord = TextScan.isTokenPart(c);
            var span = begins ? matchAny(atWords[c], text, at) : null;
            if (span == null) {
                span = matchAny(anywhere[c], text, at);
            }
            if (span != null) {
                return span;
            }
        }
        return null;
    }

    /// Checks for an existing redaction marker. The `secret:` inside one is not the name of a secret.
    private static boolean isMarker(String text, int at) {
        if (!text.startsWith(HIDDEN, at)) {
            return false;
        }
        var kind = TextScan.skipWhile(text, at + HIDDEN.length(), c -> LOWER.indexOf(c) >= 0 || DIGITS.indexOf(c) >= 0);
        var digits = TextScan.skipWhile(text, kind + 1, c -> Character.digit(c, 16) >= 0);
        return TextScan.isAt(text, kind, ':') && digits == kind + 5 && TextScan.isAt(text, digits, ']');
    }

    private static SecretPattern.@Nullable Span matchAny(SecretPattern[] secrets, String text, int at) {
        for (var secret : secrets) {
            var span = secret.matchAt(text, at);
            if (span != null) {
                return span;
            }
        }
        return null;
    }

    private static SecretPattern[][] buildTable(List<Rule> rules, boolean isWord) {
        var table = new SecretPattern[ASCII][];
        for (var c = 0; c < ASCII; c++) {
            var own = new ArrayList<SecretPattern>();
            for (var rule : rules) {
                if (rule.isWord() == isWord && rule.with().indexOf(c) >= 0) {
                    own.add(rule.secret());
                }
            }
            table[c] = own.toArray(SecretPattern[]::new);
        }
        return table;
    }
}
