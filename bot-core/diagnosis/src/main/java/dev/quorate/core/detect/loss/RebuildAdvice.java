package dev.quorate.core.detect.loss;

import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.assessment.backups.V2Backups;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.assessment.health.RetiredHosts;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.detect.data.DataMove;
import dev.quorate.core.detect.facts.AbsentHostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.pod.AbsentPodCures;
import dev.quorate.core.detect.pod.EmptyPodHolds;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.survey.Candidate;
import dev.quorate.core.detect.survey.Candidate.Condition;
import dev.quorate.core.detect.survey.Candidate.History;
import dev.quorate.core.detect.survey.Location;
import dev.quorate.core.detect.survey.RebuildCommands;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.detect.survey.WayOut;
import dev.quorate.core.plan.HostShell;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Utc;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Puts the way out that the [Survey] has found into words and commands. It decides nothing.
///
/// - `mayAsk`: false while a host is away, since a question within the answer to another would be too much
public record RebuildAdvice(Survey survey, boolean mayAsk) {
    private static final String SEARCH_DATA =
            "First check whether the data is only in another directory, for example because data-dir was changed."
                    + " Search each host with `find / -path '*/member/snap' -not -path '/proc/*'`.\n"
                    + "If the data is in another directory, do not restore. Keep etcd stopped on that host, and correct"
                    + " its data-dir.\n";
    private static final String NO_VOLUME_LEFT =
            "If a claim was deleted, first look for its old volume, which `kubectl get pv` shows as Released.\n"
                    + "Otherwise, restore";
    private static final Cure ASK_AGAIN = new Cure.Command("Then I can name the best copy.", BotCommand.DIAGNOSE);

    /// Returns what a refusal says if this host has data that the cluster lacks. Another copy may have more.
    public static Remedy remedy(Address host, ClusterState seen) {
        return Survey.of(seen)
                .findAdvisedMember()
                .map(member -> Remedy.ofCommand(
                        "A recovery rebuilds the cluster from "
                                + (member.equals(host) ? "that data." : member + ", which has at least as much."),
                        new RebuildCommands(seen).recover(member)))
                .orElseGet(Remedy::diagnose);
    }

    public List<Cure> cures() {
        return advise(survey.wayOut());
    }

    /// A host that is away may have all of the data, so it is asked for before a lesser copy is used.
    static List<Cure> adviseBesideQuorum(Survey survey) {
        var seen = survey.seen();
        var absent = new AbsentPodCures(seen);
        var away = TrustedMemberList.voterHosts(seen).stream()
                .filter(host -> AbsentHostCures.isUnreachable(host, seen))
                .toList();
        var cures = new RebuildAdvice(survey, away.isEmpty() && absent.pods().isEmpty()).cures();
        if (cures.isEmpty()) {
            return cures;
        }
        return away.isEmpty() || survey.wayOut() instanceof WayOut.StopToRead
                ? absent.adviseBringBackOrElse(cures)
                : List.of(AbsentHostCures.adviseBringBackOrElse(away, cures, seen));
    }

    private List<Cure> advise(WayOut way) {
        return switch (way) {
            case WayOut.KeepServing(var obstacles) ->
                obstacles.isEmpty() ? adviseAccepting() : adviseMovesAndAsk(obstacles);
            case WayOut.Rebuild rebuild -> adviseRebuild(rebuild);
            case WayOut.Choose(var first, var second) -> adviseChoice(first, second);
            case WayOut.RestoreThenRevert both -> adviseRestoreThenRevert(both);
            case WayOut.ReadVolume(var pod) -> adviseUnread(pod);
            case WayOut.StopToRead(var hosts) -> adviseStops(hosts);
            case WayOut.ReturnToFolders(var folders, _) -> new FolderAdvice(seen(), folders).adviseReturn();
            case WayOut.LookInFolders(var folders, var otherwise) ->
                new FolderAdvice(seen(), folders).askOrElse(new RebuildAdvice(survey, false).advise(otherwise));
            case WayOut.AskAboutBackup(var backup, var otherwise) -> askAboutBackup(backup, otherwise);
            case WayOut.RestoreAgain(var same, var own) -> adviseRestoreAgain(same, own);
            case WayOut.NothingLeft _ ->
                adviseRestoreOfDatabase().map(List::of).orElseGet(() -> join(adviseSalvage(), adviseOwnBackup()));
        };
    }

