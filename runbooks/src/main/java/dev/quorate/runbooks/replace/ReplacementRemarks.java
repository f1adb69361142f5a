package dev.quorate.runbooks.replace;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.runbooks.guards.DataLossGuards;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PlanContext;
import java.util.Optional;

/// What the approver must know and the steps do not say.
final class ReplacementRemarks {
    private ReplacementRemarks() {}

    static Remarks of(PlanContext now, Member failed, Launcher place) {
        var remarks = new Remarks.Builder();
        if (ReplacementGuards.hasDivergentData(now, failed)) {
            remarks.addAll(describeDivergentData(now, failed));
        }
        if (!now.health().healthy(failed)) {
            remarks.add(Remark.aboutHost(
                    failed.where(), Remark.Kind.MEMBER_DOWN, describeCause(now.health(), failed, place)));
        }
        if (!ReplacementGuards.hasDivergentData(now, failed)) {
            EtcdHost.of(place.host())
                    .flatMap(host -> host.dataFacts()
                            .flatMap(data -> adviseOnManualStart(new Copies(now.seen(), now.health()), host, data)))
                    .ifPresent(remarks::add);
            DataLossGuards.warnOfUnconfirmedWrites(
                            now, failed, "This plan moves the old data aside, and does not delete it.")
                    .ifPresent(remarks::add);
        }
        if (failed.peerUrls().size() > 1) {
            remarks.add("The old member has several peer URLs. The new one gets only "
                    + failed.peerUrls().getFirst() + ".");
        }
        if (place.host().data().isEmpty()
                && !place.abandonsData()
                && !now.health().healthy(failed)) {
            remarks.add("I read its data only after your approval, and remove the member only if the cluster has all of"
                    + " that data. The old data is moved aside, and not deleted.");
        }
        remarks.addAll(place.remarks());
        remarks.addAll(HostWarnings.of(now.seen()));
        return remarks.build();
    }

    private static Remarks describeDivergentData(PlanContext now, Member divergent) {
        var remarks = new Remarks.Builder();
        if (DataComparison.of(now.seen(), now.health()) instanceof DataComparison.Different different) {
            remarks.add("The members hold different data: " + different.describeDetails() + ".");
        }
        remarks.add("This plan moves the data on " + divergent.where() + " aside, and does not delete it.");
        return remarks.build();
    }

    /// Says whether a manual start would be enough. An old copy of the data that was put back lacks entries that the
    /// member acknowledged. etcd relies on those, so it exits or loses writes.
    private static Optional<Remark> adviseOnManualStart(Copies copies, EtcdHost place, HostView.DataDirectory data) {
        if (new RestoredData(copies.seen()).holdsOutdatedLog(place.address())) {
            return Optional.of(Remark.note("The data on " + place.address()
                    + data.database()
                            .map(stored -> " (revision " + stored.revision() + ")")
                            .orElse("")
                    + " is from before a restore of the cluster, so etcd cannot rejoin with that data."
                    + " This plan moves that data aside, and does not delete it."));
        }
        var log = data.end().filter(_ -> copies.standing(place.address()) instanceof Copies.Covered);

        if (place.unit().crashLoops()) {
            return log.map(_ -> Remark.note(
                    "etcd on " + place.address() + " is in a crash loop. If somebody restored an old copy of its"
                            + " data directory, do not start etcd from that copy by hand, because that can lose"
                            + " acknowledged writes. This plan does not use the old data."));
        }
        var isConfirmed = new DataCheck.Covered(place.address()).on(copies.seen()) instanceof Verdict.Holds;
        var words = DataLossGuards.isOlderCopy(data)
                ? "The data on " + place.address() + " is a copy that somebody put there, and may lack writes."
                        + " Do not start etcd from that copy by hand, because that can lose acknowledged writes."
                : "The write-ahead log on " + place.address() + " is intact"
                        + (isConfirmed
                                ? ", and the cluster has all of its writes"
                                : ", but I could not compare its writes with the cluster")
                        + ". If etcd was only stopped, " + BotCommand.restart(place.address()) + " may be enough"
                        + (isConfirmed ? ", and loses no data." : ".");
        // A milder cure for this host has named the start already. Only a doubt adds to it.
        return log.map(_ -> isConfirmed && !DataLossGuards.isOlderCopy(data)
                ? Remark.aboutHost(place.address().value(), Remark.Kind.MEMBER_DOWN, words)
                : Remark.note(words));
    }

    private static String describeCause(ClusterHealth.Clear health, Member failed, Launcher place) {
        var why = health.health().get(failed.id()) instanceof ClusterHealth.Down(var reason) ? reason : "unknown";
        return failed.peerUrls().getFirst().host() + " is down: " + why + ". " + place.describeFailure();
    }
}
