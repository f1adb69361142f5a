package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.mask.SecretMask;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.PlanPlainText;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.KeysOnlyFolder;
import dev.quorate.runbooks.stage.OutboxBot;
import dev.quorate.runbooks.stage.TestBot;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The mask hides passwords, and leaves alone what only looks like one.
final class LooksSecretTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/registry/secrets/kube-system/bootstrap-token-abcdef",
                "/app/token=abc",
                "session:token:abc12345",
                "/users/42:password:hash",
                "app/db.password=old"
            })
    void a_key_is_restored_whatever_its_name(String key, @TempDir Path folder) throws InterruptedException {
        try (var bot = new TestBot(3)) {
            var revision = bot.cluster.values().create(List.of(key));
            bot.cluster.values().delete(List.of(key));
            new KeysOnlyFolder(folder).attachTo(bot.engine(), List.of(bot.watched()), bot.clock);

            var place = bot.says("alice", "restore keys " + new KeyPattern(key, false).word() + " from " + revision);
            var answer = bot.awaitNotice(notice -> bot.told(place).contains(notice)
                    && (notice instanceof Notice.CardShown || notice instanceof Notice.Refused));

            assertThat(answer).as(answer.text()).isInstanceOf(Notice.CardShown.class);
            bot.approve(((Notice.CardShown) answer).card());
            bot.awaits(RunState.DONE);
            assertThat(bot.cluster.values().list()).containsExactly(key);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--user root:hunter2",
                "--user app+ci:hunter2",
                "--user $USER:hunter2",
                "--user \"root\":\"hunter2\"",
                "--password '-hunter2'",
                "--password='a'\"'\"'hunter2'",
                "--user root:\u043f\u0430\u0440\u043e\u043b\u044c"
            })
    void a_pasted_password_gets_its_warning_and_is_masked_whole(String login) throws InterruptedException {
        var line = "etcdctl " + login + " member remove 8e9e05c52164694d";
        try (var bot = new OutboxBot()) {
            assertThat(bot.reply("alice", line, Addressing.ADDRESSED).text()).contains("has a password in it");
        }
        assertThat(SecretMask.apply(line)).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"vault-secrets", "password-store", "token-0", "vault-token", "one-password"})
    void answers_cards_and_scripts_are_whole_for_any_name_of_a_cluster_and_a_member(String name)
            throws InterruptedException {
        try (var bot = TestBot.unstarted(
                3, clock -> new SimulatedCluster(new ClusterName(name), new SimulatedCluster.Size(3, 0, 1), clock))) {
            bot.configuration.withoutRateLimit();
            bot.start();
            var texts = new ArrayList<String>();
            texts.add(((Notice.PlanPreviewed) bot.reply("alice", "preview add member " + name + " at 10.0.1.4"))
                    .script());
            bot.runs("add member " + name + " at 10.0.1.4");
            bot.awaits(RunState.DONE);
            for (var question : List.of("health", "diagnose", "members", "history")) {
                bot.reply("alice", question);
            }
            for (var told : bot.told("console")) {
                texts.add(told.notice().text());
                if (told.notice() instanceof Notice.CardShown(var card)) {
                    texts.add(PlanPlainText.listCommands(card));
                }
            }

            assertThat(texts.stream()
                            .flatMap(String::lines)
                            .filter(line -> !SecretMask.apply(line).equals(line))
                            .map(SecretMask::apply)
                            .distinct())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TICKET=OPS-4711 approved", "JIRA_KEY=OPS-4711 approved", "of authorization: CHG0012345"})
    void a_reason_is_recorded_whole(String reason) throws InterruptedException {
        try (var bot = new TestBot(3)) {
            var card = bot.card("alice", "restart member 10.0.1.2 because " + reason);

            assertThat(card.plan().ask().reason())
                    .hasValueSatisfying(kept -> assertThat(kept).endsWith(reason.replaceFirst("^of ", "")));
        }
    }
}
