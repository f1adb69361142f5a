package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.nio.file.Files;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// When the report of a mass deletion begins and ends, with a real etcd.
@Tag("slow")
@Tag("programs")
final class DeletionReportTest extends ServedKeysFixture {
    private static final String SNAPSHOTS = "snapshots: {every: 6h}";

    @Test
    void a_snapshot_that_is_saved_after_the_deletion_brings_the_keys_back_after_a_compaction() throws Exception {
        startEtcd();
        put("/routes/", 60);
        var wanted = read("/routes/");
        delete("/routes/");
        startBot("");
        assertThat(diagnose()).contains("All 60 keys were deleted");

        approve(say("alice", "save snapshot"));
        client.compact(put("/other/", 3));
        restartBot("");

        assertThat(follow(diagnose())).contains("I restored 60 keys");
        assertThat(read("/routes/")).isEqualTo(wanted);
        assertThat(diagnose()).doesNotContain("were deleted");
    }

    @Test
    void other_keys_do_not_make_up_for_the_deleted_ones() throws Exception {
        startEtcd();
        var before = put("/routes/", 60);
        delete("/routes/");
        startBot("");
        assertThat(diagnose()).contains("were deleted");

        put("/new/", 100);
        var answer = diagnose();

        assertThat(answer).contains("needs attention", "All 60 keys were deleted after revision " + before);
        follow(answer);
        assertThat(diagnose()).doesNotContain("were deleted");
    }

    @Test
    void a_second_deletion_is_reported_after_the_first_was_accepted() throws Exception {
        startEtcd();
        put("/routes/", 30);
        put("/archive/", 100);
        delete("/archive/");
        startBot("");

        assertThat(approve(say("alice", "accept data loss because it was meant")))
                .contains("done");
        assertThat(diagnose()).doesNotContain("were deleted");
        delete("/routes/");

        assertThat(follow(diagnose())).contains("I restored 30 keys");
    }

    @Test
    void a_loop_that_deletes_three_quarters_is_a_note_that_leads_to_the_keys() throws Exception {
        startEtcd();
        put("/routes/", 80);
        startBot(SNAPSHOTS);
        Await.until("the count of the snapshot", () -> say("alice", "snapshots").contains("80 keys"));
        IntStream.range(20, 80).forEach(number -> delete("/routes/" + number));
        client.compact(client.revision());

        assertThat(diagnose()).contains("is healthy", "60 of 80 keys were deleted", "`snapshots` shows");
        assertThat(follow(say("alice", "snapshots"))).contains("I restored 60 keys");
    }

    @Test
    void a_bot_without_the_journal_of_a_revert_knows_that_it_was_intended() throws Exception {
        startEtcd();
        var before = put("/routes/", 10);
        var imported = put("/wrong/", 60);
        startBot("");
        assertThat(approve(say(
                        "alice", "revert keys /wrong/ from " + before + " to " + imported + " because it was wrong")))
                .contains("I reverted 60 keys");

        assertThat(listFiles("keys", ".journal")).isNotEmpty();
        for (var file : listFiles("keys", "")) {
            Files.delete(file);
        }
        restartBot("");

        assertThat(diagnose()).contains("is healthy").doesNotContain("were deleted");
    }

    @Test
    void a_deletion_between_the_plan_and_the_approval_of_an_acceptance_stays_reported() throws Exception {
        startEtcd();
        put("/routes/", 40);
        put("/archive/", 100);
        delete("/archive/");
        startBot("");
        assertThat(diagnose()).contains("100 of 140 keys were deleted");
        var card = say("alice", "accept data loss because it was meant");
        delete("/routes/");
        assertThat(diagnose()).contains("needs attention");
        approve(card);
        assertThat(diagnose()).contains("needs attention", "All 40 keys");
        approve(say("alice", "save snapshot"));
        client.compact(put("/other/", 2));

        followAdvice();
        assertThat(read("/routes/")).hasSize(40);
        assertThat(read("/archive/")).isEmpty();
    }

