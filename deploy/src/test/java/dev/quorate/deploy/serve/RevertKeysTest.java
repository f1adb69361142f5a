package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.KubernetesValues;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `changes` and `revert keys`, typed at a served bot that has only etcd's API.
@Tag("slow")
@Tag("programs")
final class RevertKeysTest extends ServedKeysFixture {

    private static final Pattern COMMAND = Pattern.compile(
            "revert keys \\S+ from (?:plan )?[\\w.:-]*\\w(?: to [\\w.:-]*\\w)?(?: only [a-z,]+)?(?: including"
                    + " changed)?");

    private static List<String> findCommands(String answer) {
        return COMMAND.matcher(answer)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    private String runFirstCommand(String answer) {
        assertThat(findCommands(answer)).as(answer).isNotEmpty();
        return approve(say("alice", findCommands(answer).getFirst() + " because of a mistake"));
    }

    @Test
    void words_lead_to_the_earlier_value_and_the_undo_can_be_undone() throws Exception {
        startEtcd();
        client.put("/app/config/db", SECRET + "first");
        startBotWithLog();
        client.put("/app/config/db", SECRET + "right");
        client.put("/app/config/db", SECRET + "wrong");
        compactAfterLog();

        var answer =
                say("alice", "somebody overwrote /app/config/db with a wrong value, how do I get the old value back?");
        var card = say("alice", findCommands(answer).getFirst() + " because of a typo");
        assertThat(card).contains("1 key gets its earlier value", " ago), from my change log");
        var result = approve(card);
        assertThat(read("/app/")).isEqualTo(Map.of("/app/config/db", SECRET + "right"));

        var undoOfUndo = runFirstCommand(result.substring(result.indexOf("To undo it")));
        assertThat(read("/app/")).isEqualTo(Map.of("/app/config/db", SECRET + "wrong"));
        runFirstCommand(undoOfUndo.substring(undoOfUndo.indexOf("To undo it")));
        assertThat(read("/app/")).isEqualTo(Map.of("/app/config/db", SECRET + "right"));

        assertThat(heard).doesNotContain(SECRET);
        for (var file : listFiles("bot", "")) {
            if (Files.isRegularFile(file)) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain(SECRET);
            }
        }
    }

    @Test
    void all_three_kinds_are_undone_but_no_later_write() throws Exception {
        startEtcd();
        var before = put("/shop/", 6);
        var expected = new TreeMap<>(read("/shop/"));
        startBotWithLog();
        client.write(
                Map.of("/shop/0", "wrong", "/shop/1", "wrong", "/shop/2", "wrong", "/shop/new", "wrong"), 0, "/shop/3");
        client.write(Map.of("/shop/lock", "held"), client.grant(600), "/shop/4");
        var after = client.revision();
        client.put("/shop/1", "before the card");
        client.put("/shop/4", "back");
        delete("/shop/4");
        delete("/shop/5");
        compactAfterLog();

        var request = "revert keys /shop/ from " + after + " to " + before;
        var card = say("alice", request + " because of a script");
        assertThat(card)
                .contains(
                        "1 key was deleted",
                        "2 keys get their earlier",
                        "1 key was created",
                        "2 keys are different",
                        "a lease");
        etcd.ctl("put", "/shop/2", "after the card");
        assertThat(approve(card)).contains("I reverted 3 keys. I left 1 key alone");
        assertThat(read("/shop/"))
                .isEqualTo(Map.of(
                        "/shop/0",
                        SECRET + 0,
                        "/shop/1",
                        "before the card",
                        "/shop/2",
                        "after the card",
                        "/shop/3",
                        SECRET + 3,
                        "/shop/lock",
                        "held"));

        var refusal = say("alice", request);
        assertThat(refusal).contains("3 keys are different", "3 keys are already as they were");
        assertThat(runFirstCommand(refusal)).contains("I reverted 3 keys.");
        expected.remove("/shop/5");
        expected.put("/shop/lock", "held");
        assertThat(read("/shop/")).isEqualTo(expected);
    }

