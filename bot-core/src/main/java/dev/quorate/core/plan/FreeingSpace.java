package dev.quorate.core.plan;

import dev.quorate.core.cluster.Alarm;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.VersionEffect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The commands to type when a database has reached its quota and etcd refuses writes: compact, defragment each member
/// with the leader last, and disarm the alarm.
public record FreeingSpace(ClusterState seen, ClusterHealth.Clear health) {
    /// Returns the advice if the NOSPACE alarm is raised.
    public static Optional<FreeingSpace> in(ClusterState seen) {
        return seen.health() instanceof ClusterHealth.Clear clear
                        && clear.alarms().stream().anyMatch(alarm -> alarm.kind() == Alarm.Kind.NOSPACE)
                        && !endpoints(seen, clear).isEmpty()
                ? Optional.of(new FreeingSpace(seen, clear))
                : Optional.empty();
    }

    public String why() {
        return "A database has reached its quota (alarm NOSPACE), so etcd refuses all writes, and a new member could"
                + " not join.";
    }

    /// Whole sentences with one command a line.
    public String instead() {
        return VersionEffect.warnings(health.versions(), VersionEffect.Moment.DEFRAGMENTING) + "Free space first, on "
                + place() + " as root, one line after the other:\n"
                + commands().stream().map(line -> "`" + line + "`").collect(Collectors.joining("\n"))
                + "\n"
                + "The first line forgets old revisions: a client that watches or pages from one of them has to start"
                + " over. Each `defrag` holds up its member, some seconds for a GB. If the alarm comes back, raise"
                + " `quota-backend-bytes` on every member. Then ask again.";
    }

    /// The host on which the commands are typed.
    public String place() {
        return endpoints(seen, health).getFirst().host();
    }

    /// Waits for the compaction, because anything not yet removed would stay in the file. A large file takes longer
    /// than etcdctl's timeout of 5 s.
    public List<String> commands() {
        var endpoints = endpoints(seen, health);
        var first = endpoints.getFirst();
        var commands = new ArrayList<String>();
        commands.add(line(first, "--command-timeout=10m compaction --physical " + health.revision()));
        commands.addAll(defragmenting());
        if (health.alarms().stream().anyMatch(alarm -> alarm.kind() == Alarm.Kind.NOSPACE)) {
            commands.add(line(first, "alarm disarm"));
        }
        return commands;
    }

    /// Returns only the commands that shrink the files.
    public List<String> defragmenting() {
        return endpoints(seen, health).stream()
                .map(endpoint -> line(endpoint, "--command-timeout=10m defrag"))
                .toList();
    }

    private String line(Url endpoint, String words) {
        var old = health.versions().stream().anyMatch(version -> !version.isAtLeast(3, 4, 0));
        return (old ? "ETCDCTL_API=3 " : "") + "etcdctl --endpoints=" + endpoint + credentials(endpoint) + " " + words;
    }

    /// Returns the TLS flags of the member on the host where the command is typed; a client may need different ones.
    private String credentials(Url endpoint) {
        if (!endpoint.scheme().equals("https")) {
            return "";
        }
        var unit = seen.hosts().stream()
                .filter(host -> host.address().value().equals(place()))
                .findFirst()
                .flatMap(HostView::unit);
        return flag(unit, "--cacert", "ETCD_TRUSTED_CA_FILE")
                + flag(unit, "--cert", "ETCD_CERT_FILE")
                + flag(unit, "--key", "ETCD_KEY_FILE");
    }

    private static String flag(Optional<HostView.UnitFacts> unit, String flag, String variable) {
        return " " + flag + "=" + unit.flatMap(facts -> facts.setting(variable)).orElse("FILE");
    }

    /// Returns all endpoints that answer, the leader last: a busy member may lose the lead.
    private static List<Url> endpoints(ClusterState seen, ClusterHealth.Clear health) {
        return health.members().stream()
                .filter(health::healthy)
                .sorted(Comparator.comparing((Member member) -> member.id().equals(health.leader())))
                .flatMap(member -> seen.answeringAs(member.id()).stream())
                .map(EndpointView.Answered::endpoint)
                .toList();
    }
}
