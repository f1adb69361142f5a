package dev.quorate.runbooks.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Launch;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Runbook;
import dev.quorate.runbooks.care.RestartMember;
import dev.quorate.runbooks.care.RestartMembers;
import dev.quorate.runbooks.care.StopMember;
import dev.quorate.runbooks.cure.FixOwner;
import dev.quorate.runbooks.cure.StartMember;
import dev.quorate.runbooks.grow.AddMember;
import dev.quorate.runbooks.move.MoveMember;
import dev.quorate.runbooks.recover.RecoverCluster;
import dev.quorate.runbooks.recover.RestoreCluster;
import dev.quorate.runbooks.replace.ReplaceMember;
import dev.quorate.runbooks.replace.ReplaceMembers;
import dev.quorate.runbooks.shrink.RemoveMember;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.RunbookCall;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a person gets if the bot cannot work on the hosts. `BlankScriptTest` runs these scripts on folders, and
/// `ByHandLabTest` on real hosts.
final class ManualRepairTest {
    static final String REPLACE = "replace member 10.0.1.2";
    static final String RECOVER = "recover cluster from 10.0.1.1";

    private static final Snapshot SAVED = Snapshot.of(Scene.AT, "/var/lib/quorate/a.db", 20_480, "0a".repeat(32), 30);
    private static final String SCRIPT = "END_OF_PLAN";

    @Test
    void each_repair_has_the_steps_of_its_runbook() {
        var all = Stream.of(
                said(
                        new ReplaceMember(),
                        REPLACE,
                        Scene.of(3).secure().silent(2).launched(Launch.Kind.KUBEADM)),
                said(new RecoverCluster(), RECOVER, loneSurvivor()),
                said(
                        new RestoreCluster(),
                        "restore cluster from latest",
                        allSilent().snapshot(SAVED)),
                said(new RemoveMember(), "remove member 10.0.1.3", Scene.of(3)));

        Golden.matches(
                "by-hand",
                all.map(text -> text.replaceFirst("(?s)  set -euo pipefail\n.*?\n  begin\n", "  ...\n"))
                        .collect(Collectors.joining("\n\n")));
    }

    @Test
    void the_other_changes_of_members_get_a_script_too() {
        assertThat(said(new AddMember(), "add member n9 at 10.0.1.9", Scene.of(3)))
                .containsSubsequence("10.0.1.9 host_is_new", "name=n9", "promote http://10.0.1.9:2380");
        assertThat(said(new MoveMember(), "move member 10.0.1.3 to 10.0.1.4", Scene.of(3)))
                .containsSubsequence("promote http://10.0.1.4:2380", "member remove", "change 10.0.1.3 lock");
        assertThat(said(new RestartMembers(), "restart members", Scene.of(3)))
                .containsSubsequence("change 10.0.1.2 stop", "change 10.0.1.2 start", "change 10.0.1.3 stop");
    }

    @Test
    void a_host_that_is_lost_or_replaced_is_not_needed() {
        assertThat(said(
                        new ReplaceMembers(),
                        "replace members 10.0.1.3 with 10.0.1.4",
                        Scene.of(3).silent(3)))
                .contains("change 10.0.1.4 start")
                .doesNotContain("on 10.0.1.3 host_");
        assertThat(said(new RecoverCluster(), RECOVER + " lost 10.0.1.3", loneSurvivor()))
                .contains("You declared 10.0.1.3 lost", "change 10.0.1.2 start")
                .doesNotContain("on 10.0.1.3 host_");
    }

    @Test
    void a_member_that_does_not_answer_starts_only_after_its_data_is_compared() {
        var compared = "compare 10.0.1.3 'on 10.0.1.3 host_revision' 'the running cluster' 'live_revision";

        assertThat(Stream.of(
                        said(
                                new StartMember(),
                                "start member 10.0.1.3",
                                Scene.of(3).silent(3)),
                        said(
                                new RestartMember(),
                                "restart member 10.0.1.3",
                                Scene.of(3).silent(3))))
                .allSatisfy(text -> assertThat(text)
                        .containsSubsequence("10.0.1.3 host_has_log", compared, "change 10.0.1.3 start"));
    }

