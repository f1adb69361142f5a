package dev.quorate.deploy.wiring;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.port.DnsResolver;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/// The resolver of the operating system.
public final class SystemResolver implements DnsResolver {
    private static final Duration STALE_ADDRESS_TTL = Duration.ofDays(90);

    /// Lets every connection of this process use a name's last addresses while DNS fails, as it may when the etcd
    /// behind it is down. Pinned keys, certificates and the cluster id still decide who is trusted there.
    /// Java reads this setting once, before it resolves its first name.
    public static void keepStaleAddresses() {
        Security.setProperty("networkaddress.cache.stale.ttl", Long.toString(STALE_ADDRESS_TTL.toSeconds()));
    }

    /// A lookup cannot be interrupted and would occupy the carrier of a virtual thread, so each has a real one.
    @Override
    public Map<Address, Set<Address>> resolve(Collection<Address> names, Duration deadline)
            throws InterruptedException {
        // Not a constant: every command loads this class, and `--help` should not wait for Logback.
        var log = LoggerFactory.getLogger(SystemResolver.class);
        var found = new ConcurrentHashMap<Address, Set<Address>>();
        var done = new CountDownLatch(names.size());
        for (var name : names) {
            Thread.ofPlatform().daemon().name("resolve-" + name).start(() -> {
                try {
                    found.put(name, lookUpAddresses(name));
                } catch (UnknownHostException e) {
                    log.debug("{} does not resolve", name, e);
                } finally {
                    done.countDown();
                }
            });
        }
        if (!done.await(deadline.toNanos(), TimeUnit.NANOSECONDS)) {
            log.warn("DNS did not answer for all of {} within {} ms", names, deadline.toMillis());
        }
        return Map.copyOf(found);
    }

    private static Set<Address> lookUpAddresses(Address name) throws UnknownHostException {
        return Arrays.stream(InetAddress.getAllByName(name.value()))
                .map(address -> new Address(address.getHostAddress().replaceFirst("%.*", "")))
                .collect(Collectors.toUnmodifiableSet());
    }
}
