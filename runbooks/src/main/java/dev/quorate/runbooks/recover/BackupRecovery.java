package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.data.DataMove;
import dev.quorate.core.detect.survey.Candidate;
import dev.quorate.core.detect.survey.Location;
import dev.quorate.core.detect.survey.RebuildCommands;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A recovery whose source is a `member` directory that lies beside the data of its host. The plan moves it into place
/// once all members are stopped, and then goes on as from any survivor.
///
/// If its log is damaged, or has other ids than a member on this host would have, only its database is restored.
record BackupRecovery(Ask ask, ClusterWithoutQuorum cluster, RefusalFactory refusals, Launcher place) {
    private static final String SLOT = "DIR";

    static boolean isAskedFor(Ask ask) {
        return ask.slots().containsKey(SLOT);
    }

    Planned plan() {
        var onHost = cluster.survey().all().stream()
                .filter(one ->
                        one.location() instanceof Location.Backup && one.host().equals(Optional.of(place.address())))
                .toList();
        var found = onHost.stream()
                .filter(one -> asideOf(one).word().equalsIgnoreCase(ask.word(SLOT)))
                .findFirst()
                .orElse(null);
        if (found == null) {
            var names = onHost.stream().map(one -> asideOf(one).word()).toList();
            return refusals.refuse(
                    RefusalCode.DATA_UNUSABLE,
                    "I could read no backup `" + ask.word(SLOT) + "` on " + place.address() + "."
                            + (names.isEmpty() ? "" : " I found " + Amounts.list(names) + " there."),
                    Remedy.diagnose());
        }
        var backup = asideOf(found);
        var newer = cluster.survey().findMemberInTheWayOf(found);
        if (newer.isPresent()) {
            return refusals.refuse(
                    RefusalCode.DATA_AT_RISK,
                    newer.get() + " has newer data than " + backup.path() + ", which ends at revision "
                            + backup.revision() + ".",
                    Remedy.diagnose());
        }
        var log = findLog(backup, found.copy().orElseThrow());
        if (log.isEmpty() || found.condition() == Candidate.Condition.UNREACHABLE) {
            return refusals.refuse(
                    RefusalCode.DATA_UNUSABLE,
                    "I cannot tell to which member and cluster " + backup.path() + " belongs.",
                    Remedy.of(DataMove.adviseBackupByHand(
                            backup, new RebuildCommands(seen()).recover(backup.host()), seen())));
        }
        return new ForceNewClusterPlanner(
                        ask,
                        cluster,
                        refusals,
                        new SurvivingMember(place, log.get(), found.copy(), Optional.of(backup)))
                .plan();
    }

    private Optional<WalIdentity> findLog(AsideCopy backup, Copy copy) {
        var id = copy.cluster().orElseGet(cluster::expectedClusterId);
        var url = new PeerUrlFinder(place.address(), seen()).find();
        return backup.database().stream()
                .flatMap(stored -> stored.members().stream())
                .filter(member -> Url.parse(member.peerUrl())
                        .filter(own -> own.address().equals(place.address()) || url.equals(Optional.of(own)))
                        .isPresent())
                .filter(_ -> !id.equals(new ClusterId(0)))
                .map(member -> new WalIdentity(member.id(), id))
                .findFirst();
    }

    /// Exchanges the data of a stopped host for its backup.
    static List<Step> moveIntoPlace(SurvivingMember chosen, String suffix) {
        var backup = chosen.backup().orElseThrow();
        var at = chosen.address();
        var data = chosen.place().dataDirectory();
        var noData = new HostCheck.NoData(at, data);
        var undo = new Undo.By(
                "move the backup on " + at + " aside again",
                List.of(new Action.SetAside(at, data, backup.suffix())),
                noData);
        var move = new Step(
                "Move " + backup.name() + " into place on " + at,
                Risk.DISASTER,
                at.value(),
                noData,
                new Action.PutBack(at, data, backup.suffix()),
                new HostCheck.HoldsLog(at, data, chosen.log()),
                undo,
                30);
        var steps = new ArrayList<>(List.of(HostSteps.moveDataAside(chosen.place(), suffix, Risk.DISASTER), move));
        // Somebody may have copied it as root.
        chosen.place()
                .asHost()
                .filter(host -> !DataMove.isOwnLabel(backup.suffix()))
                .ifPresent(host -> steps.addAll(HostSteps.changeOwner(host, Risk.DISASTER)));
        return steps;
    }

    static Remark describe(SurvivingMember chosen, ClusterState seen) {
        var backup = chosen.backup().orElseThrow();
        var serving = ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                ? " I stop the running cluster. What clients have written to it will not be in the recovered cluster."
                : "";
        return Remark.aboutHost(
                backup.host().value(),
                Remark.Kind.DATA_RISK,
                "The cluster goes on from the backup " + backup.path() + " on " + backup.host() + ", at revision "
                        + backup.revision() + ". Writes that are not in it will be lost." + serving
                        + " The present data is moved aside, not deleted.");
    }

    private static AsideCopy asideOf(Candidate backup) {
        return ((Location.Backup) backup.location()).aside();
    }

    private ClusterState seen() {
        return cluster.seen();
    }
}
