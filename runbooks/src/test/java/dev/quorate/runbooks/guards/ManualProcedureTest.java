package dev.quorate.runbooks.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Provenance;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.plan.Runbook;
import dev.quorate.runbooks.recover.RecoverCluster;
import dev.quorate.runbooks.recover.RestoreCluster;
import dev.quorate.runbooks.replace.ReplaceMember;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.RunbookCall;
import org.junit.jupiter.api.Test;

/// `ByHandLabTest` types these commands on real hosts.
final class ManualProcedureTest {
    private static final Snapshot SAVED = new Snapshot(Scene.AT, "/var/lib/quorate/a.db", 20_480, "0a".repeat(32), 30);

    @Test
    void the_commands_have_the_values_of_the_cluster_and_leave_a_spare_host_out() {
        var lost = Scene.of(3).silent(1).silent(2).silent(3).snapshot(SAVED);
        var text = String.join(
                "\n\n",
                said(
                        new ReplaceMember(),
                        "replace member 10.0.1.2",
                        Scene.of(3).secure().silent(2)),
                said(new RecoverCluster(), "recover cluster from 10.0.1.1", lost),
                said(new RestoreCluster(), "restore cluster from latest", lost));
        assertThat(text).doesNotContain("10.0.1.4");
        Golden.matches("by-hand", text);
    }

    @Test
    void the_commands_for_a_restore_come_after_the_warnings_that_a_card_would_have() {
        var emptied = SAVED.with(Provenance.by(Provenance.Maker.OTHER_TOOL));
        var held = new Snapshot(Scene.AT.minusSeconds(600), "/var/lib/quorate/held.db", 20_480, "0b".repeat(32), 20)
                .with(Provenance.OF_A_PLAN.heldBecause("the number of keys fell from 5000 to 0"));
        var further = new Snapshot(Scene.AT.minusSeconds(900), "/var/lib/quorate/further.db", 20_480, "00", 9000);
        var lost = Scene.of(3).silent(1).silent(2).silent(3).snapshot(emptied, held, further);

        assertThat(said(new RestoreCluster(), "restore cluster from a.db", lost))
                .containsSubsequence(
                        "Another tool made this snapshot",
                        "may lack data that is in the older snapshot `held.db`",
                        "`restore cluster from further.db` may lose fewer writes",
                        "You can do it by hand");
    }

    @Test
    void no_recovery_starts_from_a_host_that_is_no_member() {
        assertThat(said(new RecoverCluster(), "recover cluster from 10.0.1.4", withoutQuorum()))
                .endsWith("Name one of 10.0.1.1, 10.0.1.2, 10.0.1.3.");
    }

    @Test
    void no_recovery_starts_from_a_member_that_is_seen_to_be_behind() {
        assertThat(said(
                        new RecoverCluster(),
                        "recover cluster from 10.0.1.1",
                        withoutQuorum().at(2, 50)))
                .endsWith("Ask `recover cluster from 10.0.1.2`.");
    }

    @Test
    void an_etcd_without_learners_gets_no_commands_that_it_does_not_know() {
        var old = Scene.of(3).silent(2).version(1, "3.3.27").version(3, "3.3.27");
        assertThat(said(new ReplaceMember(), "replace member 10.0.1.2", old)).endsWith("for etcd 3.4 or newer.");
    }

    private static Scene withoutQuorum() {
        var alone = new EndpointView.NotCurrent("no leader");
        return Scene.of(3).silent(3).reading(1, alone).reading(2, alone);
    }

    private static String said(Runbook runbook, String line, Scene scene) {
        for (var number = 1; number <= 4; number++) {
            scene.host(number, host -> host.isUnreached(HostView.Obstacle.NOT_CONFIGURED, "no ssh", "Add it."));
        }
        return new RunbookCall(runbook, line, scene).refusal().text();
    }
}
