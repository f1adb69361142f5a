package dev.quorate.core.network;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/// Reads `application/x-www-form-urlencoded` text: a query, or a posted form.
public final class FormData {
    private FormData() {}

    /// A field that is badly encoded counts as missing.
    public static Optional<String> findField(String encoded, String name) {
        try {
            return Arrays.stream(encoded.split("&", -1))
                    .filter(pair -> pair.startsWith(name + "="))
                    .findFirst()
                    .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
