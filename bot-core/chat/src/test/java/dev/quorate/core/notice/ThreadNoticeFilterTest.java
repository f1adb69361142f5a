package dev.quorate.core.notice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.SampleRuns;
import org.junit.jupiter.api.Test;

/// What people read in the thread of a run.
class ThreadNoticeFilterTest {
    @Test
    void the_end_of_a_run_has_its_checkpoint_for_scripts_and_shows_people_none() {
        var entries = SampleRuns.entries("permitted did:1 closed:failed");
        var now = RunProgress.of(entries);
        var sealed = AuditCheckpoint.parse("7:" + "a".repeat(32) + ":" + "b".repeat(32))
                .orElseThrow();
        var end = entries.getLast().event();

        var lines = ThreadNoticeFilter.abridgeForTerminal(
                end, now, now, EventNotices.of(end, now, Scene.client(1), sealed));

        assertThat(lines.getFirst().text()).contains(sealed.toShortText());
        assertThat(((Notice.Abridged) lines.getFirst()).brief())
                .startsWith("failed: ")
                .doesNotContain("aaaa", "Checkpoint");
    }

    @Test
    void the_last_message_has_the_result_before_the_people() {
        assertThat(lastInThread("voted permitted did:1 did:2 did:3 did:4 did:5 did:6 did:7 closed:done")
                        .lines())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("done: "),
                        line -> assertThat(line).startsWith("Result: 2 of 3 members up"),
                        line -> assertThat(line).startsWith("Asked by alice").endsWith("Approved by bob."));
    }

    @Test
    void a_verified_step_reads_as_something_that_happened() {
        assertThat(lastInThread("permitted did:1 did:2 did:3"))
                .isEqualTo("Removed 10.0.1.2 from the cluster (step 3 of 7). This step cannot be undone. 2 of 3 members"
                        + " are up, and one more failure stops the cluster.");
    }

    private static String lastInThread(String walk) {
        var entries = SampleRuns.entries(walk);
        var before = RunProgress.of(entries.subList(0, entries.size() - 1));
        var told = EventNotices.of(
                entries.getLast().event(), RunProgress.of(entries), Scene.client(1), AuditCheckpoint.EMPTY);
        return ThreadNoticeFilter.select(entries.getLast().event(), before, RunProgress.of(entries), "slack", told)
                .getFirst()
                .text();
    }
}
