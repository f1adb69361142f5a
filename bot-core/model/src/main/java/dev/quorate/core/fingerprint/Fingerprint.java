package dev.quorate.core.fingerprint;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.text.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// The part of a state that a plan depends on, as sorted facts `key -> value`, and their SHA-256.
///
/// Keys: `cluster`, `leader`, `member/ID`, `health/ID`, `version/ID`, `alarm/ID/KIND`, `boot/ADDRESS`,
/// `machine/ADDRESS`, `unit/ADDRESS` (settings and drop-ins), `run/ADDRESS` (up, not up, masked or locked),
/// `data/ADDRESS`, `manifest/ADDRESS/PATH` (a rival of a pod's manifest). A pod of a StatefulSet has `pod/ADDRESS`
/// (its UID), `template/ADDRESS` (the newest revision and the number of replicas) and `configmap/ADDRESS` (a digest of
/// the variables from ConfigMaps, if it has such and they were read).
/// Values that change on a healthy cluster anyway (indexes, terms, sizes, names, clocks) are left out.
public record Fingerprint(SortedMap<String, String> facts) {
    public Fingerprint {
        facts = new TreeMap<>(facts);
    }

    /// The `cluster` fact when no quorum read succeeds. It omits the endpoints' answers, because they fluctuate.
    public static final String NO_QUORUM = "no quorum";

    /// The `machine` fact of a host that could not be inspected. It omits the reason, which can change while the host
    /// stays dead.
    public static final String NOT_REACHED = "not reached";

    /// Begins the `cluster` fact when the endpoints contradict each other. The reasons follow.
    public static final String BLIND = "blind: ";

    private static final String LOCKED = "locked";

    private static final String SECOND_MANIFEST = "a second manifest of etcd; move it out of that folder";

    /// One fact that differs between two observations. An empty text means that the fact was absent.
    public record Difference(String key, String was, String is) {
        public String kind() {
            var slash = key.indexOf('/');
            return slash < 0 ? key : key.substring(0, slash);
        }

        public String subject() {
            return key.substring(key.indexOf('/') + 1);
        }
    }

    public static Fingerprint of(ClusterState state) {
        var facts = describe(ClusterHealth.of(state));
        state.hosts().forEach(host -> addHost(state, host, facts));
        return new Fingerprint(facts);
    }

    /// Returns the facts of the cluster and its members, without those of the hosts.
    public static Fingerprint ofHealth(ClusterHealth health) {
        return new Fingerprint(describe(health));
    }

    private static TreeMap<String, String> describe(ClusterHealth health) {
        var facts = new TreeMap<String, String>();
        switch (health) {
            case ClusterHealth.Clear clear -> addCluster(clear, facts);
            case ClusterHealth.NoQuorum _ -> facts.put("cluster", NO_QUORUM);
            case ClusterHealth.Blind(var reasons) -> facts.put("cluster", BLIND + String.join(" ", reasons));
        }
        return facts;
    }

    /// Returns the changes from this fingerprint to the other, sorted by key.
    public List<Difference> differences(Fingerprint now) {
        if (facts.equals(now.facts)) {
            return List.of();
        }
        var keys = new TreeSet<>(facts.keySet());
        keys.addAll(now.facts.keySet());
        var found = new ArrayList<Difference>();
        for (var key : keys) {
            var was = facts.getOrDefault(key, "");
            var is = now.facts.getOrDefault(key, "");
            if (!was.equals(is)) {
                found.add(new Difference(key, was, is));
            }
        }
        return found;
    }

    public Optional<MemberFact> member(String hexId) {
        return MemberFact.parse(facts.getOrDefault("member/" + hexId, ""));
    }

    /// Whether the endpoints did not agree on one cluster.
    public boolean isSplit() {
        return facts.getOrDefault("cluster", "").startsWith(BLIND);
    }

    /// Returns the hosts that the bot tried to observe.
    public List<Address> hosts() {
        return facts.keySet().stream()
                .filter(key -> key.startsWith("machine/"))
                .map(key -> new Address(key.substring("machine/".length())))
                .toList();
    }

    /// Checks whether this host had a member's log.
    public boolean hasLogOn(Address host) {
        return holdsLog(facts.getOrDefault("data/" + host, ""));
    }

    /// Whether the value of a `data` fact names a member's log.
    public static boolean holdsLog(String data) {
        return data.contains(" of ");
    }

    /// Whether etcd's unit on this host was seen, and was masked or not running.
    public boolean isDownOn(Address host) {
        return !facts.getOrDefault("run/" + host, "up").equals("up");
    }

    public boolean isLockedOn(Address host) {
        return LOCKED.equals(facts.get("run/" + host));
    }

    /// Whether both observations have found the same machine at this address.
    public boolean isSameMachine(Address host, Fingerprint other) {
        return Objects.equals(facts.get("machine/" + host), other.facts.get("machine/" + host));
    }