    private List<Cure> adviseRebuild(WayOut.Rebuild rebuild) {
        if (isServing() && !rebuild.obstacles().isEmpty()) {
            return adviseMovesAndAsk(rebuild.obstacles());
        }
        return switch (rebuild.source().location()) {
            case Location.OnMember member ->
                List.of(RebuildCommands.offer(
                        describeDisplaced(rebuild.obstacles()) + describeRecovery(member.host(), rebuild.source()),
                        commands().recover(member.host())));
            case Location.Backup(var aside) ->
                adviseBackup(aside, rebuild.source().history());
            case Location.Restore(var reach) -> adviseRestore(reach);
            case Location.Serving _, Location.Folder _ ->
                throw new IllegalArgumentException(
                        "no plan starts from " + rebuild.source().location());
        };
    }

    private List<Cure> adviseRestore(RestoreReach reach) {
        var restore = commands().restore(reach);
        var instead = new Cure.Command(
                "If that fails, restore " + reach.describe() + " instead, which loses more writes.",
                restore,
                Cure.Turn.INSTEAD);
        return adviseRestoreOfDatabase()
                .map(recovery -> List.of(recovery, instead))
                .orElseGet(
                        () -> join(adviseSalvage(), List.of(RebuildCommands.offer(describeRestore(reach), restore))));
    }

    /// A recovery restores the database beside a log that the bot itself has found damaged.
    private Optional<Cure> adviseRestoreOfDatabase() {
        return survey.findDatabaseToSalvage()
                .filter(host -> !isServing()
                        && survey.bestMember().isEmpty()
                        && seen().data(host).orElseThrow().damaged())
                .map(host -> RebuildCommands.offer(
                        "Rebuild the cluster from the database on " + host + ", which is newer than any snapshot."
                                + " Writes that are only in its damaged write-ahead log will be lost.",
                        commands().recover(host)));
    }

    private String describeRecovery(Address host, Candidate source) {
        var start = "Rebuild the cluster from " + host;
        if (isServing() || source.history() == History.BEFORE_LOSS) {
            return start + ", which has the data from before the loss. What clients have written since the loss will"
                    + " not be in the cluster, but is kept in a backup on the hosts.";
        }
        var mayBeOutdated = ObservedHost.at(host, seen())
                .flatMap(ObservedHost::findDataDefect)
                .isPresent();
        return start
                + (mayBeOutdated
                        ? ". Its data may be outdated, but I could read no newer copy. Writes that its data lacks"
                        : ", which has the newest intact data that I could read. Writes that never reached " + host)
                + " will be lost."
                + (new RestoredData(seen()).holdsDataFromBeforeRestore(host)
                        ? " That data is from before the last restore, so this undoes the restore."
                        : "");
    }

    private String describeRestore(RestoreReach reach) {
        if (isServing()) {
            return (seen().lineage().trail().folders().isEmpty()
                                    && seen().hosts().stream()
                                            .anyMatch(host -> host.unit().isPresent())
                            ? "If etcd's data-dir or a mount was changed, look for the data in the old folder first. "
                            : "")
                    + "Unless somebody rolled the cluster back on purpose, restore "
                    + (reach.usesLog()
                            ? "from my change log. It lacks the writes after " + reach.describe()
                            : reach.snapshot().fileName() + ". It lacks the writes after revision " + reach.revision())
                    + ". What clients have written since the loss will no longer be in the cluster, but is kept in a"
                    + " backup on the hosts.";
        }
        return (survey.bestMember().isEmpty() ? searchOrRestore() : "Restore")
                + (reach.usesLog()
                        ? " from my change log, up to " + reach.describe()
                        : " the snapshot taken at " + Utc.day(reach.snapshot().at()))
                + ". All writes since then will be lost. The restore keeps any old etcd files on the hosts as a"
                + " backup.";
    }

    private String searchOrRestore() {
        return seen().hosts().stream().anyMatch(host -> host.pod().isPresent())
                ? NO_VOLUME_LEFT
                : SEARCH_DATA + OwnBackup.warnOfV2Keys(seen()) + "Otherwise, restore";
    }

    private List<Cure> adviseOwnBackup() {
        return OwnBackup.adviseRestore(
                seen().lacks(Capability.SNAPSHOTS)
                        ? "Do not delete anything. " + searchOrRestore() + " a backup."
                        : "I have no snapshot of this cluster. Do not delete anything. " + searchOrRestore()
                                + " one of your own backups.",
                seen());
    }

    private List<Cure> adviseRestoreThenRevert(WayOut.RestoreThenRevert both) {
        var withKeys = both.withKeys();
        var earlier = both.earlier().source();
        var isTooLarge = withKeys.snapshot().keyCount().map(KeyCount::keys).orElse(0L) > DeletedKeys.MAX_KEYS;
        var revert = new Cure.Command(
                "Most keys were deleted after revision " + withKeys.revision()
                        + ", and that restore leaves them deleted. Only if that was a mistake, bring them back"
                        + " afterwards. That overwrites no key, and leaves out keys with a lease."
                        + (isTooLarge
                                ? " One plan takes at most " + DeletedKeys.MAX_KEYS
                                        + " keys, so ask for one prefix at a time."
                                : ""),
                withKeys.restoreKeys());
        var goBack = new Cure.Command(
                "Or, instead of both, go back to "
                        + earlier.host()
                                .map(host -> "the older data on " + host)
                                .orElse(withKeys.describe()) + ". That loses all later writes.",
                earlier.host().map(commands()::recover).orElse(commands().restore(withKeys)),
                Cure.Turn.INSTEAD);
        return join(adviseRebuild(both.newest()), List.of(revert, goBack));
    }

