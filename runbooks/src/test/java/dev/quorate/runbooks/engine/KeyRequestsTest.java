package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.DeletedKeys;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.keys.KeyFolder;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.run.StateDrift;
import dev.quorate.runbooks.RestoredKeys;
import dev.quorate.runbooks.Runbooks;
import dev.quorate.runbooks.stage.SceneFactory;
import dev.quorate.runbooks.stage.TestBot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What `restore keys` decides without a real etcd.
final class KeyRequestsTest {
    private static final DeletedKeys.Kubernetes NAMESPACE = new DeletedKeys.Kubernetes(true, 0, 0);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        restore keys /a/B/ from 03:02 UTC                        | /a/B/        | 03:02
        RESTORE KEY config from rev 12 on prod because of a typo | config       | 12
        preview restore keys "my key" from latest                | my\\x20key    | latest
        restore keys because from 12                             | because      | 12
        restore keys http://db:2379 from 2026-12-30 03:02:11     | http\\x3a//db:2379 | 2026-12-30T03:02:11
        restore keys * from a-1.db                               | *            | a-1.db
        """)
    void the_key_is_taken_as_it_was_typed(String line, String keys, String when) {
        assertThat(new Grammar(Runbooks.all()).parse(line))
                .isInstanceOfSatisfying(
                        ParsedCommand.PlanRequest.class,
                        request -> assertThat(request.slots())
                                .isEqualTo(Map.of("PREFIX", new Ask.ForName(keys), "WHEN", new Ask.ForName(when))));
    }

    @Test
    void a_stranger_gets_no_preview_because_it_names_keys() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            assertThat(bot.reply("mallory", "preview restore keys /a/ from 2"))
                    .isInstanceOfSatisfying(
                            Notice.Refused.class,
                            refused -> assertThat(refused.refusal().code()).isEqualTo(RefusalCode.UNKNOWN_ACCOUNT));
        }
    }

    @Test
    void a_member_that_is_down_is_no_obstacle_and_no_host_is_touched() {
        var plan = (Plan) RestoredKeys.plan(Scene.of(3).gone(2), 1000, NAMESPACE);

        assertThat(plan.focus()).isEmpty();
        assertThat(plan.risk()).isEqualTo(Risk.CHANGING);
    }

    @Test
    void a_member_that_fails_during_the_run_does_not_halt_it_but_a_lost_quorum_does() {
        var plan = (Plan) RestoredKeys.plan(Scene.of(3), 1000, NAMESPACE);
        var degraded = Scene.of(3).gone(2).state().fingerprint();
        var lost = SceneFactory.OLD.loneSurvivor(3).state().fingerprint();

        assertThat(plan.fingerprint().differences(degraded)).isNotEmpty();
        assertThat(StateDrift.findUnexplained(plan, 2, plan.fingerprint(), degraded))
                .isEmpty();
        assertThat(StateDrift.findUnexplained(plan, 2, plan.fingerprint(), lost))
                .isNotEmpty();
    }

    @Test
    void it_is_refused_without_a_quorum_and_where_the_keys_may_fill_the_quota() {
        assertThat(RestoredKeys.plan(Scene.of(3), 900L << 20, NAMESPACE)).isInstanceOf(Plan.class);
        assertThat(((Refusal) RestoredKeys.plan(Scene.of(3), 1100L << 20, NAMESPACE)).code())
                .isEqualTo(RefusalCode.QUOTA_EXCEEDED);
        assertThat(((Refusal) RestoredKeys.plan(SceneFactory.OLD.loneSurvivor(3), 1000, NAMESPACE)).code())
                .isEqualTo(RefusalCode.NO_QUORUM);
    }

    @Test
    void copied_values_are_deleted_once_no_open_plan_needs_them(@TempDir Path folder) throws IOException {
        for (var name : List.of("open.keys", "open.keys.journal", "over.keys", "over.keys.journal", "a.kept")) {
            Files.createFile(folder.resolve(name));
        }
        var written = Files.getLastModifiedTime(folder.resolve("over.keys")).toInstant();
        var inUse = Set.of(folder.resolve("open.keys").toString());

        new KeyFolder(folder).deleteUnused(() -> inUse, written.plusSeconds(60));
        assertThat(folder.toFile().list()).hasSize(5);
        new KeyFolder(folder).deleteUnused(() -> inUse, written.plusSeconds(600));
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("open.keys", "open.keys.journal", "a.kept");
        new KeyFolder(folder).deleteUnused(Set::of, written.plusSeconds(90_000));
        assertThat(folder).isEmptyDirectory();
    }
}
