package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.RaftLogReplay;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.cluster.Sighting;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.SplitBrain;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Target;
import dev.quorate.runbooks.steps.BootstrapSettings;
import dev.quorate.runbooks.steps.FileTimestamp;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The commands for a plan on hosts that Quorate has no login on. None of them deletes data.
public final class ManualProcedure {
    private static final String NO_SSH_REASON =
            "This cluster has no `ssh` in my configuration, so I cannot see or change its hosts.";

    private final ClusterState seen;
    private final RefusalFactory refusals;
    private final List<String> lines = new ArrayList<>();

    private ManualProcedure(ClusterState seen, RefusalFactory refusals) {
        this.seen = seen;
        this.refusals = refusals;
    }

    /// Returns empty if the cluster has an SSH login configured.
    public static Optional<ManualProcedure> ifNoSshLogin(ClusterState seen, RefusalFactory refusals) {
        return seen.hosts().stream()
                        .anyMatch(host -> host instanceof HostView.Unreached one
                                && one.obstacle() == HostView.Obstacle.NOT_CONFIGURED)
                ? Optional.of(new ManualProcedure(seen, refusals))
                : Optional.empty();
    }

    public Refusal replaceMember(PlanContext now, Member failed) {
        var url = failed.peerUrls().getFirst();
        addRevisionCheck(now, url.address());
        addEtcdctlCommand(now, "member remove " + failed.id(), "");
        return joinCluster(now, url, failed.name());
    }

    public Refusal addMember(PlanContext now, Address host, String name) {
        addRevisionCheck(now, host);
        return joinCluster(now, now.peerUrlAt(host), name);
    }

    private void addRevisionCheck(PlanContext now, Address host) {
        addBotCommand("save snapshot");
        addRevisionCheck(now.health(), host);
    }

    private void addRevisionCheck(ClusterHealth.Clear health, Address host) {
        lines.add("On " + host + ": `" + ManualShellCommands.STOP_AND_SHOW_REVISION
                + "`. This may fail if the database is damaged. If it shows a revision above the cluster's"
                + " current revision (" + health.revision()
                + "), stop here, because that host has data that the others lack");
    }

    private Refusal joinCluster(PlanContext now, Url url, String name) {
        var own = Address.isValid(name) ? name : url.host();
        var others = now.health().members().stream()
                .filter(member -> !member.isAt(url.address()))
                .map(member -> new BootstrapSettings.Peer(member.id().hex(), member.peerUrls()))
                .toList();
        var settings = new BootstrapSettings(others, own, List.of(url)).settings();
        settings.put("ETCD_NAME", own);
        addHostCommand(url.address(), moveAsideCommand());
        addEtcdctlCommand(
                now,
                "member add " + own + " --learner --peer-urls=" + url,
                ". If etcd answers \"unhealthy cluster\", run it again");
        addKubeadmOrUnitStep(
                url.address(),
                "down && " + ManualShellCommands.editManifest(settings) + " && " + ManualShellCommands.UNPARK_MANIFEST
                        + " && up",
                describeSettings(settings) + ", remove any discovery settings, and type `up`");
        addBotCommand("promote member " + url.host());
        return toRefusal("kubeadm's startup probe kills a learner after 250 s."
                + " If the database is large, raise the probe's failureThreshold first."
                + RaftLogReplay.warningFor(url.address(), seen).map(" "::concat).orElse(""));
    }

    public Refusal moveMember(Member old, Address to) {
        return refusals.refuse(
                RefusalCode.NOT_CONFIGURED,
                NO_SSH_REASON,
                Remedy.ofCommand(
                                "It takes two steps, and for each I print the commands to type. First add the new"
                                        + " host.",
                                BotCommand.add(to.value(), to))
                        .thenCommand("Then remove the old member.", BotCommand.remove(old.address())));
    }

    public Refusal removeMember(PlanContext now, Member member) {
        var at = member.address();
        addBotCommand("save snapshot");
        addEtcdctlCommand(now, "member remove " + member.id(), "");
        addHostCommand(at, moveAsideCommand());
        addKubeadmOrUnitStep(at, "down && " + ManualShellCommands.PARK_MANIFEST, "type `systemctl disable $UNIT`");
        return toRefusal("Afterwards, ask me for the cluster's health.");
    }

