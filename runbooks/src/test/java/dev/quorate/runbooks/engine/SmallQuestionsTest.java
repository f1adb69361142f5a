package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.layout.MessageSizeLimits;
import dev.quorate.core.layout.NoticeLayout;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.question.Questions;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.OutboxBot;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// `logs`, `snapshots`, `history` and their like, and what must not come out with an answer.
final class SmallQuestionsTest {
    @Test
    void the_answers_after_a_snapshot_a_denial_and_a_wiped_disk() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.interceptor.showLogs();
            var said = new ArrayList<>(List.of(bot.answer("alice", "snapshots"), bot.answer("alice", "history")));
            bot.runs("save snapshot");
            bot.awaits(RunState.DONE);
            bot.clock.advance(Duration.ofHours(5));
            bot.cluster.wipeMemberData(2);
            bot.says("bob", "deny " + bot.plan("replace member 10.0.1.2") + " because not now");
            bot.awaits(RunState.DENIED);
            for (var question :
                    List.of("snapshots", "history", "logs 10.0.1.2", "logs node9", "size", "version", "approvers")) {
                said.add(bot.answer("alice", question));
            }
            bot.cluster.unreachable(3);
            said.add(bot.answer("alice", "logs 10.0.1.3"));
            said.add(bot.answer("eve", "approvers"));
            Golden.matches(
                    "small-questions",
                    String.join("\n\n", said)
                            .replaceAll("\\b[0-9a-f]{8}\\b", "PLAN")
                            .replaceAll("\\d\\d:?\\d\\d:?\\d\\d(?=[ Z.-])", "TIME"));
        }
    }

    @Test
    void history_is_bounded() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            for (var asked = 0; asked < 12; asked++) {
                var plan = bot.plan("save snapshot");
                var told = bot.told();
                bot.says("alice", "withdraw " + plan);
                bot.awaitsAfter(told, RunState.DENIED);
                bot.clock.advance(Duration.ofMinutes(1));
            }
            var history = bot.answer("bob", "history");
            assertThat(history).contains("(10 of 12)");
            assertThat(history.lines().filter(line -> line.contains("  withdrawn  ")))
                    .hasSize(10);
        }
    }

    @Test
    void logs_go_to_the_listed_person_alone_and_their_file_only_where_nobody_else_sees_it()
            throws InterruptedException {
        try (var room = new OutboxBot()) {
            room.interceptor.showLogs();
            assertThat(room.reply("mallory", "logs 10.0.1.2").text())
                    .contains("only to people who are listed")
                    .doesNotContain("discovery");

            var inRoom = reported(room.reply("alice", "logs 10.0.1.2"));
            assertThat(inRoom.audience()).isEqualTo(Notice.Audience.CONFIDENTIAL);
            assertThat(inRoom.text()).contains("discovery failed", "direct message");
            assertThat(inRoom.report().file()).isEmpty();

            var direct = reported(room.reply("alice", "logs 10.0.1.2", Addressing.PRIVATE));
            assertThat(direct.report().file().orElseThrow().text()).containsPattern("(?m)^! .* UTC  discovery failed");
        }
    }

    @Test
    void a_room_gets_the_proof_of_a_cause_and_only_a_listed_asker_gets_raw_lines() throws InterruptedException {
        try (var room = new OutboxBot()) {
            room.interceptor.showLogs();
            assertThat(room.reply("mallory", "diagnose").text()).containsPattern("(?m)^  \\| ");
        }
        try (var room = new OutboxBot()) {
            room.cluster.freeze(3);
            room.interceptor.showLogs();
            var warning = LogLine.ofEtcd(room.clock.now(), "{\"level\":\"error\",\"msg\":\"the moon is wrong\"}");
            room.interceptor.examinesAs = _ -> HostExam.ofLog(List.of(warning));

            var forStranger = reported(room.reply("mallory", "diagnose 10.0.1.3"));
            var forListed = reported(room.reply("alice", "diagnose 10.0.1.3"));
            var excerpts = room.awaitNotice(notice -> notice.audience() == Notice.Audience.CONFIDENTIAL);
            room.awaitEmptyInbox();

            assertThat(List.of(forStranger.text(), forListed.text()))
                    .allMatch(text -> text.contains("only in private"));
            assertThat(excerpts.text()).contains("the moon is wrong");
            assertThat(room.outboxEntries())
                    .filteredOn(told -> told.toString().contains("moon"))
                    .singleElement()
                    .satisfies(told -> assertThat(told.notice()).isEqualTo(excerpts));
            assertThat(room.reply("alice", "diagnose 10.0.1.3", Addressing.PRIVATE)
                            .text())
                    .contains("moon");
            assertThat(room.reply("mallory", "diagnose 10.0.1.3", Addressing.PRIVATE)
                            .text())
                    .doesNotContain("moon");
        }
    }

    private static Notice.Reported reported(Notice notice) {
        return (Notice.Reported) (notice instanceof Notice.Timed timed ? timed.answer() : notice);
    }

    @Test
    void a_long_log_does_not_overflow_into_a_file_that_the_room_would_see() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            var lines = IntStream.range(0, 500)
                    .mapToObj(number -> LogLine.ofEtcd(bot.clock.now(), "error " + number + " x".repeat(number)))
                    .toList();
            var seen = new Observer(bot.clock)
                    .observe(bot.watched().reader(), Purpose.DECISION)
                    .withExam(Examination.NONE.withHosts(Map.of(new Address("10.0.1.2"), HostExam.ofLog(lines))));
            var logs = Questions.all().stream()
                    .filter(question -> question.phrase().head().equals("logs"))
                    .findFirst()
                    .orElseThrow();
            var report = logs.answer(Optional.of(new Target("10.0.1.2")), seen, Planner.NONE)
                    .withoutFile();

            assertThat(report.text()).contains("error 499");
            assertThat(NoticeLayout.of(new Notice.Reported(report), new MessageSizeLimits(2_500, 800, 2_000))
                            .file())
                    .isEmpty();
        }
    }

    @Test
    void a_pasted_password_is_neither_answered_nor_kept() throws InterruptedException {
        try (var room = new OutboxBot()) {
            room.parks();
            for (var secret : List.of(
                    "--user root:s3cret",
                    "--user=\u201croot:my s3cret\u201d",
                    "--password \\\n s3cret",
                    "-u 'root:s3cret'",
                    "--endpoints=https://root:s3cret@h:2379")) {
                room.hears(room.said("alice", "etcdctl " + secret + " alarm disarm", Addressing.ADDRESSED));
            }
            assertThat(room.journal.toStore().inbox().unclaimed())
                    .hasSize(5)
                    .noneMatch(kept -> kept.text().contains("s3cret"));
            room.dies();
            room.returns();
            room.await(() -> room.texts().size() == 5);
            assertThat(room.texts()).allMatch(text -> text.contains("delete the message") && !text.contains("s3cret"));
        }
    }

    @Test
    void talk_that_only_begins_like_a_question_gets_no_answer() {
        try (var room = new OutboxBot()) {
            for (var talk : List.of(
                    "logs look fine to me",
                    "logs attached",
                    "history repeats itself",
                    "help is on the way",
                    "status update",
                    "etcd is down",
                    "replace node2",
                    "etcdctl member list")) {
                room.hears(room.said("alice", talk, Addressing.OVERHEARD));
            }
            room.awaitEmptyInbox();
            assertThat(room.texts()).isEmpty();
        }
    }
}
