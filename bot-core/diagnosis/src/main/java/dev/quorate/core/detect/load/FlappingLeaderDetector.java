package dev.quorate.core.detect.load;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import java.util.List;

/// The leader keeps changing. That is a symptom, so it is reported only where no cause is seen.
public final class FlappingLeaderDetector implements Detector {
    static final Code LEADER_FLAPPING = new Code("leader-flapping", Layer.LOAD, Severity.WARNING);

    private static final int MIN_ELECTIONS = 4;
    private static final int MIN_SAMPLED_ELECTIONS = 2;

    @Override
    public List<Finding> in(ClusterState seen) {
        var members = ObservedMember.all(seen);
        var electionHistory = new ElectionHistory(seen);
        var elections = electionHistory.countElections();
        var goesOn = electionHistory.countBetweenSamples() >= MIN_SAMPLED_ELECTIONS;
        if (elections < (goesOn ? MIN_SAMPLED_ELECTIONS : MIN_ELECTIONS)
                || members.stream().noneMatch(ObservedMember::isAnswering)
                // A member that has crashed explains past elections, and has a finding of its own.
                || (!goesOn && members.stream().anyMatch(member -> member.unit().isPresent() && !member.isRunning()))
                || members.stream()
                        .anyMatch(member ->
                                SlowDiskDetector.hasSlowDisk(member) || CpuStarvationDetector.isStarved(member))
                || new SlowNetworkDetector().in(seen).stream().anyMatch(Finding::matters)) {
            return List.of();
        }
        var last = electionHistory.lastElectionEvidence();
        var calm = electionHistory.isLeaderStable();
        var isMeasured =
                members.stream().anyMatch(member -> member.vitals().gained().isPresent());
        return List.of(LEADER_FLAPPING
                .inCluster((calm ? "The leader has changed often." : "The leader keeps changing.")
                        + electionHistory.describeElections())
                .as(calm ? Severity.NOTE : Severity.WARNING)
                .shownBy(last)
                .meaning("Requests fail during each election."
                        + (isMeasured ? " I see no slow disk, CPU or network right now." : ""))
                .curedBy(new Cure.ByHand(
                        "Read the old leader's log just before an election. \"slow fdatasync\" means the disk. A late"
                                + " heartbeat without that means the CPU. \"lost TCP streaming connection\" means the"
                                + " network or a restart."))
                .curedBy(new Cure.ByHand("To make elections rarer, raise "
                        + members.getFirst()
                                .settings()
                                .locate("election-timeout")
                                .withoutLines()
                                .describe() + " on every member."
                        + advisePreVote(members))));
    }

    /// etcd 3.4 is the only release that has it and leaves it off.
    private static String advisePreVote(List<ObservedMember> members) {
        return members.stream()
                .map(ObservedMember::settings)
                .filter(settings -> settings.release().stream().anyMatch(new Version(3, 4, 0)::sameMinor))
                .findFirst()
                .map(settings -> " With pre-vote, a member that was cut off cannot force an election when it returns."
                        + " To turn it on, "
                        + settings.setEverywhere(AdvisedSetting.PRE_VOTE, true).toClause() + ".")
                .orElse("");
    }
}
