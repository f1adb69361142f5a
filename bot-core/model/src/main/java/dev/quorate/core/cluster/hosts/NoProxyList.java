package dev.quorate.core.cluster.hosts;

import dev.quorate.core.cluster.members.Address;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// The hosts that `NO_PROXY` exempts. Nothing is looked up in DNS: a range matches only a URL that has an address.
public record NoProxyList(List<String> entries) {
    private static final Pattern CIDR_RANGE = Pattern.compile("(.+)/([0-9]{1,3})");
    private static final Pattern HOST_AND_PORT = Pattern.compile("(\\[.+]|[^:]+):([0-9]{1,5})");

    public NoProxyList {
        entries = List.copyOf(entries);
    }

    public static NoProxyList parse(String value) {
        return new NoProxyList(Arrays.stream(value.toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
                .filter(entry -> !entry.isEmpty())
                .toList());
    }

    /// An IPv6 address has no brackets.
    public boolean exempts(String host, int port) {
        return entries.stream().anyMatch(entry -> matches(entry, host.toLowerCase(Locale.ROOT), port));
    }

    private static boolean matches(String entry, String name, int port) {
        var range = CIDR_RANGE.matcher(entry);
        if (range.matches()) {
            var network = Address.parseIpLiteral(range.group(1));
            var host = Address.parseIpLiteral(name);
            var bits = Integer.parseInt(range.group(2));
            return network.isPresent() && host.isPresent() && isInSubnet(host.get(), network.get(), bits);
        }
        var withPort = HOST_AND_PORT.matcher(entry);
        return withPort.matches()
                ? Integer.parseInt(withPort.group(2)) == port && matchesHost(withPort.group(1), name)
                : matchesHost(entry, name);
    }

    /// A name covers itself and the names below it, with or without a dot or `*.` before it.
    private static boolean matchesHost(String pattern, String host) {
        if (pattern.equals("*")) {
            return true;
        }
        var address = Address.parseIpLiteral(host);
        if (address.isPresent()) {
            return address.equals(Address.parseIpLiteral(pattern));
        }
        return ("." + host.replaceFirst("\\.$", "")).endsWith("." + pattern.replaceAll("^\\*?\\.|\\.$", ""));
    }

    private static boolean isInSubnet(InetAddress host, InetAddress network, int bits) {
        var rest = network.getAddress().length * Byte.SIZE - bits;
        return rest >= 0
                && host.getAddress().length == network.getAddress().length
                && new BigInteger(1, host.getAddress())
                        .shiftRight(rest)
                        .equals(new BigInteger(1, network.getAddress()).shiftRight(rest));
    }
}
