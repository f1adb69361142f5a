package dev.quorate.core.notice;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BesideDisk;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.DataComparison;
import dev.quorate.core.cluster.Diagnosis;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Repairs;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.cluster.VersionEffect;
import dev.quorate.core.plan.FreeingSpace;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// Describes a look: a verdict with evidence for each member, then the state of the hosts.
public final class HealthText {
    /// Explains what "healthy" means for a cluster that has only the v2 API.
    private static final String V2_HEALTH =
            "who is healthy has just read through the quorum, where `etcdctl cluster-health` calls the whole healthy if"
                    + " one member is; etcd 2 has no alarms and no learners to show";

    private static final String WAY_BACK =
            "`recover cluster from X`, X being a host that has its data: it starts a majority"
                    + " that has theirs, or says what would be lost";

    private HealthText() {}

    /// Checks that every voter is healthy, all hold the same data as far as it was compared, no alarm is raised and no
    /// unfinished work is left over.
    public static boolean isHealthy(ClusterState seen) {
        return seen.health() instanceof ClusterHealth.Clear clear
                && clear.quorum().healthy() == clear.quorum().voters()
                && clear.alarms().isEmpty()
                && !(DataComparison.of(seen, clear) instanceof DataComparison.Different)
                && !DataText.isMissing(seen, clear)
                && !isReduced(seen, clear)
                && clear.learners().isEmpty()
                && leftovers(seen).isEmpty();
    }

    /// Checks whether most configured endpoints are not members, as after a recovery that was aborted halfway. The
    /// remaining members still agree with each other.
    private static boolean isReduced(ClusterState seen, ClusterHealth.Clear clear) {
        return 2 * clear.voters().size() < seen.endpoints().size();
    }

    private static String alone(ClusterState seen, ClusterHealth.Clear clear) {
        var voters = clear.voters();
        return "my configuration has " + seen.endpoints().size() + " endpoints, and "
                + (voters.size() == 1 ? "1 voter is" : voters.size() + " voters are") + " left: losing "
                + voters.stream().map(Member::where).collect(Collectors.joining(" or "))
                + " loses the cluster. Bring the others back with `add member NAME at ADDRESS`, or take them out of"
                + " `endpoints`";
    }

    public static String of(ClusterState seen) {
        var lines = new ArrayList<String>();
        lines.add(headline(seen));
        switch (seen.health()) {
            case ClusterHealth.Clear clear -> {
                clear.members().forEach(member -> lines.add("  " + verdict(clear, member)));
                clear.alarms().forEach(alarm -> lines.add("  ALARM    " + alarm.kind() + " on " + alarm.member()));
                if (isReduced(seen, clear)) {
                    lines.add("  ALONE    " + alone(seen, clear));
                }
                BesideDisk.in(seen, clear).words().forEach(found -> lines.add("  DISK     " + found));
                versions(clear).forEach(found -> lines.add("  VERSION  " + found));
                FreeingSpace.in(seen).ifPresent(space -> lines.add("  NEXT     " + space.instead()));
                lines.addAll(DataText.of(seen, clear));
                if (clear.healthyVoters().size() > 1) {
                    lines.addAll(data(clear, DataComparison.of(seen, clear)));
                }
                if (clear.isAll(Generation.V2)) {
                    lines.add("  v2 API   " + V2_HEALTH);
                }
            }
            case ClusterHealth.NoQuorum(var findings) -> {
                findings.forEach(finding -> lines.add("  " + finding));
                lines.addAll(DataText.withoutQuorum(seen));
                lines.add("  NEXT     "
                        + (Copies.growing(seen).isEmpty()
                                ? WAY_BACK
                                : "stop nothing; check the way from my host to etcd's client ports"));
            }
            case ClusterHealth.Blind(var reasons) -> reasons.forEach(reason -> lines.add("  " + reason));
        }
        seen.hosts().forEach(host -> lines.add("  " + host(host)));
        causes(seen).forEach(cause -> lines.add("  CAUSE    " + cause));
        leftovers(seen).forEach(left -> lines.add("  LEFTOVER " + left));
        return String.join("\n", lines);
    }

    /// Returns the overall verdict in one line, with the quorum numbers and the time.
    public static String headline(ClusterState seen) {
        var verdict = switch (seen.health()) {
            case ClusterHealth.Clear clear ->
                word(seen, clear) + ": " + clear.quorum().words() + ", revision " + clear.revision();
            case ClusterHealth.NoQuorum _ -> "without quorum, as far as I see";
            case ClusterHealth.Blind _ -> "not to be judged: what I see contradicts itself or is hidden";
        };
        return seen.name() + " is " + verdict + ", observed " + Utc.clock(seen.at());
    }

    private static String word(ClusterState seen, ClusterHealth.Clear clear) {
        if (isHealthy(seen)) {
            return "healthy";
        }
        if (clear.quorum().healthy() < clear.quorum().voters()) {
            return "degraded";
        }
        if (DataText.isMissing(seen, clear)) {
            return "up, but it lacks data";
        }
        if (isReduced(seen, clear)) {
            return "up, but most of its members are gone";
        }
        return DataComparison.of(seen, clear) instanceof DataComparison.Different
                ? "up, but its members hold different data"
                : "up, but not clean";
    }

    /// Lists the known effects of the running etcd versions that can occur without any change.
    private static List<String> versions(ClusterHealth.Clear clear) {
        return clear.versions().stream()
                .distinct()
                .sorted()
                .flatMap(version -> VersionEffect.of(version, VersionEffect.Moment.ANY_TIME).stream()
                        .map(row -> row.words(version)))
                .toList();
    }