    public boolean isRaised(Alarm.Kind kind) {
        return facts.keySet().stream().anyMatch(key -> key.startsWith("alarm/") && key.endsWith("/" + kind));
    }

    public String hex() {
        var text = new StringBuilder();
        facts.forEach((key, value) ->
                text.append(key).append('=').append(value.replace("\n", "\\n")).append('\n'));
        return Sha256.of(text.toString());
    }

    private static void addCluster(ClusterHealth.Clear clear, TreeMap<String, String> facts) {
        facts.put("cluster", clear.id().hex());
        facts.put("leader", clear.leader().hex());
        clear.members().forEach(member -> {
            facts.put("member/" + member.id(), MemberFact.of(member).text());
            var health = clear.health().get(member.id());
            facts.put("health/" + member.id(), health instanceof ClusterHealth.Healthy ? "healthy" : "down");
            if (health instanceof ClusterHealth.Healthy healthy) {
                facts.put("version/" + member.id(), healthy.version().toString());
            }
        });
        clear.alarms().forEach(alarm -> facts.put("alarm/" + alarm.member() + "/" + alarm.kind(), "raised"));
    }

    private static void addHost(ClusterState state, HostView host, TreeMap<String, String> facts) {
        var at = host.address().value();
        switch (host) {
            case HostView.Unreached _ -> facts.put("machine/" + at, NOT_REACHED);
            case HostView.Reached reached
            when reached.pod().isPresent() -> addPod(at, reached.pod().get(), facts);
            case HostView.Reached(_, _, var seen) -> {
                facts.put("machine/" + at, seen.machineId());
                facts.put("boot/" + at, seen.bootId());
                facts.put("data/" + at, describeData(seen));
                switch (seen.owner()) {
                    case HostView.Unit(var unit) -> {
                        var settings = hashSettings(unit).substring(0, 16);
                        var hasStray = seen.symptoms().strayPid().isPresent();
                        facts.put(
                                "unit/" + at,
                                hasStray ? "run by a process outside " + unit.name() : unit.name() + " " + settings);
                        // A container counts as starting during its first seconds, although its member may be serving.
                        var serves = unit.container().isPresent() && state.isServingAt(host.address());
                        facts.put("run/" + at, describeRunState(unit, serves));
                        unit.rivals().forEach(rival -> facts.put("manifest/" + at + rival.path(), SECOND_MANIFEST));
                    }
                    case HostView.Foreign(var name, _) -> facts.put("unit/" + at, "run by " + name);
                    case HostView.Pod _, HostView.Nobody _ -> facts.put("unit/" + at, "nobody");
                }
            }
        }
    }

    /// A pod is no machine. Its own facts count only for a plan that changes it.
    private static void addPod(String at, PodFacts pod, TreeMap<String, String> facts) {
        facts.put("machine/" + at, NOT_REACHED);
        facts.put("pod/" + at, pod.liveUid().orElse("none"));
        facts.put("template/" + at, pod.set().updateRevision() + " " + pod.set().replicas());
        pod.configMapDigest().ifPresent(digest -> facts.put("configmap/" + at, digest));
    }

    /// Coarse on purpose: a unit that crash-loops is "not up" at every instant of its loop.
    private static String describeRunState(HostView.UnitFacts unit, boolean serves) {
        if (unit.masked()) {
            return "masked";
        }
        return serves || unit.activeState().equals("active") ? "up" : unit.isStartLocked() ? LOCKED : "not up";
    }

    private static String describeData(HostView.Facts seen) {
        return seen.data()
                .map(data -> data.path() + " "
                        + data.wal().map(wal -> "of " + wal.member()).orElse("without a log"))
                .orElse("unknown");
    }

    private static String hashSettings(HostView.UnitFacts unit) {
        var text = new StringBuilder(unit.fragmentPath()).append('\n').append(unit.user());
        unit.dropIns().forEach(dropIn -> text.append('\n').append(dropIn));
        unit.loadedDropIns().forEach(path -> text.append("\nloaded ").append(path));
        unit.environment()
                .forEach((key, value) ->
                        text.append('\n').append(key).append('=').append(value));
        unit.environmentFiles().forEach(file -> text.append('\n').append(file));
        unit.arguments().forEach(argument -> text.append('\n').append(argument));
        unit.container().ifPresent(container -> text.append('\n').append(containerText(container)));
        unit.configFile()
                .ifPresent(file ->
                        text.append('\n').append(file.path()).append('\n').append(file.text()));
        return Sha256.of(text.toString());
    }

    /// Stored runs are compared with the hash of this text, so it must not change.
    private static String containerText(Container container) {
        return "Container[engine=" + container.engine() + ", image=" + container.image() + ", command="
                + container.command() + ", environment=" + container.environment() + ", mounts=" + container.mounts()
                + ", unread=" + container.unread() + ", template=" + container.template() + "]";
    }
}
