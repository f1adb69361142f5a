package dev.quorate.runbooks.recover;

import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.steps.Launcher;
import java.util.List;

/// The alarms in the databases of the members that go on. etcd raises them again at every start, even if they name a
/// member that is gone, and refuses writes until they are cleared.
record StoredAlarms(Ask ask, List<SurvivingMember> goingOn) {

    boolean isEmpty() {
        return alarms().isEmpty();
    }

    Step disarmStep() {
        return disarmStep(ask, smallestQuota());
    }

    static Step disarmStep(Ask ask, long quota) {
        return new Step(
                "Disarm old alarms",
                Risk.CHANGING,
                ask.cluster().value(),
                new Check.Anything(),
                new Action.DisarmAlarms(),
                new RecoveryCheck.NoOldAlarm(quota),
                new Undo.NotNeeded(),
                120);
    }

    Remarks remarks() {
        var remarks = new Remarks.Builder();
        if (hasAlarm(Alarm.Kind.NOSPACE)) {
            remarks.add("The data has a NOSPACE alarm, which I disarm. If the database is still at its quota of "
                    + Amounts.bytes(smallestQuota())
                    + ", the alarm stays. Then all members come back, but etcd refuses writes until you"
                    + " free space; `health` says how.");
        }
        if (hasAlarm(Alarm.Kind.CORRUPT)) {
            remarks.add(
                    goingOn.size() == 1 && mayBeCorrupt(goingOn.getFirst())
                            ? Remark.of(
                                    Remark.Kind.DATA_RISK,
                                    "The data has a CORRUPT alarm, and "
                                            + goingOn.getFirst().address()
                                            + " itself may be the corrupt member. I disarm the alarm, and all"
                                            + " members get this data. If you trust a snapshot more, ask `restore"
                                            + " cluster from SNAPSHOT`.")
                            : Remark.note("The data has a CORRUPT alarm. I disarm it once no member with"
                                    + " different data is left."));
        }
        return remarks.build();
    }

    private boolean mayBeCorrupt(SurvivingMember one) {
        return alarms().stream()
                .filter(alarm -> alarm.kind() == Alarm.Kind.CORRUPT)
                .anyMatch(alarm -> alarm.member().isNobody()
                        || alarm.member().equals(one.log().member()));
    }

    private boolean hasAlarm(Alarm.Kind kind) {
        return alarms().stream().anyMatch(alarm -> alarm.kind() == kind);
    }

    private List<Alarm> alarms() {
        return goingOn.stream()
                .flatMap(one -> one.database().stream())
                .flatMap(stored -> stored.alarms().stream())
                .toList();
    }

    private long smallestQuota() {
        return smallestQuota(goingOn.stream().map(SurvivingMember::place).toList());
    }

    static long smallestQuota(List<Launcher> places) {
        return places.stream().mapToLong(Launcher::quota).min().orElse(UnitFacts.DEFAULT_QUOTA);
    }
}