    @Test
    void an_abort_puts_back_what_was_replaced_also_after_a_new_start_of_the_bot() throws Exception {
        startEtcd();
        var before = put("/shop/", 200);
        delete("/shop/1");
        IntStream.range(20, 100).forEach(number -> client.put("/shop/" + number, "wrong"));
        put("/shop/new", 5);
        var expected = new TreeMap<>(read("/shop/"));
        startBot("");
        var card = say("alice", "revert keys /shop/ from " + before + " because of a script");
        passes.set(0);
        var run = bot.says("bob", card.replaceFirst(".*?(approve [0-9a-f]{8}).*", "$1"));
        Await.until(
                "the first batch",
                () -> listFiles("keys", ".journal").getFirst().toFile().length() > 0);
        var stop = bot.says("alice", "stop");
        stop.awaits("the stop is heard", () -> !stop.text().isEmpty());
        passes.set(Integer.MAX_VALUE);
        run.awaits("the run is stopped", run::hasEnded);
        assertThat(read("/shop/")).containsEntry("/shop/20", SECRET + 20);

        etcd.ctl("put", "/shop/21", "later");
        bot.close();
        startBot("");
        assertThat(say("bob", "abort")).contains("I had changed 128 keys, and took 127 back");
        expected.put("/shop/21", "later");
        assertThat(read("/shop/")).isEqualTo(expected);
    }

    @Test
    void without_a_log_the_history_serves_and_its_copy_outlives_a_compaction() throws Exception {
        startEtcd();
        client.compact(put("/shop/", 3));
        client.put("/shop/0", SECRET + 0);
        client.put("/shop/1", "wrong");
        startBot("");

        var commands = findCommands(say("alice", "changes /shop/"));
        assertThat(commands).singleElement().asString().startsWith("revert keys /shop/1 ");
        var card = say("alice", commands.getFirst() + " because of a typo");
        say("alice", card.replaceFirst(".*?(withdraw [0-9a-f]{8}).*", "$1"));
        client.compact(put("/other/", 1));

        runFirstCommand(commands.getFirst());
        assertThat(read("/shop/1")).containsValue(SECRET + 1);
    }

    @Test
    void with_only_snapshots_the_two_around_a_deletion_are_found() throws Exception {
        startEtcd();
        var before = put("/shop/", 3);
        startBot("");
        approve(say("alice", "save snapshot"));
        delete("/shop/1");
        client.compact(put("/other/a", 1));
        var second = Instant.now().getEpochSecond();
        Await.until("another name for the snapshot", () -> Instant.now().getEpochSecond() > second);
        approve(say("alice", "save snapshot"));
        delete("/shop/2");
        client.compact(put("/other/b", 1));

        var commands = findCommands(say("alice", "the keys under /shop/ are gone"));
        assertThat(commands).hasSize(2);
        assertThat(say("alice", "revert keys /shop/ from " + (before + 3) + " to " + (before + 4)))
                .contains("I have only the snapshot");
        runFirstCommand(commands.getLast());
        assertThat(read("/shop/")).containsOnlyKeys("/shop/0", "/shop/1");
        assertThat(findCommands(say("alice", "changes /shop/ 7d only deleted"))).containsExactly(commands.getFirst());
    }

    @Test
    void with_a_log_the_history_serves_for_the_time_before_it_and_the_repair_is_marked() throws Exception {
        startEtcd();
        var before = put("/routes/", 3);
        delete("/routes/");
        startBotWithLog();

        var answer = say("alice", "changes /routes/ only deleted");
        assertThat(findCommands(answer)).containsExactly("revert keys /routes/ from " + before + " to " + (before + 1));
        assertThat(answer).contains("My change log lacks the time before").doesNotContain("I cannot see");
        var card = say("alice", findCommands(answer).getFirst() + " because of a typo");
        approve(card);
        etcd.ctl("put", "/routes/1", "wrong");
        Await.until("the change log", () -> say("alice", "changes /routes/").contains("was overwritten"));
        etcd.ctl("compact", Long.toString(before + 3));

        answer = say("alice", "changes /routes/");
        assertThat(findCommands(answer)).hasSize(2).first().asString().startsWith("revert keys /routes/1 ");
        assertThat(answer)
                .contains("My own plan " + card.replaceFirst(".*?approve ([0-9a-f]{8}).*", "$1"))
                .contains("The returning value had stood for", "I cannot see what changed before");
        assertThat(say("alice", "changes /nothing/")).contains("I cannot see all that happened in the last day");
    }

    @Test
    void a_deletion_in_a_gap_of_the_log_comes_back_with_the_last_logged_values() throws Exception {
        startEtcd();
        put("/routes/", 2);
        startBotWithLog();
        client.put("/routes/0", "after the snapshot");
        compactAfterLog();
        bot.close();
        delete("/routes/");
        client.compact(put("/other/", 2));
        var second = Instant.now().getEpochSecond();
        Await.until("another name for the snapshot", () -> Instant.now().getEpochSecond() > second);
        startBotWithLog();
        Await.until(
                "the snapshot after the gap", () -> say("alice", "snapshots").contains("Also from"));

        var answer = say("alice", "changes /routes/ only deleted");
        assertThat(answer).contains("I compared my snapshots").doesNotContain("I cannot see what changed from");
        runFirstCommand(answer);
        assertThat(read("/routes/")).isEqualTo(Map.of("/routes/0", "after the snapshot", "/routes/1", SECRET + 1));
    }

