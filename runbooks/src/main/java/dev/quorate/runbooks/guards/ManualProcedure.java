package dev.quorate.runbooks.guards;

import static dev.quorate.runbooks.guards.KnownPeer.listHosts;
import static dev.quorate.runbooks.guards.ManualShellCommands.DOWN;
import static dev.quorate.runbooks.guards.ManualShellCommands.UP;
import static dev.quorate.runbooks.guards.ManualShellCommands.concat;
import static dev.quorate.runbooks.guards.ManualSteps.block;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.SplitBrain;
import dev.quorate.core.assessment.hosts.RaftLogReplay;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.endpoints.Launch;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.survey.RebuildCommands;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Target;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.SettingWriter;
import dev.quorate.core.text.Utc;
import dev.quorate.runbooks.steps.BootstrapSettings;
import dev.quorate.runbooks.steps.FileTimestamp;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The commands for a plan on hosts that Quorate has no login on. None of them deletes data.
public final class ManualProcedure {
    private static final String NO_SSH_REASON =
            "This cluster has no `ssh` in my configuration, so I cannot see or change its hosts.";

    private final ClusterState seen;
    private final RefusalFactory refusals;
    private final ManualSteps steps;

    private ManualProcedure(ClusterState seen, RefusalFactory refusals) {
        this.seen = seen;
        this.refusals = refusals;
        steps = new ManualSteps(seen);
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
        var place = failed.label().orElse(url.address());
        addRevisionCheck(now, place);
        addMemberRemoval(now, failed);
        return joinCluster(now, place, url, failed.name());
    }

    public Refusal addMember(PlanContext now, Address host, String name) {
        addRevisionCheck(now, host);
        return joinCluster(now, host, now.peerUrlAt(host), name);
    }

    private void addRevisionCheck(PlanContext now, Address host) {
        addBotCommand("save snapshot");
        addRevisionCheck(now.health(), host);
    }

    private void addRevisionCheck(ClusterHealth.Clear health, Address host) {
        addStopAndShowRevision(
                host.value(),
                "This may fail if the database is damaged. If it shows a revision above the cluster's current"
                        + " revision (" + health.revision()
                        + "), stop here, because that host has data that the others lack.");
    }

    private void addStopAndShowRevision(String hosts, String verdict) {
        steps.add(
                block("On " + hosts + ", stop etcd and show its revision:", ManualShellCommands.STOP_AND_SHOW_REVISION),
                new Cure.ByHand(verdict));
    }

    private Refusal joinCluster(PlanContext now, Address host, Url url, String name) {
        var own = Address.isValid(name) ? name : url.host();
        var others = now.health().members().stream()
                .filter(member -> !member.isCalled(host))
                .map(member -> new BootstrapSettings.Peer(member.id().hex(), member.peerUrls()))
                .toList();
        var settings = new BootstrapSettings(others, own, List.of(url), Map.of()).settings();
        settings.put("ETCD_NAME", own);
        addMoveAside(host);
        steps.add(etcdctlBlock(
                now,
                "add " + host + " as a learner. If etcd answers \"unhealthy cluster\", run it again",
                "member add " + own + " --learner --peer-urls=" + url));
        addStartAndPromotion(host, settings);
        return toRefusal(RaftLogReplay.warningFor(host, seen).orElse(""));
    }

    /// `add member` refuses a shared host, so these steps come in its place.
    private void addJoinOnSharedHost(KnownPeer peer, KnownPeer from) {
        var via = seen.endpoints().stream()
                .filter(view -> from.isNamed(seen.nameOf(view).value()))
                .findFirst()
                .orElse(seen.endpoints().getFirst())
                .endpoint();
        addMoveAside(peer.host());
        steps.add(
                block(
                        "On " + peer.host() + ", add it as a learner. If etcd answers \"unhealthy cluster\", run it"
                                + " again:",
                        List.of("tool etcdctl --endpoints=" + via + " member add " + peer.name()
                                + " --learner --peer-urls=" + peer.peerUrl())),
                new Cure.ByHand("In the next step, LIST is the initial cluster that this command prints."));
        addStartAndPromotion(
                peer.host(),
                new TreeMap<>(Map.of(
                        "ETCD_NAME", peer.name(),
                        "ETCD_INITIAL_CLUSTER", "LIST",
                        "ETCD_INITIAL_CLUSTER_STATE", "existing")));
    }

