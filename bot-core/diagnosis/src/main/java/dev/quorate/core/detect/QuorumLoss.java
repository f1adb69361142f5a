package dev.quorate.core.detect;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.assessment.members.Whereabouts;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.detect.data.DamagedDataCause;
import dev.quorate.core.detect.data.UnfinishedRestoreCause;
import dev.quorate.core.detect.data.WipedDataCause;
import dev.quorate.core.detect.facts.AbsentHostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.loss.RebuildAdvice;
import dev.quorate.core.detect.members.PeerSchemeDetector;
import dev.quorate.core.detect.members.PeerUrlDetector;
import dev.quorate.core.detect.pod.AbsentPodCures;
import dev.quorate.core.detect.pod.DownPodDetector;
import dev.quorate.core.detect.pod.EmptyStartCause;
import dev.quorate.core.detect.survey.RebuildCommands;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides what a missing quorum calls for. A recovery by force is advised only when a majority's data is seen to be
/// gone. While a majority may still have its data, bringing those members back loses nothing.
record QuorumLoss(ClusterState seen, List<Finding> found) {
    static final Code NO_QUORUM = new Code("no-quorum", Layer.CLUSTER, Severity.CRITICAL);
    static final Code QUORUM_UNKNOWN = new Code("quorum-unknown", Layer.CLUSTER, Severity.CRITICAL);
    static final Code MAJORITY_UNREACHABLE = new Code("majority-unreachable", Layer.CLUSTER, Severity.CRITICAL);
    static final Code MAJORITY_LOST = new Code("majority-lost", Layer.CLUSTER, Severity.CRITICAL);
    static final Code ALL_PEER_URLS_WRONG = new Code("all-peer-urls-wrong", Layer.CLUSTER, Severity.CRITICAL);
    static final Code QUORUM_HIDDEN = new Code("quorum-hidden", Layer.BOT, Severity.CRITICAL);

