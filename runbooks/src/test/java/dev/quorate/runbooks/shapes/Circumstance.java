package dev.quorate.runbooks.shapes;

import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.rehearsal.ClusterShape.Runner;
import dev.quorate.core.rehearsal.SimulatedUnits;

/// What a planner may find besides the reason for the request, and answers with further steps.
enum Circumstance {
    NOTHING_ELSE,
    TARGET_LEADS,
    SECOND_MANIFEST,
    DEPENDENT_UNIT,
    START_LOCK,
    DISABLED_UNIT,
    UPGRADE,
    LEFTOVER,
    ALARM;

    boolean occursWith(Runner runner) {
        return switch (this) {
            case NOTHING_ELSE, TARGET_LEADS, ALARM -> true;
            case SECOND_MANIFEST -> runner == Runner.STATIC_POD;
            case DEPENDENT_UNIT, DISABLED_UNIT -> runner == Runner.UNIT || runner == Runner.CONTAINER;
            case START_LOCK, UPGRADE, LEFTOVER -> runner != Runner.STATEFUL_SET;
        };
    }

    void arrangeBeforeFault(Site site) {
        switch (this) {
            case TARGET_LEADS -> site.machines.giveLead(site.target);
            case SECOND_MANIFEST -> site.machines.copyManifests();
            case DEPENDENT_UNIT -> {
                var _ = new SimulatedUnits(site.cluster, "patroni.service", true);
            }
            case DISABLED_UNIT -> site.machines.disableUnits();
            case UPGRADE -> site.machines.installNextMinorVersion();
            case LEFTOVER -> site.machines.leaveDropIn(site.target);
            case ALARM -> site.cluster.raise(new Alarm(site.cluster.memberOn(1), Alarm.Kind.NOSPACE));
            case NOTHING_ELSE, START_LOCK -> {}
        }
    }

    void arrangeAfterFault(Site site) {
        if (this == START_LOCK) {
            site.machines.lockStoppedHosts();
        }
    }
}