    private List<Cure> adviseChoice(WayOut.Rebuild first, WayOut.Rebuild second) {
        var newest = second.source().reach();
        if (newest.isPresent()) {
            var words = Survey.chooseRestore(seen()).orElseThrow().describeLoss()
                    + " Only if that loss was intended, restore the newest data instead, which lacks what was lost.";
            return join(
                    adviseRebuild(first),
                    List.of(new Cure.Command(words, commands().restore(newest.get()), Cure.Turn.INSTEAD)));
        }
        if (!mayAsk) {
            return adviseRebuild(first);
        }
        var kept = first.source().host().orElseThrow();
        var other = second.source().host().orElseThrow();
        var isAcrossLoss = first.source().history() == History.BEFORE_LOSS;
        var recovery = RebuildCommands.offer(
                "Then rebuild the cluster from " + other + ". It will lack "
                        + (isAcrossLoss ? "the data that was lost." : "the writes that only " + kept + " has."),
                commands().recover(other));
        return List.of(new Cure.Choice(
                (isAcrossLoss ? "" : "The members have different histories, and none has all writes of the others. ")
                        + "Do you want to keep the data of " + kept + "?",
                adviseRebuild(first),
                List.of(recovery)));
    }

    private List<Cure> askAboutBackup(Candidate backup, WayOut otherwise) {
        var aside = ((Location.Backup) backup.location()).aside();
        return List.of(ask(
                "Somebody has set the newest data aside, in " + aside.path() + " on " + aside.host()
                        + ". Is that copy intact, as far as you know?",
                adviseBackup(aside, backup.history()),
                new RebuildAdvice(survey, false).advise(otherwise)));
    }

    private List<Cure> adviseMovesAndAsk(List<Candidate> obstacles) {
        return join(adviseSalvage(), join(adviseMoves(obstacles), List.of(ASK_AGAIN)));
    }

    private List<Cure> adviseMoves(List<Candidate> obstacles) {
        return StopAdvice.stopsFirst(obstacles.stream().flatMap(one -> adviseMove(one).stream()))
                .toList();
    }

    private List<Cure> adviseMove(Candidate obstacle) {
        var label =
                obstacle.history() == History.SECOND_CLUSTER ? "second" : obstacle.isObstacle() ? "damaged" : "older";
        return DataMove.advise(describeObstacle(obstacle), obstacle.host().orElseThrow(), seen(), label);
    }

    /// Returns whole sentences with a space after each.
    private String describeDisplaced(List<Candidate> obstacles) {
        var unusable = obstacles.stream()
                .filter(Candidate::isObstacle)
                .map(one -> describeObstacle(one) + " ")
                .collect(Collectors.joining());
        return unusable.isEmpty() ? "" : unusable + "The recovery keeps that data as a backup. ";
    }

    private static String describeObstacle(Candidate obstacle) {
        var host = obstacle.host().orElseThrow();
        if (obstacle.history() == History.SECOND_CLUSTER) {
            return "etcd on " + host
                    + " started a new cluster from an empty data directory. Its revision is higher, but it lacks the"
                    + " original data.";
        }
        return obstacle.isObstacle()
                ? "The damaged data on " + host + " may be newer, but etcd cannot start from it."
                : "I can restore newer data than " + host + " has.";
    }

    private List<Cure> adviseBackup(AsideCopy aside, History history) {
        var host = aside.host();
        var why = aside.path() + " on " + host + " is a backup at revision " + aside.revision()
                + (history == History.BEFORE_LOSS
                        ? ", which has more of the lost data than any member or snapshot."
                        : ", which is newer than any member or snapshot.");
        var recovery = commands().recover(aside);
        var loss = " Writes that are not in it will be lost.";
        var joins = new RetiredHosts(seen()).isRetired(host) ? " " + host + " is no member now, and becomes one." : "";
        return List.of(RebuildCommands.offer(why + " Rebuild the cluster from it." + joins + loss, recovery));
    }

