package dev.quorate.core.detect.loss;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.DataComparison;
import dev.quorate.core.cluster.HistoryBreak;
import dev.quorate.core.cluster.KeptCopies;
import dev.quorate.core.cluster.RestoreReach;
import dev.quorate.core.cluster.Sighting;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.StopAdvice;
import dev.quorate.core.cluster.V2Backups;
import dev.quorate.core.detect.data.RebootstrappedCluster;
import dev.quorate.core.detect.facts.AbsentHostCures;
import dev.quorate.core.detect.pod.AbsentPodCures;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Words the loss of a cluster's data: what shows it, where the best copy is, and what to do.
///
/// - `then`: the last sighting of the data that is lost
record LostDataFinding(Copies copies, Sighting then) {
    Finding build() {
        var finding = DataLossDetector.REVISION_WENT_BACK.inCluster(summarize()).shownBy(describeEvidence());
        // What is older than the restore would only distract from the member that has the restored data.
        var isOnMember = hasOtherId() && !copies.unique().isEmpty();
        // The finding on the members asks which side to keep, and one of them may have all the data.
        if (isOnMember || DataComparison.of(seen(), copies.cluster()) instanceof DataComparison.Different) {
            return finding.meaning(describeIds().strip());
        }
        var ending = openBreak().isEmpty()
                ? ""
                : " I report this loss until the data is recovered or restored, or until " + BotCommand.ACCEPT_DATA_LOSS
                        + " is approved.";
        return finding.meaning(describeIds() + describeCopies() + ending).curedBy(askForAbsentPods(adviseRecovery()));
    }

    private String summarize() {
        var now = copies.cluster();
        var had = then.revision() + " at " + copies.time(then.at());
        if (hasLostOnlyV2Keys()) {
            return (hasOtherId() ? "The cluster has a new id, so it may lack" : "The cluster has lost data: it lacks")
                    + " v2 keys that it had at " + copies.time(then.at()) + ".";
        }
        if (hasOtherId() && !hasEarlierId()) {
            return "The cluster has a new id, so it was restored or created anew. It may have lost data: its revision"
                    + " was "
                    + had + " and is " + now.revision() + " now.";
        }
        if (hasEarlierId() || now.revision() < then.revision()) {
            return "The cluster has lost data: its revision was " + had + " and is " + now.revision() + " now."
                    + (hasEarlierId() ? " It also has the cluster id from before a restore again." : "");
        }
        return "The cluster has lost data: it has left the history that had revision " + had + ". Its revision is "
                + now.revision() + " now, but that counts other writes.";
    }

    private List<Clue> describeEvidence() {
        return openBreak().stream()
                .flatMap(open -> Stream.concat(
                        describeSign(open).map(words -> Clue.read(open.found().at(), words)).stream(),
                        open.isRepeated()
                                ? Stream.of(Clue.read(open.latest(), "The cluster lost data again."))
                                : Stream.empty()))
                .toList();
    }

    private Optional<String> describeSign(HistoryBreak open) {
        return switch (open.sign()) {
            case OTHER_CLUSTER_ID -> Optional.empty();
            case LOWER_REVISION ->
                Optional.of("The revision had fallen to " + open.found().revision() + ".")
                        .filter(_ -> open.found().revision() != copies.cluster().revision());
            case OTHER_KEYS ->
                Optional.of("The keys do not match those that I saw "
                        + (hasLostOnlyV2Keys() ? "then" : "at revision " + then.revision()) + ".");
            case LOWER_TERM -> Optional.of("The Raft term went back, which it never does in a running cluster.");
            case UNSTARTED_MEMBER -> Optional.of("A member that had served is listed as never started.");
            case SHORTER_LOG -> Optional.of("The Raft log is too short to hold the earlier writes and the new ones.");
        };
    }

    private String describeIds() {
        return hasOtherId()
                ? "The cluster id was " + then.cluster() + " then, and is "
                        + copies.cluster().id() + " now. "
                : "";
    }

    private String describeCopies() {
        var snapshots = findSnapshotsAhead().stream()
                .map(snapshot -> RestoreReach.of(snapshot, seen()))
                .map(reach -> reach.usesLog() ? "my change log" : "the snapshot " + describe(reach.snapshot()))
                .distinct();
        var volumes = ObservedPod.all(seen())
                .filter(ObservedPod::mayHaveUnreadData)
                .map(pod -> "the volume of " + pod.name());
        var kept = Stream.of(volumes, snapshots, new KeptCopies(seen()).setAside().stream())
                .flatMap(places -> places)
                .toList();
        if (!kept.isEmpty()) {
            return "To find the missing data, look at " + String.join(", ", kept) + ".";
        }
        return "I know of no snapshot with newer data."
                + seen().catalog()
                        .undamaged()
                        .filter(snapshot -> !snapshot.at().isAfter(then.at()))
                        .findFirst()
                        .map(snapshot -> " The last one from before the loss is " + describe(snapshot)
                                + ", and it may have less than the cluster.")
                        .orElse("");
    }

    private static String describe(Snapshot snapshot) {
        return snapshot.path() + " (revision " + snapshot.revision() + ")";
    }

