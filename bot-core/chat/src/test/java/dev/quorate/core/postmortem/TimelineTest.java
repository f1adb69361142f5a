package dev.quorate.core.postmortem;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.RunRecap;
import dev.quorate.core.run.SampleRuns;
import dev.quorate.core.text.Utc;
import org.junit.jupiter.api.Test;

final class TimelineTest {
    /// The sample's vote is recorded a second after it was cast, and the run starts another second later.
    @Test
    void an_approval_has_the_time_that_the_card_shows() {
        var run = RunRecap.of(SampleRuns.entries("voted permitted did:1"));
        var cast = run.run().votes().getFirst().at();

        assertThat(Timeline.of(run))
                .filteredOn(row -> row.toString().contains("bob approved"))
                .extracting(TimelineRow::at)
                .containsExactly(cast);
        assertThat(run.recap().repairs().getFirst()).contains("bob approved it at " + Utc.clock(cast));
    }
}
