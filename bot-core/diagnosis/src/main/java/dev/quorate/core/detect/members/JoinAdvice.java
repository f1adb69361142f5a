package dev.quorate.core.detect.members;

import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.members.UnstartedMember;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.logs.FatalLine;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.data.RebootstrappedCluster;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.SettingWriter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What is said of a voter or a learner that was added and has never joined: why its start has failed, and the cure.
public record JoinAdvice(UnstartedMember unstarted) {
    /// Empty unless a plan can join the member on this host as it is.
    public static Optional<JoinAdvice> at(Address host, ClusterState seen) {
        return UnstartedMember.at(host, seen)
                .filter(found -> found.canJoin() && !RebootstrappedCluster.isUnstartedFounder(found.member(), seen))
                .map(JoinAdvice::new);
    }

    public Cure.Command cure() {
        var host = unstarted.host();
        var loss = switch (unstarted.data()) {
            case NONE -> "This loses no data.";
            case EMPTY, OBSOLETE -> "I move the old files aside first. This loses no data.";
            case STRAY, OTHER -> "I move its data aside first. What clients wrote there will not be in the cluster.";
        };
        return new Cure.Command(
                "Let " + host + " join. I start etcd there once with the right member list, so you need not edit its"
                        + " settings. " + loss,
                BotCommand.start(host));
    }

    /// etcd's last words there, and what is wrong with its data or its settings.
    List<Clue> evidence() {
        var host = ObservedHost.at(unstarted.host(), unstarted.seen()).orElseThrow();
        var fatal = FatalLine.in(host.lastStart().lines()).map(Clue::logged);
        var faults = Stream.concat(describeData().stream(), describeSettings(host).stream());
        return Stream.concat(fatal.stream(), faults.map(host::evidence)).toList();
    }

    private Optional<String> describeData() {
        var isOwn = unstarted.seen().wal(unstarted.host()).stream()
                .allMatch(log -> log.member().equals(unstarted.member().id()));
        if (isOwn) {
            return Optional.empty();
        }
        return Optional.of(
                unstarted.data() == UnstartedMember.Data.OBSOLETE
                        ? "Its data directory still has the data of an earlier member."
                        : "etcd has founded a cluster of its own there.");
    }

    private List<String> describeSettings(ObservedHost host) {
        var unit = host.unit().orElseThrow();
        var faults = new ArrayList<String>();
        if (!unit.setting("ETCD_INITIAL_CLUSTER_STATE").equals(Optional.of("existing"))) {
            faults.add("Its initial-cluster-state is not \"existing\".");
        }
        var given = Set.copyOf(UnitUrls.initialPeers(unit));
        var listed = TrustedMemberList.of(unstarted.rest()).members().stream()
                .flatMap(member -> member.peerUrls().stream())
                .collect(Collectors.toSet());
        if (!given.equals(listed)) {
            faults.add("Its initial-cluster does not match the member list.");
        }
        return faults;
    }

    /// For a host on which no plan can work now.
    static List<Cure> adviseWithoutPlan(Member member, List<Member> listed, ClusterState seen) {
        var host = member.address();
        var view = seen.host(host).orElse(null);
        var hasLogin = seen.hosts().stream().anyMatch(other -> other.unit().isPresent());
        var lead = "If " + host + " exists, I can let it join without any loss of data. ";
        if (!hasLogin) {
            return adviseSettings(member, listed);
        }
        return switch (view) {
            case null -> List.of(new Cure.ByHand(lead + Remedy.describeAddHost(host, seen.name())));
            case HostView.Unreached away ->
                List.of(new Cure.ByHand(lead + "But I cannot work there: " + away.why() + ". " + away.instead()));
            case HostView.Reached reached ->
                reached.facts().owner() instanceof HostView.Nobody
                        ? List.of(new Cure.ByHand(lead + "Install etcd and its unit there, without starting it."))
                        : List.of();
        };
    }

    /// etcd compares only the URLs of the list, and finds itself in it by its name. With a configuration file, it
    /// ignores flags and variables.
    private static List<Cure> adviseSettings(Member member, List<Member> listed) {
        var name = member.where();
        var seats = listed.stream()
                .flatMap(
                        one -> one.peerUrls().stream().map(url -> (one.equals(member) ? name : one.name()) + "=" + url))
                .collect(Collectors.joining(","));
        var values = new EnumMap<>(Map.of(
                AdvisedSetting.NAME,
                name,
                AdvisedSetting.INITIAL_CLUSTER,
                seats,
                AdvisedSetting.INITIAL_CLUSTER_STATE,
                "existing"));
        return List.of(
                new Cure.ByHand(
                        "If " + name + " exists, start etcd there with an empty data directory. This loses no data. I"
                                + " cannot see its settings. If it runs with --config-file, replace these keys in that"
                                + " file:",
                        listLines(values, true)
                                .map(line -> line.name() + ": " + line.value())
                                .toList()),
                new Cure.ByHand(
                        "Otherwise replace these variables in its unit or its environment file, or the flags of the"
                                + " same names:",
                        listLines(values, false)
                                .map(line -> SettingNames.toVariable(line.name()) + "=" + line.value())
                                .toList()));
    }

    private static Stream<SettingWriter.Line> listLines(Map<AdvisedSetting, String> values, boolean hasFile) {
        var writer = SettingWriter.ofUnread(Optional.empty(), hasFile);
        return values.entrySet().stream()
                .flatMap(one -> writer.listLines(one.getKey().flag(), one.getValue()).stream());
    }
}