    private List<Snapshot> findSnapshotsAhead() {
        var ahead = new KeptCopies(seen()).snapshotsAheadOf(Copy.of(copies.cluster(), seen()));
        return ahead.isEmpty()
                ? RebootstrappedCluster.earlierSnapshots(seen()).stream()
                        .filter(one -> openBreak().stream()
                                .allMatch(open -> one.revision() > open.fork().lastShared()))
                        .limit(1)
                        .toList()
                : ahead;
    }

    private List<Cure> askForAbsentPods(List<Cure> cures) {
        return cures.isEmpty() ? cures : new AbsentPodCures(seen()).adviseBringBackOrElse(cures);
    }

    /// A host that is away may have all of it. A snapshot has less, and a restore gives up the newer writes.
    private List<Cure> adviseRecovery() {
        var seen = seen();
        var source = new RebuildSource(seen);
        var unread = source.unreadPods();
        if (!unread.isEmpty() && copies.unique().isEmpty()) {
            return source.adviseUnread(unread.getFirst());
        }
        var stops = adviseStoppingSurvivors();
        if (!stops.isEmpty() && copies.unique().isEmpty()) {
            return Stream.concat(
                            stops.stream(),
                            Stream.of(new Cure.Command("Then I can name the best copy.", BotCommand.DIAGNOSE)))
                    .toList();
        }
        // Revisions do not rank the data of several losses.
        var furthest = findSnapshotsAhead().stream()
                .findFirst()
                .map(ahead -> seen.catalog()
                        .bestToRestore()
                        .filter(best -> openBreak()
                                .filter(open -> best.at().isBefore(open.found().at()))
                                .isPresent())
                        .orElse(ahead));

        var away = seen.voterHosts().stream()
                .filter(host -> AbsentHostCures.isUnreachable(host, seen))
                .toList();
        var usual = furthest
                .map(this::adviseRestore)
                .or(() -> adviseAccepting(
                        away.isEmpty() && new AbsentPodCures(seen).pods().isEmpty()))
                .stream()
                .toList();
        var best = furthest.map(snapshot -> RestoreReach.of(snapshot, seen).toCopy(seen.lineage()))
                .orElseGet(() -> Copy.of(copies.cluster(), seen));
        var cures = copies.unique().isEmpty() ? new SetAsideData(seen).adviseIfAhead(best, usual) : usual;
        return away.isEmpty() || cures.isEmpty()
                ? cures
                : List.of(AbsentHostCures.adviseBringBackOrElse(away, cures, seen));
    }

    private List<Cure> adviseStoppingSurvivors() {
        return copies.runningWithLostData().stream()
                .flatMap(host -> new StopAdvice(host, seen())
                                .unlessStopped(host
                                        + " runs with data from before the loss. Stop etcd there, so that I"
                                        + " can read it. The others keep their quorum.")
                                .stream())
                .toList();
    }

    private Cure adviseRestore(Snapshot snapshot) {
        var reach = RestoreReach.of(snapshot, seen());
        return new Cure.Command(
                "Unless somebody rolled the cluster back on purpose, restore "
                        + (reach.usesLog()
                                ? "from my change log. It lacks the writes after " + reach.describe()
                                : snapshot.fileName() + ". It lacks the writes after revision " + snapshot.revision())
                        + ". What clients have written since the loss will no longer be in the cluster, but is"
                        + " kept in a backup on the hosts.",
                new RebuildSource(seen()).restoreCommand(reach));
    }

    /// To accept the loss is never the advice while a member has the data.
    private Optional<Cure> adviseAccepting(boolean mayAsk) {
        if (openBreak().isEmpty() || !copies.unique().isEmpty()) {
            return Optional.empty();
        }
        var backup = new V2Backups(seen()).listOwn().stream().findFirst();
        if (!mayAsk) {
            return Optional.of(new Cure.Command(
                    backup.map(own -> "Unless you want to go back to " + own.words())
                                    .orElse("Unless you have a backup of your own")
                            + ", go on with the data that the cluster has now.",
                    BotCommand.ACCEPT_DATA_LOSS));
        }
        return Optional.of(new Cure.Choice(
                backup.isPresent()
                        ? "Do you want to go back to my last backup?"
                        : "Do you have a backup of your own with the missing data?",
                OwnBackup.adviseRestore(OwnBackup.warnOfV2Keys(seen()), seen()),
                List.of(new Cure.Command(
                        "Go on with the data that the cluster has now.", BotCommand.ACCEPT_DATA_LOSS))));
    }

    private Optional<HistoryBreak> openBreak() {
        return seen().lineage().continuity().openBreak();
    }

    private boolean hasLostOnlyV2Keys() {
        var hasAllV3Keys = openBreak()
                .filter(open -> open.fork().lastShared() >= then.revision())
                .isPresent();
        return Copy.of(then, seen().lineage()).hasOnlyV2Keys()
                || (hasAllV3Keys && seen().lineage().v2().hasKeys());
    }

    private boolean hasOtherId() {
        return !then.cluster().equals(copies.cluster().id());
    }

    private boolean hasEarlierId() {
        return hasOtherId()
                && seen().lineage().supersedes(then.cluster(), copies.cluster().id());
    }

    private ClusterState seen() {
        return copies.seen();
    }
}
