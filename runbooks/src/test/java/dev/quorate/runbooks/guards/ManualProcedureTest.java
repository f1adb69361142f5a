package dev.quorate.runbooks.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Launch;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.care.RestartMember;
import dev.quorate.runbooks.care.StopMember;
import dev.quorate.runbooks.recover.RecoverCluster;
import dev.quorate.runbooks.recover.RestoreCluster;
import dev.quorate.runbooks.replace.ReplaceMember;
import dev.quorate.runbooks.shrink.RemoveMember;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.RunbookCall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `ByHandLabTest` types these commands on real hosts.
@Tag("programs")
final class ManualProcedureTest {
    private static final Snapshot SAVED = Snapshot.of(Scene.AT, "/var/lib/quorate/a.db", 20_480, "0a".repeat(32), 30);

    @ParameterizedTest
    @EnumSource(Launch.Kind.class)
    void only_the_variant_of_the_installation_is_printed(Launch.Kind kind) {
        var text = print(procedures(kind));

        assertThat(text).doesNotContain(kind == Launch.Kind.UNIT ? "kube" : "$UNIT", "1a. ");
        Golden.matches("by-hand-" + kind.name().toLowerCase(Locale.ROOT), text);
    }

    @Test
    void if_no_member_answers_both_variants_are_labeled_and_a_spare_host_is_left_out() {
        var lost = Scene.of(3).silent(1).silent(2).silent(3).snapshot(SAVED);
        var text = print(List.of(
                refusal(new RecoverCluster(), "recover cluster from 10.0.1.1", lost),
                refusal(new RestoreCluster(), "restore cluster from latest", lost)));

        assertThat(text).doesNotContain("10.0.1.4");
        Golden.matches("by-hand", text);
    }

    /// A block that only defines or shows settings changes nothing, and needs no chain. Discord alters an at sign.
    @ParameterizedTest
    @EnumSource(Launch.Kind.class)
    void each_block_is_valid_shell_and_ends_at_its_first_failure(Launch.Kind kind)
            throws IOException, InterruptedException {
        var blocks = procedures(kind).stream()
                .flatMap(refusal -> refusal.remedy().cures().stream())
                .map(Cure::lines)
                .filter(lines -> !lines.isEmpty())
                .toList();
        for (var lines : blocks) {
            assertThat(shell("-nc", String.join("\n", lines))).isEmpty();
            assertThat(lines).noneMatch(line -> line.contains("@"));
            if (!lines.getFirst().matches("(DATA=|ETCD_).*")) {
                assertThat(lines.subList(0, lines.size() - 1)).allMatch(line -> line.endsWith(" &&"));
            }
        }
    }

    @Test
    void the_lock_for_a_unit_in_a_variable_is_the_one_that_a_plan_writes() throws IOException, InterruptedException {
        var host = Scene.address(2);
        var printf = ManualShellCommands.lock(Launch.Kind.UNIT, host, StartLock.Reason.RETIRED).stream()
                .filter(line -> line.startsWith("printf"))
                .findFirst()
                .orElseThrow();

        assertThat(shell("-c", "UNIT=etcd.service; " + printf.replace(" >/", "; echo /")))
                .isEqualTo(new StartLock(host, "etcd.service", StartLock.Reason.RETIRED).dropIn()
                        + StartLock.path("etcd.service") + "\n");
    }

    @Test
    void a_stop_that_ends_the_quorum_says_so_first() {
        assertThat(said(new StopMember(), "stop member 10.0.1.2", Scene.of(2)))
                .containsSubsequence("The cluster loses its quorum", "You can do it by hand");
    }

    @Test
    void no_stop_is_printed_for_a_member_that_may_vote_unseen() {
        var blind = Scene.of(3);
        for (var number = 1; number <= 3; number++) {
            blind.silent(number, EndpointView.Silence.DENIED, "no permission");
        }
        assertThat(said(new StopMember(), "stop member 10.0.1.2", blind)).doesNotContain("down &&");
    }

    @Test
    void the_commands_for_a_restore_come_after_the_warnings_that_a_card_would_have() {
        var emptied = SAVED.withProvenance(Provenance.by(Provenance.Maker.OTHER_TOOL));
        var held = Snapshot.of(Scene.AT.minusSeconds(600), "/var/lib/quorate/held.db", 20_480, "0b".repeat(32), 20)
                .withProvenance(Provenance.OF_A_PLAN.heldBecause("the number of keys fell from 5000 to 0"));
        var further = Snapshot.of(Scene.AT.minusSeconds(900), "/var/lib/quorate/further.db", 20_480, "00", 9000);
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

    @Test
    void an_etcd_with_a_configuration_file_gets_keys_and_no_variables() {
        var launch = Vitals.NONE.withLaunch(Launch.of(List.of("/usr/bin/etcd", "--config-file", "/etc/etcd.yml")));
        var exam = Examination.NONE.withEndpoints(Map.of(Scene.client(1), launch));
        var text = print(List.of(
                refusal(
                        new RecoverCluster(),
                        "recover cluster from 10.0.1.1",
                        withoutQuorum().exam(exam)),
                refusal(
                        new ReplaceMember(),
                        "replace member 10.0.1.2",
                        Scene.of(3).silent(2).exam(exam))));

        assertThat(text)
                .contains("\n  force-new-cluster: true\n  snapshot-count: 1\n", "\n  initial-cluster-state: ")
                .doesNotContain("ETCD_");
    }

    private static Scene withoutQuorum() {
        var alone = EndpointView.NotCurrent.of("no leader");
        return Scene.of(3).silent(3).reading(1, alone).reading(2, alone);
    }

    private static List<Refusal> procedures(Launch.Kind kind) {
        Supplier<Scene> whole = () -> Scene.of(3).launched(kind);
        return List.of(
                refusal(
                        new ReplaceMember(),
                        "replace member 10.0.1.2",
                        Scene.of(3).secure().silent(2).launched(kind)),
                refusal(new RemoveMember(), "remove member 10.0.1.3", whole.get()),
                refusal(new StopMember(), "stop member 10.0.1.3", whole.get()),
                refusal(new RestartMember(), "restart member 10.0.1.3", whole.get()),
                refusal(
                        new RecoverCluster(),
                        "recover cluster from 10.0.1.1",
                        withoutQuorum().launched(kind)));
    }

    private static String print(List<Refusal> refusals) {
        return refusals.stream()
                .map(one -> one.what() + " " + one.why() + "\n" + one.remedy().textWithBlocks())
                .collect(Collectors.joining("\n\n"));
    }

    private static String shell(String options, String script) throws IOException, InterruptedException {
        var process = new ProcessBuilder("sh", options, script)
                .redirectErrorStream(true)
                .start();
        assertThat(process.waitFor(Await.DEADLINE)).isTrue();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static String said(Runbook runbook, String line, Scene scene) {
        return refusal(runbook, line, scene).text();
    }

    private static Refusal refusal(Runbook runbook, String line, Scene scene) {
        for (var number = 1; number <= 4; number++) {
            scene.host(number, host -> host.isUnreached(HostView.Obstacle.NOT_CONFIGURED, "no ssh", "Add it."));
        }
        return new RunbookCall(runbook, line, scene).refusal();
    }
}
