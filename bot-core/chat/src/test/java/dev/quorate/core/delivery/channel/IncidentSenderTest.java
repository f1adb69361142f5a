package dev.quorate.core.delivery.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.delivery.ScriptedClient;
import dev.quorate.core.delivery.VirtualDispatcher;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.IncidentTurn;
import dev.quorate.core.notice.IncidentTurn.Kind;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.Notice.Incident.Stage;
import dev.quorate.core.run.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class IncidentSenderTest {

    private static final Place ROOM = new Place("chat:C00000001", "");
    private static final String ALARM = "prod/members/1";

    private final VirtualDispatcher post = new VirtualDispatcher();
    private final Instant start = post.clock.now();

    private void tells(int second, Kind kind, Stage stage, String text) {
        var report = Report.of(List.of(Report.Row.headline(text), Report.Row.quote("evidence of " + text)))
                .attaching(new Report.Attachment("timeline.md", "Timeline", "all of it"));
        var turn = new IncidentTurn(ALARM, text, kind, start.plusSeconds(second), text, text);
        post.at(
                Duration.ofSeconds(second),
                ROOM,
                new Notice.Incident(ALARM, "prod", stage, report, List.of(), Optional.of(turn)));
    }

    private void tellsANight() {
        tells(0, Kind.ALARM, Stage.BEGUN, "down");
        tells(100, Kind.NEWS, Stage.BEGUN, "no quorum");
        tells(200, Kind.NOTE, Stage.CHANGED, "taken");
        tells(300, Kind.DETAIL, Stage.CHANGED, "quorum again");
        tells(400, Kind.NEWS, Stage.OVER, "over");
        tells(400, Kind.FILE, Stage.OVER, "over");
    }

    private List<ScriptedClient.Standing> inChannel() {
        return post.chat.standing().stream()
                .filter(message -> message.thread.isEmpty())
                .toList();
    }

    private List<String> firstLinesInThread() {
        return post.chat.standing().stream()
                .filter(message -> message.thread.equals(Optional.of(inChannel().getFirst().ts)))
                .map(message -> message.texts.getFirst().lines().findFirst().orElseThrow())
                .toList();
    }

    @ParameterizedTest
    @EnumSource(ScriptedClient.Fate.class)
    void each_turn_is_one_message_whatever_happens_to_any_call(ScriptedClient.Fate fate) {
        for (var failing = 0; failing < 13; failing++) {
            var night = new IncidentSenderTest();
            var calls = new AtomicInteger(failing);
            night.post.chat.script(_ -> calls.getAndDecrement() == 0 ? fate : ScriptedClient.Fate.WELL);
            night.tellsANight();
            night.post.run(Duration.ofMinutes(20));
            night.hasTheWholeNight();
        }
    }

    private void hasTheWholeNight() {
        assertThat(inChannel())
                .map(ScriptedClient.Standing::text)
                .satisfiesExactly(
                        alarm -> assertThat(alarm)
                                .startsWith("02:18:20 UTC over")
                                .contains("outdated", "evidence of down"),
                        worse -> assertThat(worse)
                                .contains("Outdated since 02:16:40", "02:13:20 UTC no quorum", "evidence of no quorum"),
                        end -> assertThat(end).startsWith("02:18:20 UTC over").doesNotContainIgnoringCase("outdated"));
        assertThat(firstLinesInThread())
                .containsExactly(
                        "02:13:20 UTC no quorum",
                        "02:15:00 UTC taken",
                        "02:16:40 UTC quorum again",
                        "02:18:20 UTC over",
                        "file timeline.md");
        assertThat(post.chat.standing())
                .allSatisfy(
                        message -> assertThat(message.texts).allMatch(text -> text.endsWith(message.texts.getFirst())));
        assertThat(post.outbox.pending("chat", 0, 10)).isEmpty();
    }

    @Test
    void a_turn_that_a_crashed_watch_tells_again_is_posted_once() {
        tells(0, Kind.ALARM, Stage.BEGUN, "down");
        tells(10, Kind.ALARM, Stage.BEGUN, "down");
        tells(20, Kind.NEWS, Stage.BEGUN, "no quorum");
        tells(30, Kind.NEWS, Stage.BEGUN, "no quorum");
        post.run(Duration.ofMinutes(2));

        assertThat(inChannel()).hasSize(2);
    }

    @Test
    void a_chat_that_was_away_gets_one_account_and_no_alarm_for_what_is_over() {
        post.chat.script(_ -> ScriptedClient.Fate.UNREACHED);
        tellsANight();
        post.run(Duration.ofMinutes(8));
        post.chat.script(_ -> ScriptedClient.Fate.WELL);
        post.run(Duration.ofMinutes(20));

        assertThat(inChannel())
                .singleElement()
                .satisfies(message -> assertThat(message.texts)
                        .singleElement()
                        .asString()
                        .startsWith("02:18:20 UTC over")
                        .containsSubsequence("02:11:40 UTC down", "02:13:20 UTC no quorum", "taken", "quorum again"));
        assertThat(firstLinesInThread()).containsExactly("file timeline.md");
        assertThat(post.outbox.pending("chat", 0, 10)).isEmpty();
    }

    @Test
    void a_long_account_lists_its_first_and_last_turns_and_counts_the_others() {
        post.chat.script(_ -> ScriptedClient.Fate.UNREACHED);
        tells(0, Kind.ALARM, Stage.BEGUN, "state 1");
        for (var turn = 2; turn <= 11; turn++) {
            tells(turn, Kind.DETAIL, Stage.CHANGED, "state " + turn);
        }
        tells(20, Kind.NEWS, Stage.OVER, "over");
        post.run(Duration.ofMinutes(8));
        post.chat.script(_ -> ScriptedClient.Fate.WELL);
        post.run(Duration.ofMinutes(20));

        assertThat(inChannel())
                .singleElement()
                .extracting(ScriptedClient.Standing::text)
                .asString()
                .containsSubsequence("state 1", "state 4", "3 more turns are not listed.", "state 8", "state 11")
                .doesNotContain("state 5", "state 6", "state 7", "postmortem");
    }

    @Test
    void a_refused_edit_leaves_the_alarm_as_it_is_and_holds_up_no_turn() {
        post.chat.refuse("utdated", new Result.Refused<>("blocked", "", Result.Scope.UNCLEAR));
        tellsANight();
        post.run(Duration.ofMinutes(20));

        assertThat(inChannel())
                .hasSize(3)
                .allSatisfy(message -> assertThat(message.texts).hasSize(1));
        assertThat(post.outbox.pending("chat", 0, 10)).isEmpty();
    }

    @Test
    void a_report_is_outdated_while_a_later_turn_is_held_back() {
        tells(0, Kind.ALARM, Stage.BEGUN, "no quorum");
        tells(10, Kind.HELD, Stage.OVER, "over");
        post.run(Duration.ofSeconds(15));
        assertThat(inChannel().getFirst().text())
                .startsWith("02:11:50 UTC over")
                .contains("It is outdated.");

        tells(20, Kind.STATE, Stage.CHANGED, "no quorum");
        post.run(Duration.ofMinutes(1));
        assertThat(post.chat.standing())
                .singleElement()
                .extracting(ScriptedClient.Standing::text)
                .asString()
                .doesNotContain("outdated");
    }

    @Test
    void a_turn_that_its_thread_refuses_goes_into_the_channel_whole() {
        tells(0, Kind.ALARM, Stage.BEGUN, "down");
        tells(10, Kind.DETAIL, Stage.CHANGED, "another cause");
        post.run(Duration.ofSeconds(5));
        post.chat.closeThreads();
        post.run(Duration.ofMinutes(1));

        assertThat(inChannel())
                .hasSize(2)
                .last()
                .extracting(ScriptedClient.Standing::text)
                .asString()
                .contains("evidence of another cause");
    }

    @Test
    void a_turn_whose_alarm_this_channel_never_got_begins_the_thread() {
        tells(0, Kind.DETAIL, Stage.CHANGED, "another cause");
        tells(40, Kind.NEWS, Stage.OVER, "over");
        post.run(Duration.ofMinutes(2));
        assertThat(inChannel()).hasSize(2);
        assertThat(inChannel().getFirst().text())
                .startsWith("02:12:20 UTC over")
                .contains("another cause");
    }
}