    private static List<String> data(ClusterHealth.Clear clear, DataComparison comparison) {
        return switch (comparison) {
            case DataComparison.Equal equal
            when clear.isCorrupt() && equal.unhashed().isEmpty() ->
                List.of(
                        "  data     " + equal.words(),
                        "  NEXT     take the alarm away with `etcdctl alarm disarm`: until then etcd refuses writes");
            case DataComparison.Equal equal -> List.of("  data     " + equal.words());
            case DataComparison.Open(var why) -> List.of("  data     not compared this time: " + why);
            case DataComparison.Different different ->
                List.of("  DATA     " + different.words(), "  NEXT     " + different.instead());
        };
    }

    public static String members(ClusterState seen) {
        return seen.health() instanceof ClusterHealth.Clear clear
                ? "members of " + seen.name() + " (cluster " + clear.id() + "), observed " + Utc.clock(seen.at())
                        + "\n"
                        + String.join(
                                "\n",
                                clear.members().stream()
                                        .map(member -> String.format(
                                                Locale.ROOT,
                                                "  %-16s %-7s %-6s %s  name %s",
                                                member.id(),
                                                member.learner() ? "learner" : "voter",
                                                member.id().equals(clear.leader()) ? "leader" : "",
                                                member.peerUrls(),
                                                member.started() ? member.name() : "(never started)"))
                                        .toList())
                : of(seen);
    }

    private static String verdict(ClusterHealth.Clear clear, Member member) {
        var role = (member.learner() ? "learner" : "voter") + (member.id().equals(clear.leader()) ? ", leader" : "");
        return switch (clear.health().get(member.id())) {
            case ClusterHealth.Healthy(var evidence, var version, var applied) ->
                "healthy  " + member.where() + " (" + member.id() + ", " + role + "), etcd " + version + ", applied "
                        + applied + ", " + evidence.line();
            case ClusterHealth.Down(var why) ->
                "DOWN     " + member.where() + " (" + member.id() + ", " + role + "): " + why;
            case null -> "DOWN     " + member.where() + " (" + member.id() + "): not looked at";
        };
    }

    private static String host(HostView host) {
        return switch (host) {
            case HostView.Unreached(var address, _, var obstacle, var why, _)
            when obstacle == HostView.Obstacle.NOT_CONFIGURED -> "host     " + address + " not looked at: " + why;
            case HostView.Unreached unreached ->
                "host     " + unreached.address() + " NOT REACHED: " + unreached.why() + ". " + unreached.instead();
            case HostView.Reached(var address, _, var facts) ->
                "host     " + address + " (" + facts.hostName() + "): " + owner(facts.owner()) + ", "
                        + facts.freeBytes() / (1024 * 1024) + " MiB free, clock "
                        + facts.skew().toMillis() + " ms off";
        };
    }

    /// Explains for each host why etcd is down, as far as the host shows it, and names the least invasive repair.
    private static List<String> causes(ClusterState seen) {
        return seen.hosts().stream()
                .filter(HostView.Reached.class::isInstance)
                .map(HostView.Reached.class::cast)
                .filter(host ->
                        host.unit().filter(unit -> !isUp(seen, host, unit)).isPresent())
                .flatMap(host -> cause(seen, host)
                        .map(found -> found.why() + " " + found.instead(seen, host, next(seen, host.address())))
                        .stream())
                .toList();
    }

    /// For a member that runs but does not participate, reports only what keeps the others from reaching it.
    private static Optional<Diagnosis> cause(ClusterState seen, HostView.Reached host) {
        return isAnswering(seen, host) ? Diagnosis.betweenMembers(seen, host) : Diagnosis.of(seen, host);
    }

    private static String next(ClusterState seen, Address host) {
        return (seen.health() instanceof ClusterHealth.Clear ? "`replace member " : "`recover cluster from ") + host
                + "`";
    }

    private static boolean isUp(ClusterState seen, HostView.Reached host, HostView.UnitFacts unit) {
        return unit.activeState().equals("active")
                && isAnswering(seen, host)
                && seen.answered().stream()
                        .filter(view -> view.endpoint().address().equals(host.address()))
                        .allMatch(view -> view.reading() instanceof EndpointView.Current
                                || view.status().learner());
    }

    private static boolean isAnswering(ClusterState seen, HostView.Reached host) {
        return seen.endpoints().stream()
                .noneMatch(view -> view instanceof EndpointView.Silent
                        && view.endpoint().address().equals(host.address()));
    }

    private static String owner(HostView.Owner owner) {
        return switch (owner) {
            case HostView.Unit(var unit) ->
                unit.name() + " is " + unit.activeState() + " (" + unit.subState() + ")"
                        + (unit.masked() ? ", MASKED" : "") + (unit.needsReload() ? ", needs a daemon-reload" : "");
            case HostView.Foreign(var name) -> "etcd is run by " + name;
            case HostView.Nobody(var why) -> "no unit owns etcd: " + why;
        };
    }

    /// Lists the drop-ins left by a repair, whether ours or somebody else's, and the settings in them.
    public static List<String> leftovers(ClusterState seen) {
        var found = new ArrayList<String>();
        for (var host : seen.hosts()) {
            host.unit().ifPresent(unit -> {
                unit.dropIns().stream()
                        .filter(file -> Repairs.isOne(file.fileName()))
                        .forEach(file -> found.add(host.address() + ": " + file.path()));
                unit.settingsFiles().forEach(file -> found.add(host.address() + ": " + file.path()));
                if (unit.forcesNewCluster()) {
                    found.add(host.address()
                            + ": force-new-cluster is set; its next restart would throw every other member out");
                }
            });
        }
        return found;
    }
}
