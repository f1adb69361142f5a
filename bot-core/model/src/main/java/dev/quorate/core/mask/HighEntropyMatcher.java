package dev.quorate.core.mask;

import dev.quorate.core.mask.SecretPattern.Span;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds long random-looking values after `=` or `:`. Ids are not secrets unless their name speaks of a key. A member
/// id has 16 hex digits. A machine id has 32, as has a member's name on Container Linux. Longer values and base64 are
/// spared if their name says that they are a digest.
final class HighEntropyMatcher {
    private static final int MIN_LENGTH = 32;
    private static final int MAX_LENGTH = 4096;
    private static final int MACHINE_ID_LENGTH = 32;
    private static final double MIN_MIXED_CASE_BITS = 4.0;
    private static final double MIN_ONE_CASE_BITS = 3.9;

    /// File names are mostly lowercase.
    private static final int LOWER_FOR_EACH_UPPER = 6;

    private static final List<String> DIGEST_NAMES =
            List.of("sha", "digest", "hash", "sum", "commit", "revision", "id", "name", "version");

    private static final List<String> BASE64_DIGEST_NAMES = List.of("sha", "digest", "fingerprint", "checksum");
    private static final List<String> KEY_NAMES = List.of("key", "auth", "sig", "cookie", "session");

    private HighEntropyMatcher() {}

    static @Nullable Span match(String text, int at) {
        if (at == 0 || isValueChar(text.charAt(at - 1))) {
            return null;
        }
        var sign = findAssignmentSign(text, at);
        if (sign < 0) {
            return null;
        }
        var end = TextScan.skipWhile(text, at, HighEntropyMatcher::isValueChar);
        var isCandidate = end - at >= MIN_LENGTH && end - at <= MAX_LENGTH;
        return isCandidate && looksRandom(text.substring(at, end), readNameBefore(text, sign))
                ? new Span("random", at, TextScan.skipWhile(text, end, c -> c == '='))
                : null;
    }

    private static boolean looksRandom(String value, String name) {
        if (value.chars().allMatch(c -> Character.digit(c, 16) >= 0)) {
            var isNamedAsSecret = value.length() > MACHINE_ID_LENGTH
                    ? DIGEST_NAMES.stream().noneMatch(name::contains)
                    : KEY_NAMES.stream().anyMatch(name::contains);
            return isNamedAsSecret && !isAllDigits(value);
        }
        var lower = value.chars().anyMatch(c -> c >= 'a' && c <= 'z');
        var upper = value.chars().anyMatch(c -> c >= 'A' && c <= 'Z');
        var digit = value.chars().anyMatch(c -> c >= '0' && c <= '9');
        if (!digit || isPath(value) || BASE64_DIGEST_NAMES.stream().anyMatch(name::contains)) {
            return false;
        }
        return (lower && upper)
                ? entropyBits(value) >= MIN_MIXED_CASE_BITS
                : isOneWord(value) && entropyBits(value) >= MIN_ONE_CASE_BITS;
    }

    /// A value in base64 may begin with a slash as well.
    private static boolean isPath(String value) {
        var upper = value.chars().filter(c -> c >= 'A' && c <= 'Z').count();
        return value.startsWith("//") || (value.startsWith("/") && upper * LOWER_FOR_EACH_UPPER < value.length());
    }

    /// Ordinary names consist of several words with separators between them.
    private static boolean isOneWord(String value) {
        return value.chars().filter(c -> !TextScan.isAlphanumeric(c)).count() <= 2;
    }

    private static boolean isAllDigits(String value) {
        return value.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    /// Returns the Shannon entropy in bits per character.
    private static double entropyBits(String value) {
        var counts = new HashMap<Integer, Integer>();
        value.chars().forEach(c -> counts.merge(c, 1, Integer::sum));
        return counts.values().stream()
                .mapToDouble(count -> (double) count / value.length())
                .map(share -> -share * Math.log(share) / Math.log(2))
                .sum();
    }

    /// Finds the `=` or `:` before the value. Only quotes and a blank may come between them.
    private static int findAssignmentSign(String text, int at) {
        for (var i = at - 1; i >= 0 && i >= at - 4; i--) {
            var c = text.charAt(i);
            if (c == '=' || c == ':') {
                return i;
            }
            if (c != '"' && c != '\'' && c != '\\' && c != ' ') {
                return -1;
            }
        }
        return -1;
    }

    private static String readNameBefore(String text, int sign) {
        var end = sign;
        while (end > 0 && !TextScan.isTokenPart(text.charAt(end - 1)) && sign - end < 3) {
            end--;
        }
        var start = end;
        while (start > 0 && end - start < 64 && TextScan.isTokenPart(text.charAt(start - 1))) {
            start--;
        }
        return TextScan.normalizeName(text.substring(start, end));
    }

    private static boolean isValueChar(int c) {
        return TextScan.isTokenPart(c) || c == '+' || c == '/';
    }
}
