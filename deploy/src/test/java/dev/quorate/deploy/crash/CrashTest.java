package dev.quorate.deploy.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Tests a few crash moments in every build; all of them are in [CrashMatrixTest].
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("programs")
final class CrashTest {
    @TempDir
    Path folder;

    private List<String> undisturbed;

    @BeforeAll
    void countTheHalts(@TempDir Path own) throws Exception {
        undisturbed = Story.of(JvmLaunch.ours(), new StateFolder(own, Operation.REPLACE_DEAD), FaultPlan.undisturbed())
                .lastHalts();
    }

    private int halt(String moment) {
        assertThat(undisturbed).contains(moment);
        return undisturbed.indexOf(moment) + 1;
    }

    @Tag("long")
    @Tag("crashes")
    @Test
    void a_bot_that_dies_in_the_probes_before_its_first_change_is_followed_by_one_that_probes_again() throws Exception {
        var voted = halt("after 2 Voted");
        var probing = undisturbed.subList(voted, undisturbed.size()).indexOf("read probe");
        assertThat(probing).as("a probe after the vote, among %s", undisturbed).isNotNegative();
        assertThat(ends(FaultPlan.killedAt(voted + probing + 1), "read probe").lastHalts())
                .containsSubsequence("read probe", "effect Fence");
    }

    @Tag("long")
    @Tag("crashes")
    @Test
    void a_vote_that_was_counted_before_the_crash_starts_the_run_after_it() throws Exception {
        ends(FaultPlan.killedAt(halt("after 2 Voted")), "after 2 Voted");
    }

    @Test
    void a_member_that_was_removed_before_the_crash_is_found_removed_after_it() throws Exception {
        assertThat(ends(FaultPlan.killedAt(halt("effect Remove")), "effect Remove")
                        .lastHalts())
                .contains("after 11 Recovered")
                .doesNotContain("effect Remove");
    }

    @Tag("long")
    @Tag("crashes")
    @Test
    void a_removal_that_the_crash_prevented_is_made_once_after_it() throws Exception {
        assertThat(ends(FaultPlan.killedAt(halt("after 10 Intended step 3")), "after 10 Intended step 3")
                        .lastHalts())
                .contains("after 12 NotDone step 3", "effect Remove");
    }

    @Tag("long")
    @Tag("crashes")
    @Test
    void a_removal_that_arrives_after_the_next_bot_has_begun_to_look_is_not_made_twice() throws Exception {
        var story = ends(FaultPlan.killedBeforeItArrives(halt("effect Remove")), "effect Remove");
        assertThat(story.lastHalts()).contains("after 12 Verified step 3").doesNotContain("effect Remove");
    }

    @Tag("long")
    @Tag("crashes")
    @Test
    void a_bot_told_to_end_finishes_its_act_and_parks_and_the_next_one_goes_on() throws Exception {
        var story = ends(FaultPlan.parkedAt(halt("effect Remove")), "effect Remove");
        assertThat(story.firstHalts())
                .contains("after 11 Acted step 3")
                .last()
                .asString()
                .endsWith(" Parked");
        assertThat(story.lastHalts()).doesNotContain("effect Remove");
    }

    @Tag("long")
    @Tag("crashes")
    @Test
    void a_counted_vote_does_not_start_a_plan_that_expired_while_nobody_was_there() throws Exception {
        var late = Story.of(
                JvmLaunch.ours(),
                new StateFolder(folder, Operation.REPLACE_DEAD),
                FaultPlan.killedAt(halt("after 2 Voted")).awayFor(Duration.ofHours(1)));
        assertThat(late.lastHalts()).endsWith("before 4 Closed expired", "after 4 Closed expired");
        assertThat(late.changes()).isEmpty();
    }

    private Story ends(FaultPlan faultPlan, String moment) throws IOException, InterruptedException {
        var story = Story.of(JvmLaunch.ours(), new StateFolder(folder, Operation.REPLACE_DEAD), faultPlan);
        assertThat(story.moments()).isEqualTo(List.of(moment));
        assertThat(story.wrongs()).isEmpty();
        assertThat(story.end()).isEqualTo("done");
        return story;
    }
}
