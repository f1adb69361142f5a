package dev.quorate.core.notice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.run.SampleRuns;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Every event of every run can be reported in text that is clear without context.
class EventNoticesTest {
    static Stream<String> walks() {
        var ends = Arrays.stream(RunState.values()).filter(RunState::isOver).map(state -> "closed:" + state.label());
        return Stream.concat(
                ends.flatMap(end -> Stream.of(end, "permitted did:1 did:2 did:3 " + end)),
                Stream.of(
                        "refused voted lapsed voted permitted intended:1 advanced:1 acted:1 heard:1 spilled:1"
                                + " verified:1 intended:2 unknown:2 notdone:2",
                        "permitted did:1 intended:2 deferred:2 did:2 stop stopped resumed intended:3 acted:3 invain:3",
                        "permitted did:1 intended:2 failed:2 needsperson retry parked recovered did:2",
                        "permitted stop stopped abort",
                        "permitted did:1 did:2 did:3 did:4 did:5 stop stopped abort failed:-5 needsperson abort"
                                + " failed:-4 skipped:-4",
                        "permitted did:1 did:2 did:3 did:4 did:5 stop stopped abort did:-5 intended:-4 unknown:-4"
                                + " notdone:-4 deferred:-4 failed:-4 needsperson abort did:-4 closed:failed",
                        "permitted did:1 did:2 rebooted stop stopped abort did:-2 did:-1 closed:failed",
                        "permitted did:1 did:2 did:3 did:4 did:5 did:6 did:7 needsperson retry closed:done"));
    }

