package dev.quorate.core.detect.loss;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.assessment.health.RetiredHosts;
import dev.quorate.core.assessment.health.SplitBrain;
import dev.quorate.core.assessment.members.Spares;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.DataTrail;
import dev.quorate.core.detect.data.DataMove;
import dev.quorate.core.detect.facts.ClientRestarts;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The cluster lacks data that it once had, however healthy its members are.
public final class DataLossDetector implements Detector {
    public static final Code DATA_AHEAD = new Code("data-ahead", Layer.CLUSTER, Severity.CRITICAL);
    public static final Code REVISION_WENT_BACK = new Code("revision-went-back", Layer.CLUSTER, Severity.CRITICAL);
    static final Code DATA_BEFORE_RESTORE = new Code("data-before-restore", Layer.DATA, Severity.WARNING);
    static final Code WRITES_SET_ASIDE = new Code("writes-set-aside", Layer.CLUSTER, Severity.NOTE);
    static final Code DATA_RETURNED = new Code("data-returned", Layer.CLUSTER, Severity.NOTE);

    private static final Duration RETURN_NOTE_TIME = Duration.ofDays(1);

    @Override
    public List<Finding> in(ClusterState seen) {
        var found = new ArrayList<Finding>();
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear) {
            var copies = new Copies(seen, clear);
            copies.unique().forEach(host -> found.add(hostAheadFinding(copies, host)));
            copies.lost().ifPresent(then -> found.add(new LostDataFinding(Survey.of(seen), copies, then).build()));
            describeReturn(copies)
                    .ifPresent(words -> found.add(DATA_RETURNED
                            .inCluster(words)
                            .meaning(new ClientRestarts(seen.lineage().clients()).explain())));
            if (copies.lost().isEmpty()) {
                ObservedPod.all(seen)
                        .filter(pod -> pod.isLeftOutOfLoss() && pod.mayHaveUnreadData())
                        .forEach(pod -> found.add(forgottenPodFinding(pod, seen)));
            }
            for (var view : seen.hosts()) {
                var host = view.address();
                if (new RestoredData(seen).holdsOutdatedLog(host)
                        && clear.members().stream().anyMatch(member -> member.isAt(host))) {
                    found.add(DATA_BEFORE_RESTORE
                            .on(host, host + " holds data from before a restore and cannot rejoin.")
                            .curedBy(new Cure.Command(
                                    "Replace the member, so that it gets the restored data. Its old data is kept as a"
                                            + " backup:",
                                    BotCommand.replace(host))));
                }
            }
        }
        new KeptCopies(seen)
                .stranded()
                .forEach(clause -> found.add(WRITES_SET_ASIDE.inCluster("Note that " + clause + ".")));
        return found;
    }

    private static Optional<String> describeReturn(Copies copies) {
        var trail = copies.seen().lineage().trail();
        Predicate<DataTrail.Gap> isRecent =
                gap -> gap.until().plus(RETURN_NOTE_TIME).isAfter(copies.seen().at());
        return trail.gap()
                .filter(isRecent)
                .map(gap -> "Earlier data came back at " + copies.time(gap.until())
                        + ". It lacks what clients wrote between " + copies.time(gap.from()) + " and then.")
                .or(() -> trail.newId()
                        .filter(isRecent)
                        .map(gap -> "The cluster has had a new id since " + copies.time(gap.until())
                                + ", as after a restore by hand. It has all that I had seen until "
                                + copies.time(gap.from())
                                + ", and I cannot check later writes."));
    }

    private static Finding forgottenPodFinding(ObservedPod pod, ClusterState seen) {
        var host = pod.host().address();
        return DATA_AHEAD
                .on(host, pod.name() + " may have data that the cluster lacks.")
                .shownBy(pod.host()
                        .evidence("The member list has it as never started, but its pod is older than every etcd"
                                + " that serves."))
                .meaning("The other pods may have started a new cluster on empty volumes. Do not replace or remove any"
                        + " member.")
                .curedBy(RebuildAdvice.adviseBesideQuorum(Survey.of(seen)));
    }

    private static Finding hostAheadFinding(Copies copies, Address host) {
        var finding = DATA_AHEAD
                .on(host, host + " has data that the cluster lacks.")
                .shownBy(Clue.read(copies.seen().at(), copies.words(host)));
        if (new RetiredHosts(copies.seen()).isRetiredByPlan(host)
                && copies.lost().isEmpty()) {
            return finding.meaning("A plan has taken " + host + " out of the cluster, which has gone on without these"
                            + " writes. Copy out the keys that you need. A recovery from there would lose the"
                            + " cluster's own writes.")
                    .curedBy(DataMove.advise("", host, copies.seen(), "removed"));
        }
        return copies.hasFoundedSecondCluster(host)
                ? finding.meaning(
                                "etcd started there with an empty data directory, formed a second cluster, and accepted"
                                        + " writes. The healthy members have the original data, which a recovery from "
                                        + host + " would lose.")
                        .curedBy(adviseSetAside(host, copies))
                : finding.meaning("Clients read old or empty data. Keep etcd stopped on " + host
                                + ", and do not replace or remove any member.")
                        .keepingStopped(List.of(host))
                        .curedBy(adviseRecovery(host, copies));
    }

    private static List<Cure> adviseRecovery(Address host, Copies copies) {
        var seen = copies.seen();
        if (seen.pod(host).isPresent() && SplitBrain.detect(seen).isPresent()) {
            // A second survivor may serve, and have more. The finding on the sides asks which one to keep.
            return List.of();
        }
        return RebuildAdvice.adviseBesideQuorum(Survey.of(seen));
    }

    private static List<Cure> adviseSetAside(Address host, Copies copies) {
        var seen = copies.seen();
        var isMember = copies.cluster().members().stream().anyMatch(member -> member.isAt(host));
        var rejoin = isMember ? BotCommand.replace(host) : Spares.commandToAdd(host, seen);
        var cures = new ArrayList<>(DataMove.advise("", host, seen, "second"));
        cures.add(new Cure.Command("Then let the host rejoin with the cluster's data.", rejoin));
        return cures;
    }
}