    @Test
    void such_a_deletion_also_outlasts_a_compaction_without_a_snapshot() throws Exception {
        startEtcd();
        put("/routes/", 40);
        put("/archive/", 100);
        delete("/archive/");
        startBot("");
        diagnose();
        var card = say("alice", "accept data loss because it was meant");
        delete("/routes/");
        assertThat(diagnose()).contains("All 140 keys");
        client.compact(put("/other/", 2));
        approve(card);

        assertThat(diagnose()).contains("needs attention");
    }

    @Test
    void the_report_stays_while_one_prefix_is_still_missing() throws Exception {
        startEtcd();
        put("/app/routes/", 60);
        var before = put("/app/users/", 45);
        delete("/app/");
        startBot("");
        assertThat(diagnose()).contains("All 105 keys were deleted");

        approve(say("alice", "restore keys /app/routes/ from " + before));

        assertThat(read("/app/routes/")).hasSize(60);
        assertThat(diagnose()).contains("needs attention");
    }

    @Test
    void the_report_ends_when_all_keys_without_a_lease_are_back() throws Exception {
        startEtcd();
        put("/app/routes/", 40);
        var lease = register("/app/workers/", 60);
        delete("/app/");
        client.revoke(lease);
        startBot("");
        assertThat(diagnose()).contains("needs attention");

        follow(diagnose());

        assertThat(read("/app/routes/")).hasSize(40);
        assertThat(diagnose()).contains("is healthy");
    }

    @Test
    void leases_that_end_after_an_accepted_purge_call_nobody() throws Exception {
        startEtcd();
        put("/config/", 3);
        put("/archive/", 200);
        startBot(SNAPSHOTS);
        Await.until("the count of the snapshot", () -> say("alice", "snapshots").contains("203 keys"));
        var lease = register("/workers/", 60);
        delete("/archive/");
        assertThat(approve(say("alice", "accept data loss because it was meant")))
                .contains("done");
        assertThat(diagnose()).contains("is healthy");

        client.revoke(lease);

        assertThat(diagnose()).contains("is healthy");
    }

    @Test
    void a_second_deletion_before_the_repair_of_the_first_is_undone_too() throws Exception {
        startEtcd();
        put("/routes/", 200);
        delete("/routes/");
        startBot("");
        assertThat(diagnose()).contains("All 200 keys");
        put("/orders/", 60);
        delete("/orders/");

        followAdvice();

        assertThat(read("/routes/")).hasSize(200);
        assertThat(read("/orders/")).hasSize(60);
    }

    @Test
    void a_snapshot_that_has_only_some_of_the_keys_is_advised_once() throws Exception {
        startEtcd();
        put("/routes/", 60);
        startBot(SNAPSHOTS);
        Await.until("the count of the snapshot", () -> say("alice", "snapshots").contains("60 keys"));
        put("/users/", 40);
        delete("/");
        assertThat(diagnose()).contains("All 100 keys");
        client.compact(put("/other/", 1));

        assertThat(follow(diagnose())).contains("I restored 60 keys");

        assertThat(diagnose())
                .contains("some keys are still missing", "accept data loss")
                .doesNotContain("restore keys *");
    }

    @Test
    void deleted_keys_that_all_had_leases_stay_reported_until_their_clients_are_back() throws Exception {
        startEtcd();
        register("/workers/a/", 30);
        register("/workers/b/", 30);
        delete("/workers/");
        startBot("");
        assertThat(diagnose()).contains("needs attention");
        assertThat(diagnose()).contains("needs attention");

        register("/workers/c/", 60);

        assertThat(diagnose()).contains("is healthy");
    }

    private long register(String prefix, int count) {
        var lease = client.grant(600);
        client.write(
                IntStream.range(0, count).boxed().collect(Collectors.toMap(at -> prefix + at, _ -> "up")), lease, "");
        return lease;
    }

    private void followAdvice() {
        for (var round = 0; round < 4; round++) {
            var answer = diagnose();
            if (!answer.contains("restore keys * from")) {
                return;
            }
            follow(answer);
        }
    }

    private void restartBot(String settings) {
        bot.close();
        startBot(settings);
    }

    private String diagnose() {
        return say("alice", "diagnose");
    }

    private String follow(String answer) {
        var command = Pattern.compile("restore keys \\* from [\\w.-]+").matcher(answer);
        assertThat(command.find()).as(answer).isTrue();
        return approve(say("alice", command.group()));
    }
}