    Optional<Finding> diagnose() {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum)
                || found.stream().anyMatch(one -> one.layer() == Layer.BOT && one.matters())) {
            return Optional.empty();
        }
        var growing = Copies.growing(seen);
        if (!growing.isEmpty()) {
            return Optional.of(QUORUM_HIDDEN
                    .at(new Subject.Bot(), "The cluster has a quorum, but I cannot reach it.")
                    .shownBy(Clue.read(seen.at(), growing.getFirst() + " is still committing new writes."))
                    .curedBy(new Cure.ByHand(
                            "Do not stop any member. Check the network from my host to etcd's client ports.")));
        }
        var members =
                TrustedMemberList.voterHosts(seen).stream().distinct().sorted().toList();
        var majority = members.size() / 2 + 1;
        var withoutData = members.stream().filter(this::lacksData).toList();
        var away = members.stream()
                .filter(new RebuildCommands(seen).absentHosts()::contains)
                .toList();
        var others = members.stream()
                .filter(host -> !withoutData.contains(host) && !away.contains(host))
                .toList();
        if (members.size() - withoutData.size() < majority) {
            return Optional.of(majorityLostFinding(withoutData, away));
        }
        var moved = Whereabouts.ofVotersIfAllMoved(seen);
        if (moved.size() >= majority
                && found.stream().noneMatch(one -> one.code().equals(PeerSchemeDetector.SCHEME_DIFFERS))) {
            return Optional.of(allMovedFinding(moved, away));
        }
        var reachesAnyHost = seen.hosts().stream().anyMatch(host -> host.seen().isPresent());
        // A pod starts by itself when its node is back, so the advice on that node must not come before the holds.
        var needsAbsentPod = isInPods()
                && !away.isEmpty()
                && (isStartBlocked() || seen.lineage().continuity().openBreak().isPresent());
        return Optional.of(
                (others.size() < majority || needsAbsentPod) && reachesAnyHost
                        ? unreachableFinding(away)
                        : noQuorumFinding(away));
    }

    /// A member that has started without a quorum answers no client. It only waits, if too few others could vote. And
    /// who has no vote is not why the quorum is missing.
    boolean explainsDownMember(Finding finding) {
        if (!finding.code().equals(UnexplainedFaults.DOWN_CAUSE_UNKNOWN)
                || !(ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum)) {
            return false;
        }
        var voters = TrustedMemberList.voterHosts(seen);
        var waiting = voters.stream()
                .filter(host -> seen.unit(host).map(HostView.UnitFacts::running).orElse(false))
                .filter(host -> Copy.on(host, seen).isPresent() && !lacksData(host) && !hasHostFault(host))
                .toList();
        return voters.stream().noneMatch(finding::isOn)
                || (2 * waiting.size() <= voters.size() && waiting.stream().anyMatch(finding::isOn));
    }

    private boolean lacksData(Address host) {
        return found.stream().anyMatch(finding -> finding.isOn(host) && finding.layer() == Layer.DATA)
                && !hasHostFault(host);
    }

    private boolean hasHostFault(Address host) {
        return found.stream()
                .anyMatch(finding -> finding.isOn(host) && finding.layer() == Layer.HOST && finding.matters());
    }

    private Finding noQuorumFinding(List<Address> away) {
        if (new ClientAccess(seen).isQuorumUnknown()) {
            return QUORUM_UNKNOWN
                    .inCluster("No member accepts my connections, so I cannot tell whether the cluster has a quorum.")
                    .shownBy(describeCopies())
                    .meaning("Do not stop a member that runs, because clients that are already connected may still"
                            + " work.");
        }
        var finding = NO_QUORUM.inCluster("The cluster has no quorum.").shownBy(describeCopies());
        if (found.stream().anyMatch(Finding::matters)) {
            if (isStartBlocked()) {
                var held = seen.addresses().stream()
                        .filter(host -> listStopped().stream().anyMatch(one -> one.isOn(host)))
                        .toList();
                var warning = "Do not start etcd on " + Amounts.list(held) + ", because that could lose writes.";
                return addRebuildCures(finding.meaning(warning).keepingStopped(held), away);
            }
            var returns =
                    finding.meaning("The cluster works again as soon as a majority of its members is up. No recovery is"
                            + " needed if a majority still has its data.");
            var reachesNoHost =
                    seen.hosts().stream().allMatch(host -> host.seen().isEmpty());
            return away.isEmpty() || reachesNoHost ? returns : addRebuildCures(returns, away);
        }
        var readLog = seen.answered().stream()
                .limit(1)
                .map(seen::nameOf)
                .map(host -> new Cure.Command("Read the log of a member:", BotCommand.logs(host)));
        return finding.meaning("The members are running, and I do not know why they elect no leader. The usual causes"
                        + " are a blocked peer port and a slow disk.")
                .curedBy(readLog.toList());
    }

    /// Whether the gate keeps a member down whose data is needed, and no member can be started instead.
    private boolean isStartBlocked() {
        var stopped = listStopped();
        return !stopped.isEmpty()
                && stopped.stream().allMatch(one -> one.cures().isEmpty());
    }

    private List<Finding> listStopped() {
        return found.stream()
                .filter(one -> one.matters() && one.layer() == Layer.PROCESS && !DownPodDetector.isPodStarting(one))
                .toList();
    }

    private Finding unreachableFinding(List<Address> away) {
        var isSilent = away.stream().allMatch(host -> AbsentHostCures.isUnreachable(host, seen));
        var hosts = Amounts.list(away);
        var summary = isSilent
                ? "Too few members are reachable for a quorum: neither etcd nor SSH answers on " + hosts + "."
                : "There is no quorum, because etcd is not running on " + hosts + ".";
        var meaning = isSilent
                ? "Each host that does not answer is either down, or cut off by a network partition and"
                        + " possibly still serving clients. Check its console to find out which."
                : "";
        return addRebuildCures(
                MAJORITY_UNREACHABLE.inCluster(summary).meaning(meaning).shownBy(describeCopies()), away);
    }

    private Finding allMovedFinding(List<Whereabouts> moved, List<Address> away) {
        var finding = ALL_PEER_URLS_WRONG
                .inCluster("There is no quorum, because the member list has the old peer URL of every member.")
                .shownBy(describeCopies())
                .meaning("The data is intact, but the member list cannot be changed without a quorum.");
        var fix = new Cure.Command(
                "Restart etcd on each host. When the quorum is back, correct the peer URL of one member"
                        + " at a time:",
                BotCommand.fixPeerUrl(moved.getFirst().host()));
        return finding.curedBy(new Cure.Choice(
                "Can the hosts use their old addresses for a few minutes?",
                Stream.concat(moved.stream().map(PeerUrlDetector::adviseListedUrl), Stream.of(fix))
                        .toList(),
                addRebuildCures(finding, away).cures()));
    }

    private Finding majorityLostFinding(List<Address> withoutData, List<Address> away) {
        var states = withoutData.stream()
                .collect(Collectors.groupingBy(this::describeData, LinkedHashMap::new, Collectors.toList()));
        var summary = states.entrySet().stream()
                .map(state -> "the data on " + Amounts.list(state.getValue()) + " " + state.getKey())
                .collect(Collectors.joining(", and ", "The quorum cannot return by itself: ", "."));
        return addRebuildCures(MAJORITY_LOST.inCluster(summary).shownBy(describeCopies()), away);
    }

    private String describeData(Address host) {
        var codes =
                found.stream().filter(one -> one.isOn(host)).map(Finding::code).toList();
        if (codes.contains(WipedDataCause.DATA_WIPED) || codes.contains(EmptyStartCause.VOTES_EMPTY)) {
            return ObservedHost.at(host, seen)
                            .filter(WipedDataCause::mayNeverHaveRun)
                            .isPresent()
                    ? "is missing"
                    : "is gone";
        }
        if (codes.contains(WipedDataCause.DATA_ROLLED_BACK)) {
            return "is a copy that may lack writes";
        }
        if (codes.stream().anyMatch(UnfinishedRestoreCause::isHalfRestored)) {
            return "is only half restored";
        }
        return hasDamagedData(host) ? "is damaged" : "does not fit this cluster";
    }

    /// Adds the recovery or the restore. A host that is away may have more than either, so it is asked for first.
    private Finding addRebuildCures(Finding finding, List<Address> away) {
        if (isInPods()) {
            var absent = new AbsentPodCures(seen);
            return finding.curedBy(
                    absent.adviseBringBackOrElse(adviseRebuild(absent.pods().isEmpty())));
        }
        var cures = adviseRebuild(away.isEmpty());
        if (away.isEmpty()) {
            return finding.curedBy(cures);
        }
        var question = away.stream().anyMatch(host -> AbsentHostCures.isUnreachable(host, seen))
                ? AbsentHostCures.askIfReturning(away)
                : "Can etcd on " + Amounts.list(away) + " be brought back online?";
        return finding.curedBy(new Cure.Choice(question, adviseBringBack(away), cures));
    }

    private boolean isInPods() {
        return seen.hosts().stream().anyMatch(host -> host.pod().isPresent());
    }

    private List<Cure> adviseBringBack(List<Address> away) {
        var silent = away.stream()
                .filter(host -> AbsentHostCures.isUnreachable(host, seen))
                .toList();
        if (!silent.isEmpty()) {
            return AbsentHostCures.adviseBringBack(silent, seen);
        }
        return found.stream()
                .filter(one -> one.isOn(away.getFirst()) && one.layer() == Layer.HOST)
                .map(Finding::cures)
                .filter(cures -> !cures.isEmpty())
                .findFirst()
                .orElse(List.of(new Cure.ByHand(
                        "Put etcd's unit or manifest back on " + Amounts.list(away) + ". This loses no data.")));
    }

    /// Where no member is left to rebuild from, the cures of their data come first, such as the holds of empty pods.
    private List<Cure> adviseRebuild(boolean mayAsk) {
        var survey = Survey.of(seen);
        var hasNoSurvivor =
                survey.bestMember().isEmpty() && survey.unreadVolumes().isEmpty();
        var holds = found.stream()
                .filter(one -> one.layer() == Layer.DATA && hasNoSurvivor)
                .flatMap(one -> one.cures().stream());
        return Stream.concat(holds, new RebuildAdvice(survey, mayAsk).cures().stream())
                .toList();
    }

    private boolean isOn(HistoryBreak.Timeline side, Address host) {
        return Copy.on(host, seen).filter(copy -> copy.timeline() == side).isPresent();
    }

    private boolean hasDamagedData(Address host) {
        return found.stream().anyMatch(one -> one.isOn(host) && DamagedDataCause.barsRecovery(one));
    }

    private List<Clue> describeCopies() {
        var held = Copies.held(seen);
        var words = held.stream()
                .map(copy -> copy.words()
                        + (isOn(HistoryBreak.Timeline.LOST, copy.host())
                                ? " from before the loss of data"
                                : describeGap(copy, held.getFirst())))
                .collect(Collectors.joining(", "));
        var loss = seen.lineage().continuity().openBreak();
        var clues = new ArrayList<Clue>();
        loss.ifPresent(open -> clues.add(Clue.read(
                open.found().at(),
                open.sign() == HistoryBreak.Sign.OTHER_CLUSTER_ID
                        ? "The cluster had a new id before it lost its quorum, so it may have lost data."
                        : "The cluster had lost data before it lost its quorum.")));
        if (!held.isEmpty()) {
            clues.add(Clue.read(
                    seen.at(), (loss.isEmpty() ? "Data on the hosts, newest first: " : "Data on the hosts: ") + words));
        }
        return clues;
    }

    /// Two large revisions that differ only in their last digits look the same.
    private static String describeGap(Copies.Held copy, Copies.Held newest) {
        var gap = newest.revision() - copy.revision();
        return gap > 0 && gap < newest.revision() / 100 ? " (" + gap + " lower)" : "";
    }
}
