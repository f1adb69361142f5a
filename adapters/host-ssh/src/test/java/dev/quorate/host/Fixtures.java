package dev.quorate.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the hosts of the lab really answered (Debian 12, systemd 252, etcd 3.4.23); the discovery token is
/// made up.
public final class Fixtures {
    private Fixtures() {}

    /// Returns busctl's reply to GetAll. Each property is `NAME TYPE VALUES`, with `'` for the quotes of its strings.
    public static String reply(String... properties) {
        return "a{sv} " + properties.length
                + Stream.of(properties)
                        .map(property -> " \"" + property.replace('\'', '"').replaceFirst(" ", "\" "))
                        .collect(Collectors.joining());
    }

    /// Returns the property ExecStart for `reply`.
    public static String execStart(String... words) {
        return "ExecStart a(sasbttttuii) 1 '" + words[0] + "' " + words.length + " '" + String.join("' '", words)
                + "' false 0 0 0 0 0 0 0";
    }

    public static String text(String name) {
        try (var stream = Fixtures.class.getResourceAsStream("/dev/quorate/host/" + name)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