    private static List<Notice> told(List<RunEntry> entries, int count) {
        var progress = RunProgress.of(entries.subList(0, count));
        return EventNotices.of(entries.get(count - 1).event(), progress, Scene.client(1), AuditCheckpoint.EMPTY);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("walks")
    void every_event_is_told_in_words_that_are_not_empty(String walk) {
        var entries = SampleRuns.entries(walk);
        for (var count = 1; count <= entries.size(); count++) {
            assertThat(told(entries, count))
                    .allSatisfy(notice -> assertThat(notice.text())
                            .isNotBlank()
                            .doesNotContain("null", "Optional[", "Mark[", "Exception"));
            var progress = RunProgress.of(entries.subList(0, count));
            assertThat(EventNotices.statusLine(progress)).contains(SampleRuns.RUN.value());
            assertThat(HaltedRunText.of(progress)).endsWith(".");
            assertThat(HaltedRunText.describeOpenRun(progress)).endsWith(".");
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("walks")
    void a_terminal_gets_every_line_and_shows_those_of_a_thread(String walk) {
        var entries = SampleRuns.entries(walk);
        for (var count = 2; count <= entries.size(); count++) {
            var event = entries.get(count - 1).event();
            var before = RunProgress.of(entries.subList(0, count - 1));
            var now = RunProgress.of(entries.subList(0, count));
            var told = told(entries, count);
            var abridged = ThreadNoticeFilter.abridgeForTerminal(event, before, now, told);
            assertThat(abridged)
                    .map(notice -> notice instanceof Notice.Abridged(var whole, _) ? whole : notice)
                    .isEqualTo(told);
            var inThread = ThreadNoticeFilter.select(event, before, now, "unix", told).stream()
                    .filter(notice -> !(notice instanceof Notice.PlanAttached))
                    .toList();
            assertThat(shown(abridged)).isEqualTo(shown(inThread));
        }
    }

    private static List<String> shown(List<Notice> notices) {
        return notices.stream()
                .map(notice -> notice instanceof Notice.Abridged(_, var brief) ? brief : notice.text())
                .map(text -> text.replace("\nhealth: ", " "))
                .filter(text -> !text.isEmpty())
                .toList();
    }

    @Test
    void no_kind_of_event_is_without_a_sample_here() {
        var walked = walks().flatMap(walk -> SampleRuns.entries(walk).stream())
                .map(entry -> entry.event().getClass().getSimpleName())
                .collect(Collectors.toSet());
        assertThat(RunEvent.class.getPermittedSubclasses())
                .extracting(Class::getSimpleName)
                .allMatch(walked::contains);
    }

    @Test
    void a_run_reads_as_lines_that_a_tired_person_understands() {
        var entries = SampleRuns.entries("voted permitted did:1 intended:2 unknown:2 verified:2 stop stopped");
        var lines = IntStream.rangeClosed(1, entries.size())
                .boxed()
                .flatMap(count -> told(entries, count).stream())
                .filter(notice -> !(notice instanceof Notice.CardShown))
                .map(Notice::text)
                .map(line -> line.replace(SampleRuns.request().digest().brief(), "DIGEST"))
                .toList();
        assertThat(lines)
                .containsExactly(
                        "bob approved DIGEST",
                        "running: approved by bob.",
                        "... step 1 of 7: Save a snapshot",
                        "ok  step 1 of 7: Saved a snapshot from 10.0.1.3. Verified: proven",
                        "health: 2 of 3 members up, can lose 0. 10.0.1.2 is down. The leader is 10.0.1.1.",
                        "... step 2 of 7: Stop and mask etcd2.service",
                        "??  step 2 of 7: outcome unknown: no answer. I am checking whether it happened.",
                        "ok  step 2 of 7: Stopped and masked etcd2.service on 10.0.1.2. Verified: proven",
                        "health: 2 of 3 members up, can lose 0. 10.0.1.2 is down. The leader is 10.0.1.1.",
                        "bob asked to stop: I will stop after the current step.",
                        "stopped: Nothing has been changed.");
    }

    /// A snapshot may take long, and nothing is half done without it.
    @Test
    void who_says_stop_reads_what_becomes_of_the_step_that_runs() {
        assertThat(told(SampleRuns.entries("permitted intended:1 stop"), 4)
                        .getFirst()
                        .text())
                .isEqualTo("bob asked to stop: I am canceling the snapshot.");
        assertThat(told(SampleRuns.entries("permitted did:1 intended:2 stop"), 7)
                        .getFirst()
                        .text())
                .isEqualTo("bob asked to stop: I will stop after the current step.");
    }

    @Test
    void what_a_stop_leaves_names_the_steps_done_and_the_point_passed() {
        assertThat(HaltedRunText.of(SampleRuns.progress("permitted did:1"))).isEqualTo("Nothing has been changed.");
        assertThat(HaltedRunText.of(SampleRuns.progress("permitted did:1 did:2 did:3")))
                .isEqualTo("I have completed 3 of 7 steps. Step 3 (Remove member " + Scene.id(2)
                        + ") cannot be undone: a removed member can only rejoin as a"
                        + " new one. Health at my last check: 2 of 3 members up, can lose 0.");
        assertThat(HaltedRunText.describeContinuation(SampleRuns.progress("permitted did:1 did:2 did:3"), "resume"))
                .isEqualTo("`resume` continues with step 4 (Set the data aside).");
    }

    @Test
    void a_stop_says_once_what_each_command_does() {
        assertThat(HaltedRunText.describeStop(SampleRuns.progress("permitted did:1")))
                .isEqualTo("""
                    Nothing has been changed.
                    `resume` continues with step 2 (Stop and mask etcd2.service).
                    `abort` ends the run.\
                    """);
        var back = SampleRuns.progress("permitted did:1 did:2 stop stopped abort stop stopped");
        assertThat(List.of(HaltedRunText.describeStop(back), HaltedRunText.describeAbort(back)))
                .allMatch(text -> text.endsWith("Saying `abort` again also continues the rollback."));
    }

    @Test
    void the_result_of_an_undo_is_told_apart_from_its_step() {
        var entries = SampleRuns.entries("permitted did:1 did:2 stop stopped abort did:-2");
        assertThat(told(entries, entries.size()).getFirst().text())
                .isEqualTo("ok  undo of step 2 of 7: I undid \"Stop and mask etcd2.service\" as far as I could. Result:"
                        + " proven");
        var further = SampleRuns.entries("permitted did:1 did:2 did:3 did:4 stop stopped abort did:-4");
        assertThat(told(further, further.size()).getFirst().text())
                .isEqualTo("ok  undo of step 4 of 7: Undid \"Set the data aside\". Verified: proven");
    }

    @Test
    void findings_of_a_halt_say_why_they_are_posted() {
        var entries = SampleRuns.entries("permitted did:1 did:2 rebooted");
        assertThat(told(entries, entries.size()).getFirst().text())
                .isEqualTo("I looked for the reason why this run cannot continue, and found this:\n\n"
                        + "10.0.1.2 is unwell.");
    }

    /// An abort may have a cost, so the bot reports that before somebody orders one.
    @Test
    void what_an_abort_would_begin_with_is_told() {
        assertThat(HaltedRunText.describeAbort(SampleRuns.progress("permitted did:1")))
                .isEmpty();
        assertThat(HaltedRunText.describeAbort(SampleRuns.progress("permitted did:1 did:2 intended:3 failed:3")))
                .isEqualTo(" `abort` will start etcd on 10.0.1.2 again. That undoes step 2 and ends the run.");
        assertThat(HaltedRunText.describeAbort(SampleRuns.progress("permitted did:1 did:2 did:3")))
                .isEqualTo(
                        " `abort` ends the run here: the completed steps stay in effect, and the others do not run.");
        assertThat(HaltedRunText.describeFirstAbort(SampleRuns.progress("permitted did:1 did:2 stop stopped abort")))
                .isEmpty();
    }

    @Test
    void a_halt_on_the_way_back_counts_only_the_steps_still_in_effect() {
        var back = "permitted did:1 did:2 did:3 did:4 did:5 stop stopped abort did:-5 intended:-4 failed:-4";
        assertThat(HaltedRunText.of(SampleRuns.progress(back)))
                .startsWith("The rollback is not finished: 4 of 7 steps are still in effect.");
        assertThat(HaltedRunText.describeContinuation(SampleRuns.progress(back), "retry"))
                .isEqualTo("`retry` continues the rollback by undoing step 4 (Set the data aside).");
        assertThat(EventNotices.statusLine(SampleRuns.progress(back))).contains(", undo of step 4 of 7: refused");
        assertThat(HaltedRunText.of(SampleRuns.progress("permitted did:1 did:2 stop stopped abort did:-2 did:-1")))
                .isEqualTo("All steps are undone. Health at my last check: 2 of 3 members up, can lose 0.");
        assertThat(HaltedRunText.of(SampleRuns.progress(
                        "permitted did:1 did:2 stop stopped abort intended:-2 failed:-2 needsperson" + " abort")))
                .startsWith(
                        "The rollback is not finished: 1 of 7 steps is still in effect. Earlier, I skipped the undo of"
                                + " step 2 (Stop and mask etcd2.service).");
    }

    @Test
    void what_an_abort_leaves_is_said_in_whole_sentences() {
        assertThat(AbortedRunText.describeAfterAbort(
                        SampleRuns.progress("permitted did:1 did:2 stop stopped abort did:-2 did:-1"), Set.of()))
                .isEqualTo("All changes were undone.");
        assertThat(AbortedRunText.describeAfterAbort(
                        SampleRuns.progress("permitted did:1 did:2 did:3 did:4 stop stopped abort did:-4"), Set.of()))
                .isEqualTo(
                        "Still in effect: step 2 (Stop and mask etcd2.service) and step 3 (Remove member " + Scene.id(2)
                                + "). Step 3 cannot be undone: a removed member can only rejoin as a new one. The"
                                + " other steps were undone.");
    }
}
