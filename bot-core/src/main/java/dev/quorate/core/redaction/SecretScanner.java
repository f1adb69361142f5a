package dev.quorate.core.redaction;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds all classes of secrets in one pass over a text. Most characters of a log cannot start a secret, or only at
/// the start of a word, so each character is tested only against the classes that can start with it.
final class SecretScanner {
    static final String MARKER_PREFIX = "[redacted:";

    private static final int ASCII_SIZE = 128;
    private static final String DIGITS = "0123456789";
    private static final String UPPER = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final String LOWER = "abcdefghijklmnopqrstuvwxyz";
    private static final String WORD_CHARS = DIGITS + UPPER + LOWER + "_-";

    /// Classes with a more specific name come first.
    private static final List<Rule> SPECIFIC_RULES = List.of(
            new Rule("-", false, PrivateKeyMatcher::matchPemKey),
            new Rule("P", true, PrivateKeyMatcher::matchPutty),
            new Rule("e", true, TokenMatcher::matchJwt),
            new Rule("xX", true, TokenMatcher::matchSlack),
            new Rule("A", true, TokenMatcher::matchAws),
            new Rule("MNO", true, TokenMatcher::matchDiscord),
            new Rule(":", false, UrlSecretMatcher::matchUserInfo),
            new Rule("/", false, UrlSecretMatcher::matchPath),
            new Rule("dD", true, UrlSecretMatcher::matchDiscovery),
            new Rule("bB", true, NamedSecretMatcher::matchAuthHeader),
            new Rule(WORD_CHARS, true, NamedSecretMatcher::matchAssignment),
            new Rule(".", false, NamedSecretMatcher::matchAssignment),
            new Rule(DIGITS + UPPER + LOWER, true, Base64SecretMatcher::match));

    private final SecretPattern[][] wordStartPatterns;
    private final SecretPattern[][] anywherePatterns;

    private SecretScanner(List<Rule> rules) {
        wordStartPatterns = buildTable(rules, true);
        anywherePatterns = buildTable(rules, false);
    }

    /// - `with`: the characters that the secret may begin with
    /// - `isWord`: the secret can only begin at the start of a word
    private record Rule(String with, boolean isWord, SecretPattern secret) {}

    static SecretScanner withEntropy() {
        var rules = new ArrayList<>(SPECIFIC_RULES);
        rules.add(new Rule(WORD_CHARS, true, HighEntropyMatcher::match));
        rules.add(new Rule("+/", false, HighEntropyMatcher::match));
        return new SecretScanner(rules);
    }

    /// Returns all classes except the one for values that merely look random.
    static SecretScanner withoutEntropy() {
        return new SecretScanner(SPECIFIC_RULES);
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
            if (c >= ASCII_SIZE) {
                wasWord = false;
                continue;
            }
            var begins = !wasWord || (at > 1 && TextScan.isAfterEscape(text, at));
            wasWord = TextScan.isTokenPart(c);
            var span = begins ? matchAny(wordStartPatterns[c], text, at) : null;
            if (span == null) {
                span = matchAny(anywherePatterns[c], text, at);
            }
            if (span != null) {
                return span;
            }
        }
        return null;
    }

    /// Checks for an existing redaction marker. The `secret:` inside one is not the name of a secret.
    private static boolean isMarker(String text, int at) {
        if (!text.startsWith(MARKER_PREFIX, at)) {
            return false;
        }
        var kind = TextScan.skipWhile(
                text, at + MARKER_PREFIX.length(), c -> LOWER.indexOf(c) >= 0 || DIGITS.indexOf(c) >= 0);
        var digits = TextScan.skipWhile(text, kind + 1, c -> Character.digit(c, 16) >= 0);
        return TextScan.hasCharAt(text, kind, ':') && digits == kind + 5 && TextScan.hasCharAt(text, digits, ']');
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
        var table = new SecretPattern[ASCII_SIZE][];
        for (var c = 0; c < ASCII_SIZE; c++) {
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
