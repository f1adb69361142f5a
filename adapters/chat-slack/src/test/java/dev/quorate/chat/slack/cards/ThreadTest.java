package dev.quorate.chat.slack.cards;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import dev.quorate.contract.Reports;
import dev.quorate.core.delivery.chat.RenderedNotice;
import dev.quorate.core.layout.FullPlanLayout;
import dev.quorate.core.layout.HostOutputLayout;
import dev.quorate.core.layout.Scenes;
import dev.quorate.core.layout.ScenesOfRun;
import dev.quorate.core.layout.TextAttachment;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests what the thread below a card shows.
final class ThreadTest {
    private static final SlackRenderer RENDERING = new SlackRenderer(Optional.empty());
    private static final String PLAN = "7f3a91c2";

    @Test
    void each_kind_of_line_is_written_as_its_golden_file_says() {
        var lines = new JsonArray();
        notices().forEach(notice -> {
            var message = RENDERING.renderNotice(notice).message();
            RenderedJson.isWithinLimits(message);
            lines.add(RenderedJson.of(message));
        });
        RenderedJson.matches("thread", lines);
    }

    @Test
    void a_step_begins_with_what_became_of_it() {
        var line = new Notice.StepChanged(
                Scenes.RUN, PLAN, Mark.forward(3), Notice.StepState.VERIFIED, "ok  step 3 of 14: member is gone");
        assertThat(SlackCardTest.read(RENDERING.renderNotice(line).message()))
                .isEqualTo("Verified: step 3 of 14: member is gone");
    }

    @Test
    void a_preview_has_no_buttons_and_the_whole_plan_as_a_file() {
        var card = Scenes.waiting(Scenes.replace(), Scenes.ONE);
        var preview = new Notice.PlanPreviewed(card, "");
        var rendered = RENDERING.renderNotice(preview);
        RenderedJson.isWithinLimits(rendered.message());
        assertThat(RenderedJson.of(rendered.message()).toString()).doesNotContain("\"actions\"");
        assertThat(rendered.file()).contains(FullPlanLayout.toAttachment(preview));
        assertThat(FullPlanLayout.toAttachment(card).text())
                .contains(
                        "install -D /dev/null /run/systemd/system.control/etcd2.service",
                        "ETCD_INITIAL_CLUSTER_STATE=existing");
    }

    @Test
    void a_long_answer_is_a_file_too() {
        var text = String.join(
                "\n", IntStream.range(0, 900).mapToObj(at -> "line " + at).toList());
        var rendered = RENDERING.renderNotice(new Notice.Answered(text));
        RenderedJson.isWithinLimits(rendered.message());
        assertThat(rendered.file().map(TextAttachment::text)).contains(text + "\n");
    }

    @Test
    void only_member_ids_are_mentioned() {
        var card = Scenes.waiting(Scenes.replace(), Scenes.ONE);
        var call = RENDERING.renderMention(card, List.of("U024BE7LH", "W02", "!here", "S1", "U1|x"));
        RenderedJson.isWithinLimits(call);
        assertThat(call.text()).contains("<@U024BE7LH> <@W02>").doesNotContain("here>", "<@S1", "|x");
        assertThat(RenderedJson.of(call).get("blocks").toString())
                .contains("\"user_id\":\"U024BE7LH\"", "\"user_id\":\"W02\"")
                .doesNotContain("S1");
        assertThat(RENDERING.renderReminder(card, List.of("U1")).text()).contains("Reminder: plan", "<@U1>");
    }

    @Test
    void the_live_tail_shows_the_last_lines_and_counts_the_others() {
        var lines = lines(40);
        var live = RENDERING.renderLiveLog(Scenes.about(8), lines, 412);
        RenderedJson.isWithinLimits(live);
        RenderedJson.matches("tail-live", RenderedJson.of(live));
        assertThat(SlackCardTest.read(live))
                .contains("the last 15 of 412 lines", "| line 40")
                .doesNotContain("| line 25\n");
    }

    @Test
    void an_excerpt_has_the_end_and_the_file_has_everything() {
        var excerpt = excerpt(Scenes.about(8), lines(412));
        RenderedJson.isWithinLimits(excerpt.message());
        assertThat(SlackCardTest.read(excerpt.message()))
                .contains("412 lines")
                .endsWith("| line 412 (and more like it)");
        var file = excerpt.file().orElseThrow();
        var body = String.join("\n", lines(412)) + "\n";
        assertThat(file.fileName()).isEqualTo("plan-7f3a91c2-step-8-10.0.1.2.log");
        assertThat(file.text())
                .isEqualTo(body + "# 412 lines of etcd2.service on 10.0.1.2; SHA-256 of the lines above: "
                        + Sha256.of(body) + "\n");
    }

    private static List<String> lines(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(at -> "line " + at).toList();
    }

    private static List<Notice> notices() {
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
                new Notice.HealthSeen(
                        Scenes.RUN.value(),
                        false,
                        "health: 2 of 3 members up, can lose 0, down: 10.0.1.2, leader 10.0.1.1"),
                new Notice.Answered("prod-eu is healthy\n  healthy  10.0.1.1\n  healthy  10.0.1.3"),
                new Notice.Reported(Reports.quoting("no space left on device")),
                new Notice.Broken(
                        "",
                        "My own database (not etcd's) failed while I answered this: database or disk is full. Check"
                                + " its disk. Then ask `status` to see whether this was recorded."));
    }

    private static RenderedNotice<SlackMessage> excerpt(Notice.HostLines about, List<String> all) {
        return BlockWriter.toRenderedNotice(HostOutputLayout.excerpt(about, all, SlackLimits.LAYOUT_LIMITS));
    }

    @Test
    void errors_come_once_for_each_kind() {
        var all = new ArrayList<>(lines(40));
        all.addAll(9, List.of("panic: index 7 is out of range", "panic: index 8 is out of range"));
        assertThat(SlackCardTest.read(excerpt(Scenes.about(8), all).message()))
                .containsSubsequence("Here are the errors:", "index 7", "more like it")
                .doesNotContain("index 8");
    }
}
