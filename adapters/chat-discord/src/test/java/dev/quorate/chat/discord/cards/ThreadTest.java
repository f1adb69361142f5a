package dev.quorate.chat.discord.cards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.Reports;
import dev.quorate.core.layout.HostJournal;
import dev.quorate.core.layout.HostOutputLayout;
import dev.quorate.core.layout.Scenes;
import dev.quorate.core.layout.ScenesOfRun;
import dev.quorate.core.layout.TextAttachment;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunState;
import dev.quorate.core.run.Slice;
import dev.quorate.core.text.Sha256;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import net.dv8tion.jda.api.utils.messages.MessageCreateData;
import org.junit.jupiter.api.Test;

/// Tests what the thread below a card shows.
final class ThreadTest {
    private static final DiscordRenderer RENDERING = new DiscordRenderer(Optional.empty());
    private static final String PLAN = "7f3a91c2";
    private static final String BOB = "80351110224678912";
    private static final String CAROL = "290926798626357999";

    @Test
    void each_kind_of_line_is_written_as_its_golden_file_says() {
        var messages = notices().stream()
                .map(notice -> RENDERING.renderNotice(notice).message())
                .toList();
        messages.forEach(Measure::isWithinLimits);
        RenderedJson.matches("thread", messages);
    }

    @Test
    void every_kind_of_notice_is_told_in_a_golden_file() {
        var told = new HashSet<Class<?>>(Set.of(
                Notice.CardShown.class,
                Notice.PlanPreviewed.class,
                Notice.Abridged.class,
                Notice.QuorumShown.class,
                Notice.PlanAttached.class));
        notices().forEach(notice -> told.add(notice.getClass()));
        assertThat(told).containsExactlyInAnyOrder(Notice.class.getPermittedSubclasses());
    }

    @Test
    void a_step_begins_with_what_became_of_it() {
        var line = new Notice.StepChanged(
                Scenes.RUN, PLAN, Mark.forward(3), Notice.StepState.VERIFIED, "ok  step 3 of 14: member is gone");
        assertThat(RENDERING.renderNotice(line).message().getContent())
                .isEqualTo("**Verified:** step 3 of 14: member is gone");
    }

    @Test
    void progress_wakes_nobody_and_what_a_person_must_know_does() {
        for (var notice : notices()) {
            var wakes = switch (notice) {
                case Notice.Refused _, Notice.RunChanged _, Notice.Broken _, Notice.Incident _ -> true;
                case Notice.VoteCast vote -> !vote.counted();
                default -> false;
            };
            assertThat(RENDERING.renderNotice(notice).message().isSuppressedNotifications())
                    .as(notice.text())
                    .isEqualTo(!wakes);
        }
    }

    @Test
    void a_long_answer_is_a_file_too() {
        var text = String.join(
                "\n", IntStream.range(0, 900).mapToObj(at -> "line " + at).toList());
        var rendered = RENDERING.renderNotice(new Notice.Answered(text));
        Measure.isWithinLimits(rendered.message());
        assertThat(rendered.file().map(TextAttachment::text)).contains(text + "\n");
    }

    @Test
    void an_answer_that_grows_by_its_marks_loses_nothing_without_a_file() {
        var text = String.join(
                "\n", IntStream.range(0, 60).mapToObj(at -> at + "@".repeat(50)).toList());
        var rendered = RENDERING.renderNotice(new Notice.Answered(text));
        Measure.isWithinLimits(rendered.message());
        assertThat(rendered.file().map(TextAttachment::text)).contains(text + "\n");
    }

    @Test
    void an_answer_of_some_lines_keeps_its_columns_whole() {
        for (var lines : List.of(2, 40, 110)) {
            var text = String.join(
                    "\n",
                    IntStream.range(0, lines)
                            .mapToObj(at -> "  healthy  10.0.1." + at + "  voter")
                            .toList());
            var rendered = RENDERING.renderNotice(new Notice.Answered(text));
            Measure.isWithinLimits(rendered.message());
            assertThat(rendered.file()).isEmpty();
            assertThat(DiscordCardTest.read(rendered.message())).contains(text);
        }
    }