    public Refusal stopMember(Address host) {
        addHostCommand(host, "down");
        return toRefusal("A reboot or a playbook starts etcd again.");
    }

    public Refusal restartMember(Member member) {
        addHostCommand(member.address(), "down && " + ManualShellCommands.START_IF_HAS_DATA);
        return toRefusal("Do not start a member that has newer data than the cluster.");
    }

    public Refusal restartMembers(List<Member> order) {
        order.forEach(member -> {
            addHostCommand(member.address(), "down && " + ManualShellCommands.START_IF_HAS_DATA);
            lines.add("Ask me `health`, and go on only when all members are up");
        });
        return toRefusal("I cannot check whether the members will start again."
                + " First ask `certificates`, and check which version of etcd is installed.");
    }

    /// `voters`: as a member without quorum lists them; none where none answers.
    public Refusal recoverCluster(String word, List<Member> voters) {
        var seats = listPeers(voters);
        var named = seats.stream().filter(peer -> peer.isNamed(word)).findFirst();
        if (named.isEmpty()) {
            return refusals.refuse(
                    RefusalCode.UNKNOWN_MEMBER,
                    "There is no member at " + word + ".",
                    "Name one of " + listHosts(seats) + ".");
        }
        var from = named.get().host();
        var refusal = refuseIfBehind(named.get());
        if (refusal.isPresent() && SplitBrain.detect(seen).isEmpty()) {
            return refusal.get();
        }
        addRecoverySteps(from, seats);
        return toRefusal(
                "Writes that never reached " + from
                        + " will be lost. With these manual steps, the last writes before the failure can"
                        + " be lost too. With an SSH login, I would keep them. ",
                "");
    }

    private Optional<Refusal> refuseIfBehind(KnownPeer from) {
        var own = seen.answered().stream()
                .filter(view -> from.isNamed(view.endpoint().host()))
                .findFirst();
        Function<EndpointView.Answered, Copy> copy = view -> Copy.of(view.status(), seen.lineage());
        return own.map(copy)
                .flatMap(mine -> Copy.furthestFirst(seen.answered(), copy.andThen(Optional::of)).stream()
                        .filter(view -> copy.apply(view).isAheadOf(mine))
                        .findFirst()
                        .map(best -> refusals.refuse(
                                RefusalCode.DATA_AT_RISK,
                                best.endpoint().host() + " has newer data than " + from.host() + ": "
                                        + copy.apply(best).words() + ", compared with " + mine.words() + ".",
                                Remedy.ofCommand(
                                        BotCommand.recover(best.endpoint().address())))));
    }

    /// In a split, people have chosen the side, and the others' revisions do not matter.
    private void addStopSteps(Address from, List<KnownPeer> seats) {
        if (SplitBrain.detect(seen).isPresent()) {
            seats.stream()
                    .filter(peer -> !peer.host().equals(from))
                    .forEach(peer -> addHostCommand(peer.host(), moveAsideCommand()));
            return;
        }
        lines.add("If most members still have their data, repair the network or start them, and stop here");
        lines.add("On " + listHosts(seats) + ": `" + ManualShellCommands.STOP_AND_SHOW_REVISION
                + "`. A host that you cannot reach must be off and stay off");
        lines.add("If another host shows a higher revision than " + from + ", ask again with that host instead"
                + Stream.concat(
                                seen.before().stream().map(Sighting::revision),
                                seen.catalog().all().stream().map(Snapshot::revision))
                        .max(Long::compare)
                        .map(most -> ". The highest revision that I have seen is " + most
                                + ". If no host has it, first look for newer data in $DATA/member.* and in"
                                + " snapshots")
                        .orElse(""));
    }

