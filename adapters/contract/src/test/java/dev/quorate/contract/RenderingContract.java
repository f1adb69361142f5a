package dev.quorate.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Origin;
import dev.quorate.core.approval.Request;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.delivery.channel.Edit;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.RenderedNotice;
import dev.quorate.core.finding.Report;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.layout.HostJournal;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.layout.TextAttachment;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Sample;
import dev.quorate.core.text.TextEscaper;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests a chat's rendering with 10,000 hostile lines from people and hosts. They must appear as plain text only.
///
/// - `M`: a message of that chat
public abstract class RenderingContract<M> {
    private static final int LINES = Sample.size("hostile.lines", 150, 10_000);
    /// Each line is tried in every third kind of notice. The next lines take the other kinds.
    private static final int WAYS = 3;

    private static final RunId RUN = new RunId("20261122-021140-7f3a91c2");
    private static final Instant POSTED = Instant.parse("2026-11-22T02:11:40Z");

    protected abstract ChatRenderer<M> rendering();

    /// Returns lines that are crafted to act as more than text. They are the same in every test run.
    protected abstract Supplier<String> hostile();

    /// Returns a plan with many kinds of steps.
    protected abstract Plan plan(String reason);

    /// Fails if the chat would do more than show the text, or if the message exceeds one of the chat's limits.
    protected abstract void isSafe(M message);

    /// Returns a text that has all words of the message.
    protected String textOf(M message) {
        return String.valueOf(message);
    }

    @Test
    void the_state_on_top_pushes_no_row_out_of_an_alarm_of_any_length() {
        var state = List.of(Report.Row.headline("Resolved. " + "all is well ".repeat(25)));
        var rows = new ArrayList<>(List.of(Report.Row.headline("down")));
        var hostile = hostile();
        while (rows.size() < 300) {
            rows.add(Report.Row.text("row" + rows.size() + "x " + TextEscaper.truncate(hostile.get(), 40)));
            var alarm = new Notice.Incident(
                    "1", "prod", Notice.Incident.Stage.BEGUN, Report.of(rows), List.of(), Optional.empty());
            var posted = textOf(rendering().renderNotice(alarm).message());
            var edited = new Edit.StateOnTop<M>(state, "Resolved at 02:11:40 UTC.", alarm)
                    .render(rendering())
                    .orElseThrow();

            if (textOf(edited).contains("all is well")) {
                // The short label has room beyond these limits.
                isSafe(edited);
            }
            var facts = Pattern.compile("row\\d+x")
                    .matcher(posted)
                    .results()
                    .map(MatchResult::group)
                    .toList();
            assertThat(facts).isNotEmpty();
            assertThat(textOf(edited)).contains("Resolved").contains(facts);
        }
    }

    @Test
    void no_line_of_a_host_works_or_breaks_a_limit() {
        var hostile = hostile();
        for (var round = 0; round < LINES / 20; round++) {
            var lines = Stream.generate(hostile).limit(20).toList();
            var twice = new ArrayList<>(lines);
            twice.addAll(lines);
            isSafe(rendering().renderLiveLog(about(8), lines, 20 + round));
            isSafe(rendering().renderExcerpt(about(8), lines, lines.size()));
            isSafe(rendering().renderExcerpt(about(8), twice, twice.size()));
            isSafe(rendering()
                    .renderLateLogs(List.of(new HostJournal(about(8), lines), new HostJournal(about(9), twice))));
        }
    }

    @Test
    void no_line_of_a_person_works_or_breaks_a_limit_in_a_thread() {
        var hostile = hostile();
        for (var round = 0; round < LINES; round++) {
            var notices = notices(hostile.get());
            for (var kind = round % WAYS; kind < notices.size(); kind += WAYS) {
                isSafe(rendering().renderNotice(notices.get(kind)));
            }
        }
    }

    @Test
    void no_line_works_or_breaks_a_limit_on_a_card_or_in_a_call() {
        var hostile = hostile();
        var states = List.of(RunState.values());
        for (var round = 0; round < LINES / 5; round++) {
            var card = card(hostile, states.get(round % states.size()));
            isSafe(rendering().renderCard(card));
            isSafe(rendering().renderMention(card, List.of()));
            isSafe(rendering().renderReminder(card, List.of()));
            if (round % 10 == 0) {
                isSafe(rendering().renderNotice(new Notice.PlanPreviewed(card, "")));
            }
        }
    }