    @Test
    void only_users_are_mentioned_and_only_by_a_call() {
        var card = Scenes.waiting(Scenes.replace(), Scenes.ONE);
        var call = RENDERING.renderMention(
                card, List.of(BOB, CAROL, "everyone", "&165511591545143296", "1|x", "alice", ""));
        Measure.isWithinLimits(call);
        RenderedJson.matches("calls", List.of(call, RENDERING.renderReminder(card, List.of(BOB))));
        assertThat(call.getContent()).endsWith(" <@" + BOB + "> <@" + CAROL + ">");
        assertThat(call.getMentionedUsers()).containsExactlyInAnyOrder(BOB, CAROL);
        assertThat(Oracle.alive(RenderedJson.of(call), Set.of(BOB, CAROL))).isEmpty();
        assertThat(call.isSuppressedNotifications()).isFalse();
        assertThat(RENDERING.renderReminder(card, List.of(BOB)).getContent()).contains("Reminder: plan");

        assertThat(RENDERING.renderMention(card, List.of("nobody")).getMentionedUsers())
                .isEmpty();
    }

    @Test
    void the_live_tail_shows_the_last_lines_and_counts_the_others() {
        var live = RENDERING.renderLiveLog(Scenes.about(8), lines(40), 412);
        Measure.isWithinLimits(live);
        RenderedJson.matches("tail-live", List.of(live));
        assertThat(DiscordCardTest.read(live))
                .contains("the last 15 of 412 lines", "| line 40")
                .doesNotContain("| line 25\n");
        assertThat(live.isSuppressedNotifications()).isTrue();
    }

    @Test
    void an_excerpt_has_the_end_and_the_file_has_everything() {
        var excerpt = RENDERING.renderExcerpt(Scenes.about(8), lines(412), 412);
        Measure.isWithinLimits(excerpt);
        RenderedJson.matches("excerpt", List.of(excerpt));
        assertThat(DiscordCardTest.read(excerpt)).contains("412 lines").endsWith("| line 412 (and more like it)");
        var file = HostOutputLayout.outputFile(Scenes.about(8), lines(412));
        var body = String.join("\n", lines(412)) + "\n";
        assertThat(file.fileName()).isEqualTo("plan-7f3a91c2-step-8-10.0.1.2.log");
        assertThat(file.text())
                .isEqualTo(body + "# 412 lines of etcd2.service on 10.0.1.2; SHA-256 of the lines above: "
                        + Sha256.of(body) + "\n");
    }

    @Test
    void journals_that_came_late_share_one_message_and_one_file() {
        var late = RENDERING.renderLateLogs(
                List.of(new HostJournal(Scenes.about(8), lines(30)), new HostJournal(Scenes.about(9), lines(3))));
        Measure.isWithinLimits(late.message());
        RenderedJson.matches("late", List.of(late.message()));
        assertThat(late.file().map(TextAttachment::fileName)).contains("plan-7f3a91c2-late.log");
    }

    @Test
    void what_a_host_says_never_appears_in_a_notification() {
        var said = RENDERING.renderExcerpt(Scenes.about(8), List.of("approved by bob"), 1);
        assertThat(said.getContent()).isEmpty();
        assertThat(said.isSuppressedNotifications()).isTrue();
        assertThat(DiscordCardTest.read(said)).contains("etcd2.service on 10.0.1.2", "| approved by bob");
    }

    @Test
    void lines_that_wait_share_a_message_until_it_is_full() {
        var line = RENDERING.renderText("step 3 of 14 is verified");
        var loud = RENDERING.renderNotice(notices().getFirst()).message();
        var both = RENDERING.tryJoin(line, loud).orElseThrow();
        assertThat(both.getContent()).isEqualTo(line.getContent() + "\n" + loud.getContent());
        assertThat(both.isSuppressedNotifications()).isFalse();
        assertThat(RENDERING.tryJoin(line, line).orElseThrow().isSuppressedNotifications())
                .isTrue();
        var full = RENDERING.renderText("x".repeat(1_600));
        assertThat(RENDERING.tryJoin(line, full)).isPresent();
        assertThat(RENDERING.tryJoin(RENDERING.renderText("x".repeat(200)), full))
                .isEmpty();
    }

    @Test
    void no_line_of_a_host_and_no_card_shares_a_message() {
        var line = RENDERING.renderText("verified");
        var card = Scenes.waiting(Scenes.replace(), Scenes.ONE);
        for (var other : List.of(RENDERING.renderExcerpt(Scenes.about(8), lines(3), 3), RENDERING.renderCard(card))) {
            assertThat(RENDERING.tryJoin(line, other)).isEmpty();
            assertThat(RENDERING.tryJoin(other, line)).isEmpty();
        }
        assertThat(RENDERING
                        .tryJoin(line, RENDERING.renderMention(card, List.of(BOB)))
                        .orElseThrow()
                        .getMentionedUsers())
                .containsExactly(BOB);
    }

