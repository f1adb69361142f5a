package dev.quorate.deploy.lint;

import dev.quorate.core.settings.TypoSuggestions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The keys of [Service] that systemd knows. It ignores others, with a line in its journal.
final class SystemdServiceKeys {
    private static final Set<String> KNOWN_KEYS = loadKeys();

    private SystemdServiceKeys() {}

    static boolean isKnown(String key) {
        return KNOWN_KEYS.contains(key) || key.startsWith("X-");
    }

    /// Returns the key that was probably meant: it differs in case, or by a typo.
    static Optional<String> suggestKey(String key) {
        return TypoSuggestions.suggest(key, KNOWN_KEYS);
    }

    private static Set<String> loadKeys() {
        try (InputStream in = Objects.requireNonNull(
                SystemdServiceKeys.class.getResourceAsStream("service-keys.txt"), "our own file")) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .flatMap(line -> Arrays.stream(line.split(" ", -1)))
                    .filter(key -> !key.isEmpty())
                    .collect(Collectors.toUnmodifiableSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
