package dev.quorate.core.port;

import dev.quorate.core.cluster.members.Address;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/// Name resolution on the bot's machine. Its answers tell whether two names mean one machine; they are never dialed.
public interface DnsResolver {
    DnsResolver NONE = (_, _) -> Map.of();

    /// Returns the IP addresses of each name, in one spelling. An IP address resolves to itself. A name that has no
    /// answer within the deadline is left out.
    Map<Address, Set<Address>> resolve(Collection<Address> names, Duration deadline) throws InterruptedException;
}
