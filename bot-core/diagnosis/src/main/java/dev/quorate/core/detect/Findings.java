package dev.quorate.core.detect;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.bot.ChangeLogDetector;
import dev.quorate.core.detect.bot.OpenRunDetector;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.detect.bot.SnapshotFaultDetector;
import dev.quorate.core.detect.certificates.CertificateExpiry;
import dev.quorate.core.detect.data.DeletedKeysDetector;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.load.BacklogDetector;
import dev.quorate.core.detect.loss.DataLossDetector;
import dev.quorate.core.detect.loss.InconsistencyDetector;
import dev.quorate.core.detect.loss.SnapshotHashDetector;
import dev.quorate.core.detect.members.MissingMembersDetector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs the detectors on one observation. Each sees only its own cause, so the findings are weighed against each other
/// here: following the first cure must never be worse than doing nothing.
public final class Findings {
    private Findings() {}

    /// Returns the findings in the order in which to act on them.
    public static List<Finding> detect(ClusterState seen) {
        var found = new ArrayList<>(new FailedReads(seen).correct(Detectors.runAll(seen)));
        found.addAll(new UnexplainedFaults(seen, List.copyOf(found)).detect());
        var all = List.copyOf(found);
        var hasBadCertificate = all.stream()
                .anyMatch(finding -> finding.matters()
                        && isAboutCertificates(finding)
                        && finding.layer() != Layer.BOT
                        && !CertificateExpiry.isExpiringFinding(finding));
        found.removeIf(finding -> BacklogDetector.isCausedByDefrag(finding, all)
                || (hasBadCertificate && ServingMemberDetector.isBrokenLink(finding))
                || new QuorumLoss(seen, all).explainsDownMember(finding));
        var quorum = new QuorumLoss(seen, List.copyOf(found)).diagnose().filter(_ -> !isPausedByDefrag(seen, all));
        quorum.ifPresent(found::add);
        SlowBotDetector.explainTimeouts(seen, all).ifPresent(found::add);
        var weighed = seen.exam()
                .underWay()
                .map(run -> adjustForOpenRun(run, found, seen))
                .orElseGet(() -> mergeReplacements(found, seen));
        var mayReplace = weighed.stream().noneMatch(Findings::forbidsReplacing);
        var hasNoQuorum = ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum;
        var access = new ClientAccess(seen);
        var closed = access.isOutage() ? access.closedHosts() : List.<Address>of();
        var held = listKeptStopped(weighed);
        return weighed.stream()
                .map(finding -> finding.keeping(cure -> !cure.startsAnyOf(held)))
                .map(finding -> finding.layer() == Layer.DATA && !mayReplace
                        ? finding.keeping(cure -> !(cure instanceof Cure.Command) || cure.isStop())
                        : finding)
                .map(finding ->
                        finding.matters() && (hasNoQuorum || closed.stream().anyMatch(finding::isOn))
                                ? finding.as(Severity.CRITICAL)
                                : finding)
                .sorted(AdviceOrder.comparator())
                .toList();
    }

    /// Returns the hosts on which one of these findings forbids a start of etcd.
    public static Set<Address> listKeptStopped(List<Finding> findings) {
        return findings.stream()
                .flatMap(finding -> finding.keepStopped().stream())
                .collect(Collectors.toSet());
    }

    /// Like `detect`, with what is wrong with the snapshots, and the notes on trouble to come. This is for reports:
    /// plans and refusals ask `detect`, so a late snapshot cannot block or change a repair.
    public static List<Finding> detectWithSnapshots(ClusterState seen) {
        var found = detect(seen);
        // A repair comes before any command about the snapshots.
        var needsRepair = found.stream().anyMatch(Finding::matters);
        var snapshots = Detectors.forReports().stream()
                .flatMap(detector -> detector.in(seen).stream())
                .map(finding -> needsRepair && isSnapshotWarning(finding)
                        ? finding.withCures(keepManualCures(finding.cures()))
                        : finding);
        return Stream.concat(found.stream(), snapshots)
                .sorted(AdviceOrder.comparator())
                .toList();
    }

    /// Whether it is one of the findings on snapshots, which only `detectWithSnapshots` returns.
    public static boolean isAboutSnapshots(Finding finding) {
        return isSnapshotWarning(finding) || finding.code().equals(SnapshotHashDetector.CODE);
    }

    /// Whether it is about the snapshots or the change log, and says nothing against etcd.
    public static boolean isSnapshotWarning(Finding finding) {
        return SnapshotFaultDetector.CODES.contains(finding.code()) || ChangeLogDetector.CODES.contains(finding.code());
    }

    /// Whether something other than the snapshots is wrong now.
    public static boolean affectsHealth(Finding finding) {
        return finding.matters() && !isSnapshotWarning(finding);
    }

