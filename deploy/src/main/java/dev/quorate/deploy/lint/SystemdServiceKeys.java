package dev.quorate.deploy.lint;

import dev.quorate.core.file.ResourceText;
import dev.quorate.core.settings.TypoSuggestions;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The keys of [Service] that systemd knows. It ignores others, with a line in its journal.
final class SystemdServiceKeys {
    private static final Set<String> KNOWN_KEYS = ResourceText.read(SystemdServiceKeys.class, "service-keys.txt")
            .lines()
            .filter(line -> !line.startsWith("#"))
            .flatMap(line -> Arrays.stream(line.split(" ", -1)))
            .filter(key -> !key.isEmpty())
            .collect(Collectors.toUnmodifiableSet());

    private SystemdServiceKeys() {}

    static boolean isKnown(String key) {
        return KNOWN_KEYS.contains(key) || key.startsWith("X-");
    }

    /// Returns the key that was probably meant: it differs in case, or by a typo.
    static Optional<String> suggestKey(String key) {
        return TypoSuggestions.suggest(key, KNOWN_KEYS);
    }
}