    private List<Cure> adviseSalvage() {
        var host = survey.findDatabaseToSalvage().orElse(null);
        if (host == null) {
            return List.of();
        }
        var path = seen().data(host).orElseThrow().path();
        var copy = List.of(HostShell.command("cp -n", path + "/member/snap/db", path + "/db.salvaged"));
        var inPod = new StopAdvice(host, seen()).inHelper(copy);
        return List.of(new Cure.ByHand(
                "The database on " + host + " can still be read, and is newer than any snapshot: it is at revision "
                        + seen().database(host).orElseThrow().revision()
                        + ". Copy it first. You can restore that copy with `etcdutl snapshot restore"
                        + " --skip-hash-check`.",
                inPod.orElse(copy),
                inPod.map(_ -> PodWork.LOOK.on(List.of()))));
    }

    /// Beside a cluster that serves, an approval may come too late, so the holds are first.
    private List<Cure> adviseUnread(Address pod) {
        var holds = survey.unreadVolumes().stream()
                .flatMap(host -> ObservedPod.at(host, seen()).flatMap(ObservedPod::holdAgainstLeader).stream());
        var words = isServing() && new EmptyPodHolds(seen()).advise().isEmpty()
                ? "I have not read the volume of " + pod + ", which may still have the lost writes."
                        + " A recovery reads it first, and stops the cluster only if it has them."
                : "Rebuild the cluster from " + pod + ", whose volume may still have the data. The recovery"
                        + " reads all volumes first, and halts if another has more.";
        return join(
                holds.toList(), List.of(RebuildCommands.offer(words, commands().recover(pod))));
    }

    private List<Cure> adviseStops(List<Address> hosts) {
        var stops = hosts.stream()
                .map(host -> new StopAdvice(host, seen())
                        .cure(
                                isServing()
                                        ? host
                                                + " runs with data from before the loss. Stop etcd there, so that I"
                                                + " can read it. The others keep their quorum."
                                        : "A snapshot or a backup may have newer data than " + host
                                                + ". I can compare them only while etcd on " + host + " is stopped."));
        return join(stops.toList(), List.of(ASK_AGAIN));
    }

    private List<Cure> adviseRestoreAgain(Optional<Snapshot> same, Optional<RestoreReach> own) {
        if (same.isPresent()) {
            return List.of(RebuildCommands.offer(
                    "Let me restore " + same.get().fileName() + " on all hosts. It has the same revision as the"
                            + " restored data. I keep the present files as a backup.",
                    commands().withLostHosts(BotCommand.restore(same.get()))));
        }
        var again = OwnBackup.adviseRestore(
                "Let me restore the same snapshot on all hosts. I keep their present files as a backup.", seen());
        var instead = own.<Cure>map(reach -> new Cure.Command(
                "Or restore the newest backup that I have, which goes up to " + reach.describe() + ".",
                commands().restore(reach),
                Cure.Turn.INSTEAD));
        return join(again, instead.stream().toList());
    }

    private List<Cure> adviseAccepting() {
        if (seen().lineage().continuity().openBreak().isEmpty()) {
            return List.of();
        }
        // People have been asked about the folders, and about the backups that they have made themselves.
        for (var one : survey.listDirectoriesWithLostData()) {
            if (one.location() instanceof Location.Backup(var aside) && one.condition() == Condition.UNREACHABLE) {
                return DataMove.adviseBackupByHand(aside, commands().recover(aside.host()), seen());
            }
        }
        var backup = new V2Backups(seen()).listOwn().stream().findFirst();
        if (!mayAsk) {
            return List.of(new Cure.Command(
                    backup.map(own -> "Unless you want to go back to " + own.words())
                                    .orElse("Unless you have a backup of your own")
                            + ", go on with the data that the cluster has now.",
                    BotCommand.ACCEPT_DATA_LOSS));
        }
        return List.of(new Cure.Choice(
                backup.isPresent()
                        ? "Do you want to go back to my last backup?"
                        : "Do you have a backup of your own with the missing data?",
                OwnBackup.adviseRestore(OwnBackup.warnOfV2Keys(seen()), seen()),
                List.of(new Cure.Command(
                        "Go on with the data that the cluster has now.", BotCommand.ACCEPT_DATA_LOSS))));
    }

    /// A loss that only the revisions show cannot be accepted, so the answer "no" may have no cure.
    static Cure ask(String question, List<Cure> yes, List<Cure> no) {
        return new Cure.Choice(
                question, yes, no.isEmpty() ? List.of(new Cure.ByHand("Delete nothing, and look for a backup.")) : no);
    }

    private static List<Cure> join(List<Cure> first, List<Cure> then) {
        return Stream.concat(first.stream(), then.stream()).toList();
    }

    private boolean isServing() {
        return ClusterHealth.of(seen()) instanceof ClusterHealth.Clear;
    }

    private RebuildCommands commands() {
        return new RebuildCommands(seen());
    }

    private ClusterState seen() {
        return survey.seen();
    }
}
