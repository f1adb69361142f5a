package dev.quorate.core.mask;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/// The one mask for secrets. All text passes it on its way to a chat, a terminal, a file, the page, an export or
/// Alertmanager.
///
/// [#apply] hides only what is a secret by its form, so that sentences stay whole and printed scripts still work.
/// [#applyWithGuesses] is for text from hosts, where it is better to hide too much. Masked text passes unchanged.
///
/// It finds all classes of secrets in one pass. Most characters cannot start a secret, or only at the start of a word,
/// so each character is tested only against the classes that can start with it.
public final class SecretMask {
    public static final String MARKER = "[redacted]";
    static final String MARKER_PREFIX = "[redacted";

    private static final int ASCII_SIZE = 128;
    private static final String DIGITS = "0123456789";
    private static final String UPPER = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final String LOWER = "abcdefghijklmnopqrstuvwxyz";
    private static final String WORD_CHARS = DIGITS + UPPER + LOWER + "_-";

    private static final SecretMask CERTAIN = new SecretMask(false);
    private static final SecretMask GUESSING = new SecretMask(true);

    private final boolean guesses;
    private final SecretPattern[][] wordStartPatterns;
    private final SecretPattern[][] anywherePatterns;

    private SecretMask(boolean guesses) {
        this.guesses = guesses;
        wordStartPatterns = buildTable(listRules(guesses), true);
        anywherePatterns = buildTable(listRules(guesses), false);
    }

    /// - `with`: the characters that the secret may begin with
    /// - `isWord`: the secret can only begin at the start of a word
    private record Rule(String with, boolean isWord, SecretPattern secret) {}

    /// Classes with a more specific name come first.
    private static List<Rule> listRules(boolean guesses) {
        var named = new NamedSecretMatcher(guesses);
        var rules = new ArrayList<>(List.of(
                new Rule("-", false, PrivateKeyMatcher::matchPemKey),
                new Rule("P", true, PrivateKeyMatcher::matchPutty),
                new Rule("e", true, TokenMatcher::matchJwt),
                new Rule("xX", true, TokenMatcher::matchSlack),
                new Rule("A", true, TokenMatcher::matchAws),
                new Rule("MNO", true, TokenMatcher::matchDiscord),
                new Rule(":", false, (text, at) -> UrlSecretMatcher.matchUserInfo(text, at, guesses)),
                new Rule("/", false, UrlSecretMatcher::matchPath),
                new Rule("dD", true, UrlSecretMatcher::matchDiscovery),
                new Rule("bB", true, NamedSecretMatcher::matchAuthHeader),
                new Rule(WORD_CHARS, true, named),
                new Rule(".", false, named)));
        if (guesses) {
            rules.add(new Rule(DIGITS + UPPER + LOWER, true, Base64SecretMatcher::match));
            rules.add(new Rule(WORD_CHARS, true, HighEntropyMatcher::match));
            rules.add(new Rule("+/", false, HighEntropyMatcher::match));
        }
        return rules;
    }

    /// Replaces each secret with [#MARKER]. The same text always gives the same result.
    public static String apply(String text) {
        return CERTAIN.replaceSecrets(text, (_, _) -> MARKER);
    }

    /// Also replaces what merely looks random, or follows a word such as `token:`, and looks into base64. `marker`
    /// gets the class of each secret, and the secret.
    public static String applyWithGuesses(String text, BinaryOperator<String> marker) {
        return GUESSING.replaceSecrets(text, marker);
    }

    static boolean guessesSecretIn(String text) {
        return GUESSING.findNext(text, 0) != null;
    }

    private String replaceSecrets(String text, BinaryOperator<String> marker) {
        var out = new StringBuilder();
        var at = 0;
        for (var found = findNext(text, 0); found != null; found = findNext(text, at)) {
            out.append(text, at, found.start())
                    .append(marker.apply(found.kind(), text.substring(found.start(), found.end())));
            at = found.end();
        }
        return at == 0 ? text : out.append(text, at, text.length()).toString();
    }

    /// Returns the first secret that begins at or after `from`.
    private SecretPattern.@Nullable Span findNext(String text, int from) {
        var wasWord = from > 0 && TextScan.isTokenPart(text.charAt(from - 1));
        for (var at = from; at < text.length(); at++) {
            var c = text.charAt(at);
            var skipped = skipHarmless(text, at);
            if (skipped > at) {
                at = skipped - 1;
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

    /// Returns the end of what begins at `at` and cannot be a secret. The name of a key or file must stay whole,
    /// because commands are about it.
    private int skipHarmless(String text, int at) {
        var c = text.charAt(at);
        if (c == '[' && isMarker(text, at)) {
            return text.indexOf(']', at) + 1;
        }
        if (c == '/' && !guesses && (at == 0 || " \n`\"'".indexOf(text.charAt(at - 1)) >= 0)) {
            return TextScan.skipWhile(text, at, next -> next > ' ' && "?\"'`".indexOf(next) < 0);
        }
        return c < ASCII_SIZE ? at : at + 1;
    }

    /// Checks for an existing redaction marker. The `secret:` inside one is not the name of a secret.
    private static boolean isMarker(String text, int at) {
        if (!text.startsWith(MARKER_PREFIX + ":", at)) {
            return false;
        }
        var kind = TextScan.skipWhile(
                text, at + MARKER_PREFIX.length() + 1, c -> LOWER.indexOf(c) >= 0 || DIGITS.indexOf(c) >= 0);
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