    private void addRecoverySteps(Address from, List<KnownPeer> seats) {
        var copy = "$DATA/member." + FileTimestamp.suffix(seen) + "-copy";
        var alone = BootstrapSettings.forceNewCluster(true);
        addStopSteps(from, seats);
        addHostCommand(from, "down && cp -aT $DATA/member " + copy + ".part && mv -T " + copy + ".part " + copy);
        var copied = "ls " + copy + "/snap/db && ";
        addKubeadmOrUnitStep(
                from,
                "down && " + copied + ManualShellCommands.editForOneStart(alone) + " && up",
                describeSettings(alone) + ", and type `" + copied + "up`");
        lines.add("Wait until my answer to health shows one healthy member."
                + " Do not skip the next step: every start with these settings removes all other members from"
                + " the cluster");
        addKubeadmOrUnitStep(
                from,
                "down && " + ManualShellCommands.UNDO_MANIFEST_EDIT + " && up",
                "remove both settings again, and type `down && up`");
        seats.stream()
                .filter(peer -> !peer.host().equals(from))
                .forEach(peer -> addBotCommand("add member " + peer.name() + " at " + peer.host()));
    }

    public Refusal restoreCluster(Snapshot snapshot, List<Member> voters, List<Target> lost, Remarks warnings) {
        var all = listPeers(voters);
        var seats = all.stream()
                .filter(peer -> lost.stream().noneMatch(target -> peer.isNamed(target.word())))
                .toList();
        if (seats.isEmpty() || seats.size() + lost.size() != all.size()) {
            return refusals.refuse(
                    RefusalCode.INVALID_ARGUMENT,
                    "`lost` must name some of the members, each once: " + listHosts(all) + ".",
                    Remedy.beforeAskingAgain("Correct it."));
        }
        var list =
                seats.stream().map(peer -> peer.name() + "=" + peer.peerUrl()).collect(Collectors.joining(","));
        var fresh = "$DATA/new." + FileTimestamp.suffix(seen);
        if (seen.health() instanceof ClusterHealth.Clear health) {
            addBotCommand("save snapshot");
            seats.stream()
                    .filter(peer -> health.healthyVoters().stream().noneMatch(voter -> voter.isAt(peer.host())))
                    .forEach(peer -> addRevisionCheck(health, peer.host()));
            lines.add("On " + listHosts(seats) + ": `down`. The outage begins here");
        } else {
            lines.add("On " + listHosts(seats) + ": `" + ManualShellCommands.STOP_AND_SHOW_REVISION
                    + "`. If one shows a revision above " + snapshot.revision()
                    + ", ask me to recover the cluster from that host instead. A host that you cannot reach must be"
                    + " off and stay off");
        }
        lines.add("Copy " + snapshot.path() + " from my machine to $DATA/snapshot.db on these hosts");
        seats.forEach(peer -> addHostCommand(
                peer.host(),
                moveAsideCommand()
                        + " && tool etcdutl snapshot restore $DATA/snapshot.db --data-dir "
                        + fresh + " --name " + peer.name() + " --initial-advertise-peer-urls " + peer.peerUrl()
                        + " --initial-cluster " + list + " --initial-cluster-token " + FileTimestamp.suffix(seen)
                        + " --bump-revision 1000000000 --mark-compacted && chown -R --reference=$DATA " + fresh
                        + " && mv -T " + fresh + "/member $DATA/member && rmdir " + fresh));
        lines.add("Once that has worked on all of them, on " + listHosts(seats) + ": `"
                + ManualShellCommands.START_IF_HAS_DATA + "`");
        lines.add("Ask me for the members, to see the new id of the cluster. Write it as cluster-id into my"
                + " configuration, and reload me (`systemctl reload quorate`)");
        return toRefusal(
                "All writes after the snapshot of " + Utc.day(snapshot.at()) + " (revision " + snapshot.revision()
                        + ") will be lost."
                        + (warnings.all().isEmpty()
                                ? " "
                                : warnings.all().stream()
                                        .map(Remark::text)
                                        .collect(Collectors.joining("\n", "\n", "\n"))),
                (voters.isEmpty() ? "I assume that the peer port is 2380. " : "")
                        + "If the tool does not know --bump-revision, leave out both that flag and"
                        + " --mark-compacted, and restart all clients afterwards.");
    }