    @Test
    void latest_names_the_command_for_newer_values_and_only_then() throws Exception {
        startEtcd();
        put("/shop/", 2);
        put("/quiet/", 2);
        startBotWithLog();
        client.put("/shop/0", "newer");
        delete("/shop/");
        delete("/quiet/");
        compactAfterLog();

        assertThat(say("alice", "preview restore keys /quiet/ from latest"))
                .contains("2 keys come back")
                .doesNotContain("newer values");
        var card = say("alice", "preview restore keys /shop/ from latest");
        assertThat(card).contains("I have newer values");
        runFirstCommand(card);
        assertThat(read("/shop/")).isEqualTo(Map.of("/shop/0", "newer", "/shop/1", SECRET + 1));
    }

    @Test
    void each_object_of_a_crd_gets_its_own_revision_and_a_created_one_stays() throws Exception {
        startEtcd();
        var crd = "/registry/apiextensions.k8s.io/customresourcedefinitions/databases.example.com";
        var object = "{\"apiVersion\":\"example.com/v1\",\"metadata\":{\"name\":\"x\"}}";
        client.put(crd, object);
        IntStream.range(0, 12)
                .forEach(team -> client.put("/registry/example.com/databases/team" + team + "/orders", object));
        var before = client.revision();
        startBotWithLog();
        client.put(crd, object.replace("\"name\"", "\"deletionTimestamp\""));
        delete("/registry/example.com/");
        assertThat(say("alice", "revert keys " + crd + " from " + before)).contains("still terminating");
        delete(crd);
        client.put("/registry/configmaps/default/new", KubernetesValues.protobuf("x", false));
        compactAfterLog();

        var answer = say("alice", "somebody deleted the crd databases.example.com and all its objects are gone");
        assertThat(findCommands(answer)).as(answer).hasSize(1);
        var start = client.revision();
        assertThat(runFirstCommand(answer)).contains("I restored 13 keys.").doesNotContain("To undo");
        assertThat(etcd.ctl("get", crd, "-w", "fields"))
                .contains("\"ModRevision\" : " + (start + 1), "\"Revision\" : " + (start + 13));
        assertThat(say("alice", "revert keys /registry/ from " + before))
                .contains("with kubectl")
                .doesNotContain("approve ");
    }

    @Test
    void the_card_names_a_retired_key_a_taken_address_and_a_lost_volume_only_where_they_apply() throws Exception {
        startEtcd();
        var object = KubernetesValues.protobuf("x", false);
        List.of("/registry/namespaces/shop", "/registry/persistentvolumes/pv1").forEach(key -> client.put(key, object));
        client.put("/registry/secrets/shop/db", "k8s:enc:aescbc:v1:key1:one");
        client.put("/registry/secrets/web/db", "k8s:enc:aescbc:v1:key1:two");
        client.put("/registry/services/specs/shop/db", KubernetesValues.withSpec("10.96.0.7"));
        client.put("/registry/services/specs/shop/headless", KubernetesValues.withSpec("None"));
        client.put("/registry/services/specs/web/headless", KubernetesValues.withSpec("None"));
        client.put("/registry/persistentvolumeclaims/shop/db", KubernetesValues.withSpec("pv1"));
        var request = "preview restore keys /registry/namespaces/shop from " + client.revision();
        List.of("secrets", "services/specs", "persistentvolumeclaims")
                .forEach(kind -> delete("/registry/" + kind + "/shop/"));
        startBot("");
        assertThat(say("alice", request))
                .contains("4 keys come back")
                .doesNotContain("encrypted", "cluster IP", "`Lost`");

        client.put("/registry/secrets/web/db", "k8s:enc:aescbc:v1:key2:two");
        client.put("/registry/services/specs/web/db", KubernetesValues.withSpec("10.96.0.7"));
        delete("/registry/persistentvolumes/");
        assertThat(say("alice", request))
                .contains(
                        "1 object is encrypted with a key",
                        "3 keys come back",
                        "another Service now has",
                        "The volume of 1 claim is gone");
    }

    @Test
    void a_snapshot_serves_for_the_earlier_state_while_the_history_has_the_later_one() throws Exception {
        startEtcd();
        var before = put("/shop/", 1);
        startBot("");
        approve(say("alice", "save snapshot"));
        client.put("/shop/0", "wrong");
        client.compact(before + 1);

        runFirstCommand("revert keys /shop/0 from " + before + " to " + (before + 1));
        assertThat(read("/shop/")).containsEntry("/shop/0", SECRET + 0);
    }
}