    @Test
    void a_survivor_that_does_not_answer_is_compared_with_all_that_is_known() {
        assertThat(said(new RecoverCluster(), RECOVER, allSilent().snapshot(SAVED)))
                .containsSubsequence(
                        "compare 'the last known state' 'echo 30' 10.0.1.1",
                        "compare 10.0.1.2",
                        "compare 10.0.1.3",
                        "force-new-cluster=true")
                .contains("--peer-urls=\"$PEER_SCHEME://10.0.1.2:$PEER_PORT\"", "may be lost too")
                .doesNotContain("member update", ":2380", "10.0.1.4");
    }

    @Test
    void a_container_that_docker_restarts_gets_its_kind_and_folder_filled_in() {
        var scene = Scene.of(3).silent(2);
        for (var number = 1; number <= 4; number++) {
            scene.host(
                    number, host -> host.owner = Optional.of(new HostView.Foreign("docker", Optional.of("/opt/db"))));
        }
        // A container in a crash loop has not opened its database yet.
        scene.host(2, host -> host.owner = Optional.of(new HostView.Foreign("docker", Optional.of(""))));
        var refusal = new RunbookCall(new ReplaceMember(), REPLACE, scene).refusalWithScript();

        assertThat(refusal.code()).isEqualTo(RefusalCode.UNSUPPORTED_INSTALLATION);
        assertThat(print(refusal)).contains("is run by docker", "RUNS_AS=docker\n", "DATA=/opt/db\n", SCRIPT);
    }

    @Test
    void a_container_whose_data_is_in_no_folder_of_the_host_gets_no_script_that_stops_it() {
        var scene = Scene.of(3)
                .silent(2)
                .host(1, host -> host.owner = Optional.of(new HostView.Foreign("docker", Optional.of(""))))
                .host(2, host -> host.owner = Optional.of(new HostView.Foreign("docker", Optional.of("/opt/db"))));

        assertThat(print(new RunbookCall(new ReplaceMember(), REPLACE, scene).refusalWithScript()))
                .doesNotContain(SCRIPT);
    }

    @Test
    void no_answer_tells_what_was_only_supposed() {
        assertThat(said(new FixOwner(), "fix owner on 10.0.1.2", Scene.of(3).silent(2)))
                .endsWith("no ssh. Nothing was changed.\nAdd it.");
    }

    @Test
    void a_member_that_answers_without_serving_is_compared_before_its_removal() {
        assertThat(said(new ReplaceMember(), REPLACE, Scene.of(3).ignoresLeader(2, 30, 90)))
                .containsSubsequence("run compare 10.0.1.2", "member remove");
    }

    @Test
    void a_member_that_answers_is_not_taken_for_lost() {
        assertThat(said(new RecoverCluster(), "recover cluster from 10.0.1.2 lost 10.0.1.1", loneSurvivor()))
                .contains("etcd still runs there")
                .doesNotContain("over SSH", SCRIPT);
    }

    @Test
    void a_split_is_ended_without_asking_one_side_for_the_health_of_the_other() {
        var own = Scene.of(3).clear().members().subList(0, 1);
        var split = Scene.of(3)
                .leads(2)
                .status(1, was -> was.withLeader(Scene.id(1)).withRevision(60))
                .reading(1, new EndpointView.Current(60, own, List.of()));
        var text = said(new RecoverCluster(), "recover cluster from 10.0.1.2", split);

        assertThat(text.substring(text.indexOf("\n  begin\n"), text.indexOf("force-new-cluster=true")))
                .doesNotContain("endpoint health");
    }

    @ParameterizedTest
    @CsvSource({"3.4.23, host_defragment", "3.5.21, bootstrap-defrag-threshold", "3.6.5, bootstrap-defrag-threshold"})
    void a_member_that_may_replay_the_whole_log_joins_without_a_quota_and_is_defragmented(String version, String how) {
        var scene = Scene.of(3).silent(2).revision(5000);
        for (var number : List.of(1, 3)) {
            scene.version(number, version).status(number, was -> was.withAppliedIndex(5000));
        }
        var text = said(new ReplaceMember(), REPLACE, scene);
        assertThat(text.substring(text.indexOf("member add")))
                .contains("quota-backend-bytes=-1")
                .containsSubsequence(how, "change 10.0.1.2 restore", "run promote");
    }