    private record KnownPeer(String name, Url peerUrl, List<Url> clients) {
        static KnownPeer of(Member member) {
            var name =
                    Address.isValid(member.name()) ? member.name() : member.id().hex();
            return new KnownPeer(name, member.peerUrls().getFirst(), member.clientUrls());
        }

        Address host() {
            return peerUrl.address();
        }

        boolean isNamed(String word) {
            return name.equals(word)
                    || peerUrl.host().equals(word)
                    || clients.stream().anyMatch(url -> url.host().equals(word));
        }
    }

    /// Without a list the endpoints have to do. Other hosts of the configuration are no members.
    private List<KnownPeer> listPeers(List<Member> voters) {
        return voters.isEmpty()
                ? seen.endpoints().stream()
                        .map(EndpointView::endpoint)
                        .map(url -> new KnownPeer(url.host(), new Url(url.scheme(), url.host(), 2380), List.of()))
                        .distinct()
                        .toList()
                : voters.stream().map(KnownPeer::of).toList();
    }

    private static String listHosts(List<KnownPeer> seats) {
        return seats.stream().map(peer -> peer.host().value()).collect(Collectors.joining(", "));
    }

    private static String describeSettings(SortedMap<String, String> settings) {
        return settings.entrySet().stream()
                .map(one -> "`" + one.getKey() + "=" + one.getValue() + "`")
                .collect(Collectors.joining(", ", "set ", " in the same place as etcd's other settings"));
    }

    private void addEtcdctlCommand(PlanContext now, String words, String note) {
        var via = seen.answeringAs(now.health().leader())
                .orElse(seen.answered().getFirst())
                .endpoint();
        lines.add("On " + via.address() + ": `tool etcdctl --endpoints=" + via + " " + words + "`" + note);
    }

    private String moveAsideCommand() {
        return ManualShellCommands.moveDataAside(FileTimestamp.suffix(seen));
    }

    private void addHostCommand(Address host, String command) {
        lines.add("On " + host + ": `" + command + "`");
    }

    private void addKubeadmOrUnitStep(Address host, String kubeadm, String unit) {
        lines.add("On " + host + " with kubeadm: `" + kubeadm + "`. With a unit, " + unit);
    }

    private void addBotCommand(String command) {
        lines.add("Ask me `" + command + "`");
    }

    private boolean anyMemberRuns(Predicate<Version> which) {
        return seen.answered().stream().map(view -> view.status().version()).anyMatch(which);
    }

    private Refusal toRefusal(String note) {
        return toRefusal("", note);
    }

    /// `loss` comes before all else that is said about the steps.
    private Refusal toRefusal(String loss, String note) {
        if (anyMemberRuns(version -> !version.hasLearners())) {
            return refusals.refuse(
                    RefusalCode.NOT_CONFIGURED,
                    NO_SSH_REASON,
                    "Give me an SSH login on its hosts. I can only print commands for etcd 3.4 or newer.");
        }
        var tls = seen.endpoints().getFirst().endpoint().scheme().equals("https");
        lines.addFirst("On each host named below, open a root shell and keep it."
                + " In that shell, define the functions down, up and tool, which the later steps use."
                + " With kubeadm, type `"
                + ManualShellCommands.kubeadmPreamble(tls) + "`. With a unit, put your own values into `"
                + ManualShellCommands.unitPreamble(tls) + "`");
        var hasEtcdutl = anyMemberRuns(version -> version.isAtLeast(3, 6, 0));
        var intro = loss + "You can do it by hand with these steps, which delete nothing. Stop if a step fails."
                + " Do not use them if etcd runs with --wal-dir. "
                + (hasEtcdutl ? "" : "Where there is no etcdutl, type etcdctl in its place. ") + note;
        var numbered = IntStream.range(0, lines.size()).mapToObj(at -> "\n" + (at + 1) + ". " + lines.get(at) + ".");
        return refusals.refuse(
                RefusalCode.NOT_CONFIGURED, NO_SSH_REASON, intro.strip() + numbered.collect(Collectors.joining()));
    }
}
