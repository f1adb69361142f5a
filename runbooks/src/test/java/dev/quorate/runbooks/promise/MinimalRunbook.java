package dev.quorate.runbooks.promise;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.List;
import java.util.TreeMap;

/// The shortest plan there can be: a snapshot, which changes nothing, and one change. A hundred thousand histories
/// need no more.
final class MinimalRunbook implements Runbook {
    private static final String UNIT = "etcd2.service";
    private static final String DROP_IN = "/run/mended.conf";

    @Override
    public String name() {
        return "mend";
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("mend it");
    }

    @Override
    public String summary() {
        return "changes one thing";
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        var health = (ClusterHealth.Clear) ClusterHealth.of(seen);
        var endpoint = seen.endpoints().getFirst().endpoint();
        var host = endpoint.address();
        var save = new Step(
                "Save a snapshot",
                Risk.READ_ONLY,
                host.toString(),
                new Check.Anything(),
                new Action.SaveSnapshot(endpoint, "mended.db"),
                new ClusterCheck.SnapshotSince(seen.at()),
                new Undo.NotNeeded(),
                30);
        var change = new Step(
                "Write a drop-in",
                Risk.CHANGING,
                host.toString(),
                new Check.Anything(),
                new Action.WriteDropIn(host, UNIT, DROP_IN, "[Service]\n"),
                new HostCheck.Computed(
                        host, UNIT, new TreeMap<>(), List.of("/usr/bin/etcd2"), List.of(DROP_IN), new TreeMap<>()),
                new Undo.NotNeeded(),
                30);
        return new Plan(
                "mend it",
                ask,
                health.id(),
                "3.4.23",
                seen.at(),
                Fingerprint.of(seen),
                Arithmetic.of(health),
                List.of(new HostFocus(host, UNIT, "/var/lib/etcd2", "")),
                Remarks.NONE,
                List.of(save, change));
    }
}
