package dev.quorate.core.keyvalue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Names the prefixes under which keys are counted. Clients choose the keys, so a prefix has only plain words, never
/// has the key's last part, and their number is limited.
public final class KeyPrefixes {
    private static final String NO_PREFIX_LABEL = "(keys without a prefix)";
    private static final String OTHERS_LABEL = "(other prefixes)";
    private static final String MASK = "*";

    private static final int MAX_FIRST_PARTS = 2000;
    private static final int MAX_SUBPREFIXES = 500;
    private static final int MAX_PREFIXES = 20_000;
    private static final int MAX_PART_LENGTH = 48;

    /// From this length on, a run of letters and digits may be a token or an id.
    private static final int MIN_ID_LENGTH = 8;

    private final Set<String> labels = new HashSet<>();

    /// How many prefixes each first part has.
    private final Map<String, Integer> subprefixCounts = new HashMap<>();

    /// `key` may be only the start of the key.
    public String findLabel(ByteBuffer key) {
        var label = choosePrefixLabel(
                splitPrefix(StandardCharsets.ISO_8859_1.decode(key.duplicate()).toString()));
        labels.add(label);
        return label;
    }

    /// What has no room under its own name is counted under a shorter one.
    private String choosePrefixLabel(List<String> parts) {
        var name = parts.isEmpty() ? NO_PREFIX_LABEL : String.join("", parts);
        if (parts.isEmpty() || labels.contains(name)) {
            return name;
        }
        var first = parts.getFirst();
        if (!subprefixCounts.containsKey(first) && subprefixCounts.size() >= MAX_FIRST_PARTS) {
            return OTHERS_LABEL;
        }
        var count = subprefixCounts.merge(first, 1, (known, _) -> Math.min(known, MAX_SUBPREFIXES) + 1);
        return count == 1 || (count <= MAX_SUBPREFIXES && labels.size() < MAX_PREFIXES)
                ? name
                : first + MASK + first.charAt(first.length() - 1);
    }

    /// Returns the first two parts with their separators. Kubernetes puts the API group of a custom resource before
    /// its kind, so that gets a third.
    private static List<String> splitPrefix(String key) {
        var separator = key.indexOf('/') >= 0 ? '/' : ':';
        var parts = new ArrayList<String>();
        var from = key.startsWith("/") ? 1 : 0;
        while (parts.size() < 2
                || (parts.size() == 2
                        && parts.getFirst().equals("/registry/")
                        && parts.getLast().contains("."))) {
            var end = key.indexOf(separator, from);
            if (end < 0 || end == key.length() - 1) {
                break;
            }
            var part = key.substring(from, end);
            parts.add((parts.isEmpty() && from == 1 ? "/" : "") + (isPlainWord(part) ? part : MASK) + separator);
            if (isAboutSecrets(part)) {
                break;
            }
            from = end + 1;
        }
        return parts;
    }

    /// What follows such a part may be the name of a secret, or the secret itself.
    private static boolean isAboutSecrets(String part) {
        var lower = part.toLowerCase(Locale.ROOT);
        return Stream.of("secret", "token", "passw", "credential", "session", "apikey", "api-key", "api_key")
                .anyMatch(lower::contains);
    }

    private static boolean isPlainWord(String part) {
        if (part.isEmpty() || part.length() > MAX_PART_LENGTH) {
            return false;
        }
        var run = 0;
        var unusual = 0;
        for (var at = 0; at < part.length(); at++) {
            var letter = part.charAt(at);
            if (letter == '.' || letter == '-' || letter == '_') {
                run = 0;
                unusual = 0;
            } else if (letter > 'z' || !Character.isLetterOrDigit(letter)) {
                return false;
            } else {
                run++;
                unusual += Character.isLowerCase(letter) ? 0 : 1;
                if (run >= MIN_ID_LENGTH && unusual > 2) {
                    return false;
                }
            }
        }
        return true;
    }
}