    private void addStartAndPromotion(Address host, SortedMap<String, String> settings) {
        steps.addForEachKind(kind -> switch (kind) {
            case KUBEADM ->
                List.of(block(
                        "On " + host + ", write the settings for the join into the manifest, and start etcd. kubeadm's"
                                + " startup probe kills a learner after 250 s. If the database is large, raise"
                                + " the probe's failureThreshold first:",
                        List.of(DOWN, ManualShellCommands.editManifest(settings), UP)));
            case UNIT ->
                List.of(
                        showSettings(host, "remove any discovery settings, and set these", settings),
                        block("Then start etcd there:", List.of(UP)));
        });
        addBotCommand("promote member " + host);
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
        addMemberRemoval(now, member);
        steps.addForEachKind(kind -> List.of(block(
                "On " + at + ", stop etcd, move its data aside, and lock its start:",
                concat(moveAsideCommands(), ManualShellCommands.lock(kind, at, StartLock.Reason.RETIRED)))));
        steps.add("Ask me `health`.");
        return toRefusal("");
    }

    /// `effect` says what the stop does to the cluster.
    public Refusal stopMember(Address host, StartLock.Reason reason, Remarks effect) {
        steps.addForEachKind(kind -> List.of(block(
                "On " + host + ", stop etcd and lock its start:",
                concat(List.of(DOWN), ManualShellCommands.lock(kind, host, reason)))));
        var next = reason == StartLock.Reason.REQUESTED ? BotCommand.restart(host) : BotCommand.add(host.value(), host);
        return toRefusal(
                effect.all().stream().map(remark -> remark.text() + " ").collect(Collectors.joining()),
                "The lock keeps a reboot or a playbook from starting etcd. To start it again, ask me " + next
                        + ". Without a quorum, `systemctl status` of the unit says how to lift the lock.");
    }

    public Refusal restartMember(Member member) {
        addRestart(member);
        return toRefusal("Do not start a member that has newer data than the cluster.");
    }

    private void addRestart(Member member) {
        steps.add(block(
                "On " + member.address() + ", stop etcd, and start it if it has data:", ManualShellCommands.RESTART));
    }

    public Refusal restartMembers(List<Member> order) {
        order.forEach(member -> {
            addRestart(member);
            steps.add("Ask me `health`, and go on only when all members are up.");
        });
        return toRefusal("I cannot check whether the members will start again."
                + " First ask `certificates`, and check which version of etcd is installed.");
    }

    /// `voters`: as a member without quorum lists them; none where none answers.
    public Refusal recoverCluster(String word, List<Member> voters) {
        var seats = KnownPeer.listPeers(seen, voters);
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
        addRecoverySteps(named.get(), seats);
        return toRefusal(
                "Writes that never reached " + from
                        + " will be lost. With these manual steps, the last writes before the failure can"
                        + " be lost too. With an SSH login, I would keep them. ",
                "");
    }

    private Optional<Refusal> refuseIfBehind(KnownPeer from) {
        var survey = Survey.of(seen);
        for (var own : seen.addresses().stream()
                .filter(host -> from.isNamed(host.value()))
                .toList()) {
            var best = survey.listMembersAheadOf(own).stream().findFirst();
            if (best.isPresent()) {
                return Optional.of(refusals.refuse(
                        RefusalCode.DATA_AT_RISK,
                        best.get() + " has newer data than " + from.host() + ": " + describeData(best.get())
                                + ", compared with " + describeData(own) + ".",
                        Remedy.ofCommand(new RebuildCommands(seen).recover(best.get()))));
            }
        }
        return Optional.empty();
    }

    private String describeData(Address host) {
        return Copy.on(host, seen).orElseThrow().words();
    }

