package dev.quorate.core.cluster.members;

import com.google.common.base.CharMatcher;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/// The IP address or DNS name of a host. It contains only `[A-Za-z0-9._:-]` and never starts with `-`, so in an
/// argument list it cannot become an option or a second argument.
public record Address(String value) implements Comparable<Address> {
    private static final int MAX_LENGTH = 253;
    private static final CharMatcher ALLOWED =
            CharMatcher.inRange('a', 'z').or(CharMatcher.inRange('A', 'Z')).or(CharMatcher.anyOf("0123456789._:-"));
    private static final Pattern LOCAL = Pattern.compile("(?i)localhost\\.?|127\\.[0-9.]+|0\\.0\\.0\\.0|::1?");

    public Address {
        if (!isValid(value)) {
            throw new IllegalArgumentException("not an address: " + value);
        }
    }

    public static boolean isValid(String text) {
        return !text.isEmpty() && text.length() <= MAX_LENGTH && text.charAt(0) != '-' && ALLOWED.matchesAllOf(text);
    }

    /// Whether it is an IP address, and no name.
    public boolean isIpAddress() {
        return value.matches("[0-9.]+|.*:.*");
    }

    /// Returns empty for a name, which is not looked up.
    public static Optional<InetAddress> parseIpLiteral(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Whether it means "this machine", as `localhost` does, and so names no particular host.
    public boolean isLocal() {
        return LOCAL.matcher(value).matches();
    }

    @Override
    public int compareTo(Address other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
