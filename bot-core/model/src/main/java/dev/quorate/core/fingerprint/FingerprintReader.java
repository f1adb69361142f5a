package dev.quorate.core.fingerprint;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// Answers questions about one observation from its fingerprint. A fact that it lacks is empty or false.
public record FingerprintReader(Fingerprint fingerprint) {
    static final String HEALTHY = "healthy";
    static final String UP = "up";
    static final String LOG_OF = " of ";

    /// Empty without a quorum, and if the endpoints contradict each other.
    public Optional<ClusterId> clusterId() {
        return find(FactKind.CLUSTER.key()).flatMap(ClusterId::parse);
    }

    public boolean isServedBy(ClusterId cluster) {
        return has(FactKind.CLUSTER.key(), cluster.hex());
    }

    /// False also if the endpoints contradict each other, because a quorum may be among them.
    public boolean hasNoQuorum() {
        return has(FactKind.CLUSTER.key(), Fingerprint.NO_QUORUM);
    }

    /// Whether both show the same cluster, no quorum, or the same contradiction.
    public boolean hasSameClusterAs(Fingerprint other) {
        return agreesWith(other, FactKind.CLUSTER.key());
    }

    public Optional<MemberId> leader() {
        return find(FactKind.LEADER.key()).flatMap(MemberId::parse);
    }

    /// Empty without a quorum. The order is that of the ids as text.
    public Map<MemberId, MemberFact> members() {
        var members = new LinkedHashMap<MemberId, MemberFact>();
        listFacts(FactKind.MEMBER)
                .forEach((hex, text) -> MemberId.parse(hex)
                        .ifPresent(id -> MemberFact.parse(text).ifPresent(fact -> members.put(id, fact))));
        return members;
    }

    public boolean isHealthy(MemberId member) {
        return has(FactKind.HEALTH.key(member), HEALTHY);
    }

    /// Has only the hosts that were reached, and no pod.
    public Map<Address, String> machineIds() {
        return listByHost(FactKind.MACHINE);
    }

    public Map<Address, String> bootIds() {
        return listByHost(FactKind.BOOT);
    }

    public boolean isRunningOn(Address host) {
        return has(FactKind.RUN.key(host), UP);
    }

    /// Whether any host has this member's write-ahead log.
    public boolean hasLogOf(MemberId member) {
        return listFacts(FactKind.DATA).values().stream().anyMatch(data -> data.endsWith(LOG_OF + member));
    }

    /// Whether the host has the same data directory in both, with the log of the same member.
    public boolean hasSameDataAs(Fingerprint other, Address host) {
        return agreesWith(other, FactKind.DATA.key(host));
    }

    public boolean hasSameBootAs(Fingerprint other, Address host) {
        return agreesWith(other, FactKind.BOOT.key(host));
    }

    public Fingerprint withBootId(Address host, String bootId) {
        var facts = new TreeMap<>(fingerprint.facts());
        facts.put(FactKind.BOOT.key(host), bootId);
        return new Fingerprint(facts);
    }

    /// Returns the fingerprint as if these changes had not happened.
    public Fingerprint without(List<Fingerprint.Difference> changes) {
        var facts = new TreeMap<>(fingerprint.facts());
        changes.forEach(
                change -> facts.compute(change.key(), (_, _) -> change.was().isEmpty() ? null : change.was()));
        return new Fingerprint(facts);
    }

    private Optional<String> find(String key) {
        return Optional.ofNullable(fingerprint.facts().get(key));
    }

    private boolean has(String key, String value) {
        return value.equals(fingerprint.facts().get(key));
    }

    private boolean agreesWith(Fingerprint other, String key) {
        return Objects.equals(fingerprint.facts().get(key), other.facts().get(key));
    }

    private Map<Address, String> listByHost(FactKind kind) {
        var byHost = new TreeMap<Address, String>();
        listFacts(kind).forEach((host, value) -> byHost.put(new Address(host), value));
        byHost.values().removeIf(Fingerprint.NOT_REACHED::equals);
        return byHost;
    }

    /// By what follows the kind in the key.
    private Map<String, String> listFacts(FactKind kind) {
        var prefix = kind.key("");
        var found = new TreeMap<String, String>();
        fingerprint
                .facts()
                .subMap(prefix, prefix + Character.MAX_VALUE)
                .forEach((key, value) -> found.put(key.substring(prefix.length()), value));
        return found;
    }
}