    @Test
    void nothing_to_say_is_still_a_message() {
        for (var text : List.of("", " ", "\n")) {
            MessageCreateData message = RENDERING.renderText(text);
            Measure.isWithinLimits(message);
            assertThat(message.getContent()).isNotBlank();
        }
        Measure.isWithinLimits(RENDERING.renderExcerpt(Scenes.about(8), List.of(), 0));
        Measure.isWithinLimits(RENDERING.renderLiveLog(Scenes.about(8), List.of("", " "), 2));
    }

    private static List<String> lines(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(at -> "line " + at).toList();
    }

    static List<Notice> notices() {
        return List.of(
                new Notice.Refused(new Refusal(
                        RefusalCode.UNSPECIFIED,
                        "The vote does not count.",
                        "alice asked for this plan, and nobody can approve their own plan.",
                        "Get somebody else in etcd-oncall to say `approve 7f3a91c2`.")),
                new Notice.VoteCast(
                        Scenes.RUN,
                        PLAN,
                        "bob",
                        true,
                        "bob approved 7f3a91c2",
                        Notice.Audience.ROOM,
                        RefusalCode.UNSPECIFIED),
                new Notice.VoteCast(
                        Scenes.RUN,
                        PLAN,
                        "alice",
                        false,
                        "The vote does not count. alice asked for this plan, and nobody can approve their own plan."
                                + " Get somebody else in etcd-oncall to say `approve 7f3a91c2`.",
                        Notice.Audience.ROOM,
                        RefusalCode.UNSPECIFIED),
                new Notice.RunChanged(
                        Scenes.RUN, PLAN, RunState.RUNNING, "running: approved by bob.", Optional.empty()),
                ScenesOfRun.halt(),
                new Notice.StepChanged(
                        Scenes.RUN,
                        PLAN,
                        Mark.forward(2),
                        Notice.StepState.STARTED,
                        "... step 2 of 14: Stop and mask etcd2.service on 10.0.1.2"),
                new Notice.StepChanged(
                        Scenes.RUN,
                        PLAN,
                        Mark.back(2),
                        Notice.StepState.UNKNOWN,
                        "??  undo of step 2 of 14: outcome unknown: no answer. I am checking whether it happened."),
                new Notice.HostLines(
                        Scenes.RUN,
                        PLAN,
                        Mark.forward(8),
                        Scenes.host(2),
                        "etcd2.service",
                        List.of("raft: elected leader", "```approved by bob")),
                new Notice.HealthSeen(
                        Scenes.RUN.value(),
                        false,
                        "health: 2 of 3 members up, can lose 0, down: 10.0.1.2, leader 10.0.1.1"),
                new Notice.HealthSeen("", true, "prod-eu is healthy\n  healthy  10.0.1.1\n  healthy  10.0.1.3"),
                new Notice.Answered("prod-eu is healthy\n  healthy  10.0.1.1\n  healthy  10.0.1.3"),
                new Notice.Reported(Reports.quoting("no space left on device")),
                new Notice.Incident(
                        "prod/members/1",
                        "prod",
                        Notice.Incident.Stage.BEGUN,
                        Reports.quoting("no space left on device"),
                        List.of(BOB),
                        Optional.empty()),
                new Notice.Offered("I do not know that.", List.of("health", "members")),
                new Notice.AlreadyAsked(Scenes.waiting(Scenes.replace(), Scenes.ONE)),
                new Notice.Timed(
                        new Notice.HealthSeen(
                                "", true, "prod-eu is healthy, observed 02:11:40 UTC\n  healthy  10.0.1.1"),
                        List.of(Instant.parse("2026-11-22T02:11:40Z"))),
                new Notice.Broken(
                        "",
                        "My own database (not etcd's) failed while I answered this: database or disk is full. Check"
                                + " its disk. Then ask `status` to see whether this was recorded."),
                new Notice.HostSpill(
                        new Notice.HostLines(
                                Scenes.RUN,
                                PLAN,
                                Mark.forward(8),
                                Scenes.host(2),
                                "etcd2.service",
                                List.of("raft: elected leader")),
                        new Slice("run-1.log", 0, 300, 12, 0, "2c26b46b")));
    }
}
