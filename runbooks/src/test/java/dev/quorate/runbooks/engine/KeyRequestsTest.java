package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.PlannedDeletion;
import dev.quorate.core.command.FreeTextParser;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.KnownNames;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.command.RevertRequest;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.gate.keys.KeyFolder;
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
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What `restore keys` and `revert keys` decide without a real etcd.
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        revert keys /a/ from 5 to 7                                  | /a/ from 5 to 7
        Revert Key "a b" from rev 7 to rev 5 on prod because of it   | a\\x20b from 5 to 7
        revert keys /a/ to 5                                         | /a/ from 5
        revert keys /a/ from 5 only created, deleted --force         | /a/ from 5 only deleted,created including changed
        preview revert keys /a/ since 30 minutes ago                 | /a/ from 2026-11-22T01:41:40Z
        revert keys /a/ from yesterday 14:00 to 14:10 CET            | /a/ from 2026-11-21T13:00:00Z to 2026-11-21T13:10:00Z
        revert keys /a/ from a_1.db to a_2.db including changed      | /a/ from a_1.db to a_2.db including changed
                    revert keys /a/ from 4711 to 5 minutes ago                   | /a/ from 4711 to 2026-11-22T02:06:40Z
            revert keys /a/ from 2pm to 3pm CET yesterday                | /a/ from 2026-11-21T13:00:00Z to 2026-11-21T14:00:00Z
            revert keys /a/ from 2026-11-21T15:25:00-05:00 to now        | /a/ from 2026-11-21T20:25:00Z
            revert keys of plan 7F3A                                      | * from plan-7f3a
        """)
    void a_revert_is_read_as_it_was_meant(String line, String meant) {
        var parsed = (ParsedCommand.PlanRequest) new Grammar(Runbooks.all()).parse(line);
        var ask = new Ask(parsed.runbook(), Scene.NAME, parsed.slots(), Optional.empty(), "alice");

        assertThat(RevertRequest.of(ask).inOrder(Scene.AT).command().typed()).isEqualTo("revert keys " + meant);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "from 30 minutes",
                "from 5 to",
                "from 5 only new",
                "from 14:00 IST",
                "from 5 6",
                "from 2 to 3pm",
                "between 30 and 20 minutes ago",
                "from 2 months 3 days ago",
                "from yesterday 23:50 to 00:10",
                "from 2:00 to 2:10pm",
                "from 03:00-03:10",
                "to 2 nights ago"
            })
    void a_revert_with_a_word_too_many_is_refused_without_a_guess(String rest) {
        var grammar = new Grammar(Runbooks.all());
        var line = "revert keys /a/ " + rest;
        var heard = new FreeTextParser(grammar, new KnownNames(List.of(Scene.NAME), List.of(), () -> false))
                .interpret(FreeTextParser.parseCommand(grammar, line), line);

        assertThat(heard)
                .isInstanceOfSatisfying(
                        ParsedCommand.NotUnderstood.class,
                        no -> assertThat(no.refusal().code()).isEqualTo(RefusalCode.INVALID_ARGUMENT));
    }

    @ParameterizedTest
    @CsvSource({"3,0,0,CHANGING", "2,1,0,DESTRUCTIVE", "2,0,1,DESTRUCTIVE"})
    void a_revert_is_destructive_if_it_overwrites_or_deletes(
            long returning, long overwritten, long deleted, Risk risk) {
        var reverted = new DeletedKeys.Reverted(40, returning, overwritten, deleted, 0, 0);

        assertThat(((Plan) RestoredKeys.planRevert(Scene.of(3), reverted)).risk())
                .isEqualTo(risk);
    }

    @Test
    void replaced_values_stay_for_a_day_after_the_last_write_and_the_journal_for_a_week(@TempDir Path folder)
            throws IOException {
        Files.setLastModifiedTime(Files.createFile(folder.resolve("ran.keys")), FileTime.from(Instant.EPOCH));
        Files.createFile(folder.resolve("ran.keys.undo"));
        var journal = Files.writeString(folder.resolve("ran.keys.journal"), "sent 5 0\nwritten 6\n");
        var written = Files.getLastModifiedTime(journal).toInstant();

        new KeyFolder(folder).deleteUnused(Set::of, written.plus(Duration.ofHours(23)));
        assertThat(folder.toFile().list()).hasSize(3);
        new KeyFolder(folder).deleteUnused(Set::of, written.plus(Duration.ofHours(25)));
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("ran.keys.journal", "ran.keys.undo");
        new KeyFolder(folder).deleteUnused(Set::of, written.plus(Duration.ofDays(8)));
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void a_journal_with_deletions_stays_for_good(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("ran.keys.journal"), "sent 7 0\nwritten 8\nsent 8 1 2\nwritten 9 2 5\n");

        new KeyFolder(folder).deleteUnused(Set::of, Instant.MAX);

        assertThat(KeyFolder.listDeletions(folder.resolve("ran.keys"), Scene.CLUSTER))
                .containsExactly(new PlannedDeletion(Scene.CLUSTER, 9, 2, 5, 9));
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
        var degraded = Fingerprint.of(Scene.of(3).gone(2).state());
        var lost = Fingerprint.of(SceneFactory.OLD.loneSurvivor(3).state());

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