    /// In a split, people have chosen the side, and the others' revisions do not matter.
    private void addStopSteps(Address from, List<KnownPeer> seats) {
        if (SplitBrain.detect(seen).isPresent()) {
            seats.stream().filter(peer -> !peer.host().equals(from)).forEach(peer -> addMoveAside(peer.host()));
            return;
        }
        steps.add("If most members still have their data, repair the network or start them, and stop here.");
        addStopAndShowRevision(listHosts(seats), "A host that you cannot reach must be off and stay off.");
        steps.add("If another host shows a higher revision than " + from + ", ask again with that host instead."
                + Stream.concat(
                                seen.before().stream().map(Sighting::revision),
                                SnapshotCatalog.of(seen).all().stream().map(Snapshot::revision))
                        .max(Long::compare)
                        .map(most -> " The highest revision that I have seen is " + most
                                + ". If no host has it, first look for newer data in $DATA/member.* and in"
                                + " snapshots.")
                        .orElse(""));
    }

    private void addRecoverySteps(KnownPeer source, List<KnownPeer> seats) {
        var from = source.host();
        var copy = "$DATA/member." + FileTimestamp.suffix(seen) + "-copy";
        var alone = BootstrapSettings.forceNewCluster(true);
        addStopSteps(from, seats);
        steps.add(block(
                "On " + from + ", make a copy of the data:",
                List.of(DOWN, "cp -aT $DATA/member " + copy + ".part", "mv -T " + copy + ".part " + copy)));
        var requireCopy = "ls " + copy + "/snap/db";
        steps.addForEachKind(kind -> switch (kind) {
            case KUBEADM ->
                List.of(block(
                        "On " + from + ", start etcd as the only member:",
                        List.of(DOWN, requireCopy, ManualShellCommands.editForOneStart(alone), UP)));
            case UNIT ->
                List.of(
                        showSettings(from, "set these", alone),
                        block("Then start etcd there as the only member:", List.of(requireCopy, UP)));
        });
        steps.add("Wait until my answer to `health` shows one healthy member."
                + " Do not skip the next step: every start with these settings removes all other members from"
                + " the cluster.");
        steps.addForEachKind(kind -> switch (kind) {
            case KUBEADM ->
                List.of(block(
                        "On " + from + ", take those settings out of the manifest, and restart etcd:",
                        List.of(DOWN, ManualShellCommands.UNDO_MANIFEST_EDIT, UP)));
            case UNIT ->
                List.of(block("On " + from + ", remove both settings again. Then restart etcd:", List.of(DOWN, UP)));
        });
        for (var peer : seats.stream().filter(one -> !one.host().equals(from)).toList()) {
            if (seen.sharedHostsOf(peer.host()).isEmpty()) {
                addBotCommand("add member " + peer.name() + " at " + peer.host());
            } else {
                addJoinOnSharedHost(peer, source);
            }
        }
    }