    @Test
    void no_line_works_or_breaks_a_limit_in_a_plain_message() {
        var hostile = hostile();
        var fitting = 0;
        for (var round = 0; round < LINES / 5; round++) {
            isSafe(rendering().renderPlain(Line.of(hostile.get().repeat(1 + round % 40) + "."), List.of()));
            var columns = Stream.generate(hostile).limit(2).map(Line::of).toList();
            var part = rendering().tryRenderPlain(MessageLayout.of(List.of(), columns, false, Optional.empty()));
            part.ifPresent(this::isSafe);
            fitting += part.isPresent() ? 1 : 0;
        }
        assertThat(fitting).isGreaterThan(LINES / 20);
    }

    @Test
    void lines_that_share_a_message_stay_harmless() {
        var hostile = hostile();
        var shared = 0;
        for (var round = 0; round < LINES / 5; round++) {
            var both = rendering()
                    .tryJoin(rendering().renderText(hostile.get()), rendering().renderText(hostile.get()));
            both.ifPresent(this::isSafe);
            shared += both.isPresent() ? 1 : 0;
        }
        assertThat(shared).isGreaterThan(LINES / 10);
    }

    protected final Card card(Supplier<String> hostile, RunState state) {
        var asked = plan(hostile.get());
        var plan = new Plan(
                "replace member " + hostile.get(),
                asked.ask(),
                asked.clusterId(),
                asked.versions(),
                asked.observedAt(),
                asked.fingerprint(),
                asked.start(),
                asked.focus(),
                Remarks.notes(List.of(hostile.get())),
                asked.steps());
        var rule = new Rule(2, Set.of("etcd-oncall"), Duration.ofMinutes(15), true, true, false, false);
        var votes = List.<Vote>of(
                new Vote.Yes(
                        "bob", "unix:bob", StoredJson.digestOfNew(plan), POSTED, Optional.empty(), Optional.empty()),
                new Vote.No("carol", "unix:carol", StoredJson.digestOfNew(plan), POSTED, hostile.get()));
        return new Card(
                RUN,
                Request.of(plan, rule, POSTED, Origin.UNKNOWN),
                state,
                Mark.forward(4),
                3,
                votes,
                hostile.get(),
                POSTED.plusSeconds(95),
                Duration.ofMillis(900),
                new Url("http", "10.0.1.1", 2379),
                Card.Now.UNKNOWN);
    }

    private static Notice.HostLines about(int step) {
        return lines(Mark.forward(step), "etcd2.service", List.of());
    }

    private static Notice.HostLines lines(Mark mark, String unit, List<String> lines) {
        return new Notice.HostLines(RUN, "7f3a91c2", mark, new Address("10.0.1.2"), unit, lines);
    }

    private static List<Notice> notices(String line) {
        return List.of(
                new Notice.Refused(new Refusal(RefusalCode.UNSPECIFIED, line, line, line)),
                new Notice.VoteCast(RUN, "7f3a91c2", line, false, line, Notice.Audience.ROOM, RefusalCode.UNSPECIFIED),
                new Notice.RunChanged(RUN, "7f3a91c2", RunState.STOPPED, "stopped: " + line, Optional.empty()),
                new Notice.StepChanged(
                        RUN, "7f3a91c2", Mark.forward(3), Notice.StepState.FAILED, "!!  step 3 of 14: " + line),
                new Notice.HealthSeen("", false, line),
                new Notice.Reported(Reports.quoting(line)),
                new Notice.Answered(line),
                new Notice.Answered(line + "\n" + line),
                new Notice.Timed(
                        new Notice.Answered(line + "\nobserved 02:11:40 UTC " + line + "\n" + line), List.of(POSTED)),
                lines(Mark.back(3), line, List.of(line)),
                new Notice.Broken("", line),
                new Notice.Refused(new Refusal(
                        RefusalCode.UNSPECIFIED,
                        line,
                        line,
                        Remedy.of(List.of(new Cure.ByHand(line, line, line), new Cure.ByHand(line, line))))));
    }

    private void isSafe(RenderedNotice<M> rendered) {
        isSafe(rendered.message());
        rendered.file().map(TextAttachment::text).ifPresent(RenderingContract::isVisible);
    }

    private static void isVisible(String text) {
        assertThat(text.codePoints().filter(c -> c != '\n' && c < 0x20).findFirst())
                .isEmpty();
        assertThat(text).doesNotContain("\u202e", "\u200b", "\u009b");
    }
}