    /// Whether all voters are up and nothing is wrong with etcd.
    public static boolean areHealthy(ClusterState seen, List<Finding> findings) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                && clear.quorum().healthy() == clear.quorum().voters()
                && clear.alarms().isEmpty()
                && clear.learners().isEmpty()
                && findings.stream().noneMatch(Findings::affectsHealth);
    }

    /// Returns the hosts whose members are being defragmented.
    public static List<Address> defragmentingHosts(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.code().equals(BacklogDetector.DEFRAGMENTING))
                .flatMap(finding ->
                        finding.subject() instanceof Subject.Host(var host) ? Stream.of(host) : Stream.empty())
                .toList();
    }

    /// Whether nobody serves only because a majority is being defragmented, as a lone member is.
    public static boolean isPausedByDefrag(ClusterState seen, List<Finding> findings) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum
                && 2 * defragmentingHosts(findings).size() > seen.endpoints().size();
    }

    /// Whether the finding says that the cluster itself has no quorum.
    public static boolean isLostQuorum(Finding finding) {
        return List.of(
                        QuorumLoss.NO_QUORUM,
                        QuorumLoss.MAJORITY_UNREACHABLE,
                        QuorumLoss.MAJORITY_LOST,
                        QuorumLoss.ALL_PEER_URLS_WRONG)
                .contains(finding.code());
    }

    /// Whether it says what is wrong, and not why.
    public static boolean isOnlySymptom(Finding finding) {
        return finding.layer() == Layer.UNKNOWN
                || List.of(QuorumLoss.NO_QUORUM, QuorumLoss.QUORUM_UNKNOWN, QuorumLoss.MAJORITY_LOST)
                        .contains(finding.code());
    }

    /// Whether the bot knows only that it cannot connect, so that nothing may be said about the quorum.
    public static boolean isQuorumUnknown(ClusterState seen, List<Finding> findings) {
        return new ClientAccess(seen).isQuorumUnknown()
                && findings.stream()
                        .noneMatch(finding -> finding.code().equals(QuorumLoss.MAJORITY_LOST)
                                || finding.code().equals(QuorumLoss.ALL_PEER_URLS_WRONG));
    }

    public static boolean isAboutCertificates(Finding finding) {
        return finding.code().id().contains("certificate");
    }

    /// Whether the cluster serves an older state than it once had, or than a stopped member holds.
    public static boolean isLostData(Finding finding) {
        return List.of(DataLossDetector.DATA_AHEAD, DataLossDetector.REVISION_WENT_BACK)
                .contains(finding.code());
    }

    /// Whether keys were deleted that etcd's history may hold only for minutes.
    public static boolean isMassDeletion(Finding finding) {
        return finding.code().equals(DeletedKeysDetector.DELETED);
    }

    public static boolean isAboutOpenRun(Finding finding) {
        return List.of(OpenRunDetector.RUN_HALTED, OpenRunDetector.RUN_UNDER_WAY)
                .contains(finding.code());
    }

    /// What a run has stopped, emptied or added is no fault, and no other plan can run beside it. Only a cause on a
    /// host or with the bot still counts, since it may be why the run has halted.
    private static List<Finding> adjustForOpenRun(OpenRun run, List<Finding> found, ClusterState seen) {
        var causes = found.stream()
                .filter(finding -> run.hosts().isEmpty() || !isCausedByRun(run, finding, seen))
                .toList();
        return causes.stream()
                .map(finding -> finding.code().equals(OpenRunDetector.RUN_HALTED)
                        ? finding.withCures(new HaltedRunCures(run, causes, seen).advise())
                        : finding.withCures(keepManualCures(finding.cures())))
                .toList();
    }

    /// What can be done before any plan.
    static List<Cure> keepManualCures(List<Cure> cures) {
        return cures.stream()
                .flatMap(cure -> cure instanceof Cure.Choice choice ? choice.yes().stream() : Stream.of(cure))
                .takeWhile(Cure.ByHand.class::isInstance)
                .toList();
    }

    /// etcd adds no member while a voter is down, so members that have lost their data are replaced in one plan.
    /// A pod without a member joins afterwards.
    private static List<Finding> mergeReplacements(List<Finding> found, ClusterState seen) {
        var hosts = found.stream()
                .flatMap(finding -> findHostToReplace(finding).stream())
                .filter(host -> seen.pod(host).isEmpty()
                        || ObservedHost.at(host, seen)
                                .filter(ObservedHost::isMember)
                                .isPresent())
                .distinct()
                .sorted()
                .toList();
        if (hosts.size() < 2) {
            return found;
        }
        var cure = new Cure.Command(
                "Replace " + Amounts.list(hosts)
                        + " in one plan. The new members get their data from the healthy ones.",
                BotCommand.replace(hosts, List.of()));
        return found.stream()
                .map(finding ->
                        findHostToReplace(finding).filter(hosts::contains).isPresent()
                                ? finding.withCures(List.of(cure))
                                : finding)
                .toList();
    }

    private static Optional<Address> findHostToReplace(Finding finding) {
        return finding.subject() instanceof Subject.Host(var host)
                        && finding.matters()
                        && !finding.code().equals(InconsistencyDetector.DATA_DIFFERS)
                        && finding.isCuredOnlyBy(BotCommand.replace(host))
                        && finding.layer() == Layer.DATA
                ? Optional.of(host)
                : Optional.empty();
    }

    private static boolean isCausedByRun(OpenRun run, Finding finding, ClusterState seen) {
        var isOurs = run.hosts().stream().anyMatch(finding::isOn);
        return switch (finding.layer()) {
            case BOT, LOAD -> false;
            case HOST -> isOurs && run.state() == OpenRun.State.RUNNING;
            case PROCESS, DATA -> isOurs && !isDownSinceItsStart(run, finding, seen);
            case UNKNOWN -> isOurs;
            case CLUSTER -> isOurs || finding.code().equals(MissingMembersDetector.FEW_MEMBERS);
        };
    }

    private static boolean isDownSinceItsStart(OpenRun run, Finding finding, ClusterState seen) {
        return run.state() != OpenRun.State.RUNNING
                && ObservedHost.all(seen)
                        .anyMatch(host ->
                                finding.isOn(host.address()) && run.started().contains(host.address()) && !host.isUp());
    }

    private static boolean forbidsReplacing(Finding finding) {
        return finding.code().equals(DataLossDetector.DATA_AHEAD)
                || (finding.layer() == Layer.BOT && finding.matters());
    }
}