    @Test
    void no_script_changes_a_cluster_whose_id_is_not_accepted() {
        var scene = Scene.of(3).silent(2).lineage(Lineage.of(new ClusterId(77)));

        assertThat(said(new ReplaceMember(), REPLACE, scene))
                .contains("Its endpoints belong to")
                .doesNotContain(SCRIPT);
    }

    @Test
    void a_stop_that_ends_the_quorum_says_so_first() {
        assertThat(said(new StopMember(), "stop member 10.0.1.2", Scene.of(2)))
                .containsSubsequence("The cluster loses its quorum", SCRIPT);
    }

    @Test
    void no_stop_is_printed_for_a_member_that_may_vote_unseen() {
        var blind = Scene.of(3);
        for (var number = 1; number <= 3; number++) {
            blind.silent(number, EndpointView.Silence.DENIED, "no permission");
        }
        assertThat(said(new StopMember(), "stop member 10.0.1.2", blind)).doesNotContain(SCRIPT);
    }

    @Test
    void the_commands_for_a_restore_come_after_the_warnings_that_a_card_would_have() {
        var emptied = SAVED.withProvenance(Provenance.by(Provenance.Maker.OTHER_TOOL));
        var held = Snapshot.of(Scene.AT.minusSeconds(600), "/var/lib/quorate/held.db", 20_480, "0b".repeat(32), 20)
                .withProvenance(Provenance.OF_A_PLAN.heldBecause("the number of keys fell from 5000 to 0"));
        var further = Snapshot.of(Scene.AT.minusSeconds(900), "/var/lib/quorate/further.db", 20_480, "00", 9000);

        assertThat(said(
                        new RestoreCluster(),
                        "restore cluster from a.db",
                        allSilent().snapshot(emptied, held, further)))
                .containsSubsequence(
                        "Another tool made this snapshot",
                        "may lack data that is in the older snapshot `held.db`",
                        "`restore cluster from further.db` may lose fewer writes",
                        SCRIPT);
    }

    @Test
    void no_recovery_starts_from_a_host_that_is_no_member() {
        assertThat(said(new RecoverCluster(), "recover cluster from 10.0.1.4", loneSurvivor()))
                .contains("The hosts are 10.0.1.1, 10.0.1.2, 10.0.1.3.")
                .doesNotContain(SCRIPT);
    }

    @Test
    void no_recovery_starts_from_a_member_that_is_seen_to_be_behind() {
        var alone = EndpointView.NotCurrent.of("no leader");
        var scene = Scene.of(4).silent(3).silent(4).reading(1, alone).reading(2, alone);

        assertThat(said(new RecoverCluster(), RECOVER, scene.at(2, 50)))
                .contains("Ask `recover cluster from 10.0.1.2`.")
                .doesNotContain(SCRIPT);
    }

    @Test
    void an_etcd_without_learners_gets_no_commands_that_it_does_not_know() {
        var old = Scene.of(3).silent(2).version(1, "3.3.27").version(3, "3.3.27");

        assertThat(said(new ReplaceMember(), REPLACE, old)).contains("no ssh").doesNotContain(SCRIPT);
    }

    static Scene loneSurvivor() {
        var listed = Scene.of(3).clear().members();
        return Scene.of(3).silent(2).silent(3).reading(1, new EndpointView.NotCurrent("no leader", listed));
    }

    private static Scene allSilent() {
        return Scene.of(3).silent(1).silent(2).silent(3);
    }

    static String said(Runbook runbook, String line, Scene scene) {
        for (var host : scene.state().hosts()) {
            var number = Integer.parseInt(host.address().value().substring("10.0.1.".length()));
            scene.host(number, one -> one.isUnreached(HostView.Obstacle.NOT_CONFIGURED, "no ssh", "Add it."));
        }
        return print(new RunbookCall(runbook, line, scene).refusalWithScript());
    }

    private static String print(Refusal refusal) {
        return refusal.what() + " " + refusal.why() + "\n" + refusal.remedy().textWithBlocks();
    }
}
