package dev.quorate.core.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Request;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.AcceptedDeletion;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Plans;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.SampleRuns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Which runs count as people's consent to a deletion.
final class RecordedDeletionsTest {
    private static final String DONE = "permitted did:1 closed:done";

    @Test
    void a_stored_snapshot_confirms_a_deletion_only_if_its_card_said_so() {
        var plain = plan("save-snapshot", new Check.Anything());
        var warned = plain.withMoreRemarks(List.of(Remark.warning("Most keys were deleted.")));

        assertThat(RecordedDeletions.findGivenUp(RunProgress.of(run(plain, DONE))))
                .isEmpty();
        assertThat(RecordedDeletions.findGivenUp(RunProgress.of(run(warned, DONE))))
                .isPresent();
        assertThat(RecordedDeletions.findGivenUp(RunProgress.of(run(warned, ""))))
                .isEmpty();
    }

    @Test
    void an_acceptance_counts_once_it_is_done() {
        var plan = plan("accept-data-loss", new DataCheck.DeletionAccepted(41, 5));
        var waiting = run(plan, "");
        var done = run(plan, DONE);

        assertThat(RecordedDeletions.listApproved(RunProgress.of(waiting), waiting))
                .isEmpty();
        assertThat(RecordedDeletions.listApproved(RunProgress.of(done), done))
                .containsExactly(new AcceptedDeletion(Scene.CLUSTER, 41, 5));
    }

    private static Plan plan(String runbook, Check after) {
        var step = new Step(
                "Look",
                Risk.DESTRUCTIVE,
                "prod-eu",
                new Check.Anything(),
                new Action.Look(),
                after,
                new Undo.NotNeeded(),
                30);
        var ask = new Ask(runbook, Scene.NAME, Map.of(), Optional.empty(), "alice");
        return Plans.of(ask, Plans.scene().state(), List.of(step));
    }

    private static List<RunEntry> run(Plan plan, String words) {
        var sample = SampleRuns.request();
        var request = new Request(
                plan, StoredJson.digestOfNew(plan), sample.rule(), sample.posted(), sample.expires(), sample.origin());
        var entries = new ArrayList<>(SampleRuns.entries(words));
        entries.set(
                0,
                new RunEntry(
                        SampleRuns.RUN,
                        1,
                        sample.posted(),
                        new RunEvent.Proposed(request, SampleRuns.PLACE, List.of())));
        return entries;
    }
}