    public Refusal restoreCluster(Snapshot snapshot, List<Member> voters, List<Target> lost, Remarks warnings) {
        var all = KnownPeer.listPeers(seen, voters);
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
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health) {
            addBotCommand("save snapshot");
            seats.stream()
                    .filter(peer -> health.healthyVoters().stream().noneMatch(voter -> voter.isAt(peer.host())))
                    .forEach(peer -> addRevisionCheck(health, peer.host()));
            steps.add(block("On " + listHosts(seats) + ", stop etcd. The outage begins here:", List.of(DOWN)));
        } else {
            addStopAndShowRevision(
                    listHosts(seats),
                    "If one shows a revision above " + snapshot.revision()
                            + ", ask me to recover the cluster from that host instead. A host that you cannot reach"
                            + " must be off and stay off.");
        }
        steps.add("Copy " + snapshot.path() + " from my machine to $DATA/snapshot.db on these hosts.");
        seats.forEach(peer -> steps.add(block(
                "On " + peer.host() + ", move the data aside, and restore the snapshot:",
                concat(
                        moveAsideCommands(),
                        List.of(
                                "tool etcdutl snapshot restore $DATA/snapshot.db --data-dir "
                                        + fresh + " --name " + peer.name() + " --initial-advertise-peer-urls "
                                        + peer.peerUrl()
                                        + " --initial-cluster " + list + " --initial-cluster-token "
                                        + FileTimestamp.suffix(seen)
                                        + " --bump-revision 1000000000 --mark-compacted",
                                "chown -R --reference=$DATA " + fresh,
                                "mv -T " + fresh + "/member $DATA/member",
                                "rmdir " + fresh)))));
        steps.add(block(
                "Once that has worked on all of them, start etcd on " + listHosts(seats) + ":",
                ManualShellCommands.START_IF_HAS_DATA));
        steps.add("Ask me for the members, to see the new id of the cluster. Write it as cluster-id into my"
                + " configuration, and reload me (`systemctl reload quorate`).");
        steps.add("Ask me " + BotCommand.DIAGNOSE + ", which says whether data is still missing.");
        return toRefusal(
                "All writes after the snapshot of " + Utc.day(snapshot.at()) + " (revision " + snapshot.revision()
                        + ") will be lost."
                        + (warnings.all().isEmpty()
                                ? " "
                                : warnings.all().stream()
                                        .map(Remark::text)
                                        .collect(Collectors.joining("\n", "\n", "\n"))),
                (voters.isEmpty()
                                ? "No member tells me the peer URLs, so take their scheme and port from"
                                        + " listen-peer-urls in etcd's settings. "
                                : "")
                        + "If the tool does not know --bump-revision, leave out both that flag and"
                        + " --mark-compacted, and restart all clients afterwards.");
    }

    /// A command line without `--config-file` proves nothing, because a variable can name the file too.
    private Cure showSettings(Address host, String words, SortedMap<String, String> settings) {
        var keys = listLines(host, true, settings);
        if (Launch.sharedBy(seen.exam().endpoints().values())
                .filter(Launch::hasConfigFile)
                .isPresent()) {
            return new Cure.ByHand(
                    "On " + host + ", " + words + " in the YAML file that etcd's --config-file names:",
                    keys.stream().map(line -> line.name() + ": " + line.value()).toList());
        }
        return new Cure.ByHand(
                "On " + host + ", " + words + " in the file that has etcd's other settings, not in the shell. If that"
                        + " is a YAML file (--config-file), write " + SettingWriter.Line.describeKeys(keys)
                        + " instead of these lines:",
                listLines(host, false, settings).stream()
                        .map(line -> SettingNames.toVariable(line.name()) + "=" + line.value())
                        .toList());
    }

    private List<SettingWriter.Line> listLines(Address host, boolean hasFile, SortedMap<String, String> settings) {
        var own = HostSettings.of(host, seen);
        return settings.entrySet().stream()
                .flatMap(one -> own.listLinesIf(hasFile, SettingNames.toFlag(one.getKey()), one.getValue()).stream())
                .toList();
    }

    private void addMemberRemoval(PlanContext now, Member member) {
        steps.add(etcdctlBlock(now, "remove the member " + member.address(), "member remove " + member.id()));
    }

    private Cure etcdctlBlock(PlanContext now, String purpose, String arguments) {
        var via = seen.answeringAs(now.health().leader())
                .orElse(seen.answered().getFirst())
                .endpoint();
        return block(
                "On " + via.address() + ", " + purpose + ":",
                List.of("tool etcdctl --endpoints=" + via + " " + arguments));
    }

    private void addMoveAside(Address host) {
        steps.add(block("On " + host + ", stop etcd and move its data aside:", moveAsideCommands()));
    }

    private List<String> moveAsideCommands() {
        return ManualShellCommands.moveDataAside(FileTimestamp.suffix(seen));
    }

    private void addBotCommand(String command) {
        steps.add("Ask me `" + command + "`.");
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
        var mayLackEtcdutl = steps.usesEtcdutl() && !anyMemberRuns(version -> version.isAtLeast(3, 6, 0));
        var intro = loss + "You can do it by hand with these steps, which delete no data. Stop if a step fails."
                + " Do not use them if etcd runs with --wal-dir. "
                + (mayLackEtcdutl ? "Where there is no etcdutl, type etcdctl in its place. " : "") + note;
        var cures = new ArrayList<Cure>();
        cures.add(new Cure.ByHand(intro.strip()));
        cures.add(new Cure.ByHand(steps.describeInstallation()));
        cures.addAll(steps.numbered());
        return refusals.refuse(RefusalCode.NOT_CONFIGURED, NO_SSH_REASON, Remedy.of(cures));
    }
}
