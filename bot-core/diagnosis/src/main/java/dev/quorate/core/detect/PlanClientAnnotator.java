package dev.quorate.core.detect;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.ClientImpact.Interruption;
import dev.quorate.core.detect.ClientImpact.Rollback;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.stream.Stream;

/// Adds what Patroni and Kubernetes will notice of a plan. That follows from its steps, so no runbook can leave it out.
/// A runbook that knows more writes the remark itself.
public record PlanClientAnnotator(Plan plan, ClusterState seen) {

    public Plan annotate() {
        var clients = seen.lineage().clients();
        if (clients.isUnknown() || leavesMembersAlone()) {
            return plan;
        }
        var impact = new ClientImpact(clients, findInterruption(), findRollback());
        return plan.withMoreRemarks(impact.remarks().stream()
                .filter(remark -> !plan.remarks().has(remark.kind()))
                .map(remark -> remark.kind() == Remark.Kind.PATRONI ? warnOfBoundUnits(remark, impact) : remark)
                .toList());
    }

    /// For somebody who asks, also about a plan that has no card yet, or whose clients are not known.
    public List<String> describe(boolean namesClients) {
        var remarks = annotate().remarks();
        var rows = Stream.of(Remark.Kind.PATRONI, Remark.Kind.KUBERNETES)
                .flatMap(remarks::ofKind)
                .map(Remark::text)
                .toList();
        var guess = new ClientImpact(Clients.UNKNOWN, findInterruption(), findRollback());
        return rows.isEmpty() && !leavesMembersAlone() && (namesClients || !guess.isMoot())
                ? List.of(guess.describe())
                : rows;
    }

    private boolean leavesMembersAlone() {
        return plan.risk() == Risk.READ_ONLY
                || plan.restoresKeys()
                || plan.acceptedLoss().isPresent();
    }

    private Rollback findRollback() {
        if (plan.survivor().isPresent()) {
            return Rollback.LAST_WRITES;
        }
        return plan.makesItAnew() ? Rollback.TO_BACKUP : Rollback.NONE;
    }

    private Interruption findInterruption() {
        var now = Interruption.of(seen, Findings.detect(seen));
        if (stopsService()) {
            return now.allowsWrites() ? Interruption.PLANNED_OUTAGE : Interruption.OUTAGE;
        }
        return now == Interruption.NONE ? Interruption.SOME_MEMBERS : now;
    }

    private boolean stopsService() {
        var blocksQuorum = plan.start().quorum().failureTolerance() == 0
                && plan.actions(Action.Defragment.class).findAny().isPresent();
        return blocksQuorum
                || findRollback() != Rollback.NONE
                || plan.forecast().rows().stream()
                        .anyMatch(row -> row.before().holds() && !row.during().holds());
    }

    /// No setting of Patroni helps if systemd stops it together with etcd.
    private Remark warnOfBoundUnits(Remark usual, ClientImpact impact) {
        var hosts = plan.steps().stream()
                .map(Step::effects)
                .filter(Effects::stops)
                .flatMap(effects -> effects.host().stream())
                .filter(this::hasBoundPatroni)
                .distinct()
                .toList();
        if (hosts.isEmpty()) {
            return usual;
        }
        var warning = "Patroni stops with etcd on " + Amounts.list(hosts) + ". If the primary is there, expect ";
        return Remark.of(
                Remark.Kind.PATRONI,
                warning
                        + (impact.interruption().allowsWrites()
                                ? "a failover."
                                : "an outage of PostgreSQL. Otherwise: " + usual.words()));
    }

    private boolean hasBoundPatroni(Address host) {
        return seen.dependentUnits(host).units().stream()
                .anyMatch(unit -> unit.bound() && unit.isUp() && unit.name().contains("patroni"));
    }
}
