package dev.quorate.core.notice;

import dev.quorate.core.approval.Request;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What the one card of a run shows, at one moment.
///
/// - `evidenceAge`: how old the observation was when the plan was posted
/// - `via`: the healthy endpoint that the listed commands point at
public record Card(
        RunId run,
        Request request,
        RunState state,
        Mark mark,
        int verified,
        List<Vote> votes,
        String last,
        Instant updated,
        Duration evidenceAge,
        Url via,
        Now now) {
    /// How `last` begins if the run was found in an older copy of the record. It may then have done more than we know.
    public static final String OLDER_RECORD_PREFIX = "My record is an older copy.";

    /// `quorum` is the last one observed. `abort` describes what that command would do while the run is halted.
    /// `loss` says what the run has lost, or is empty.
    public record Now(Optional<Quorum> quorum, boolean stopping, String abort, String loss) {

        /// For a card without a run, and for a waiting one that lacks these facts.
        public static final Now UNKNOWN = new Now(Optional.empty(), false, "", "");
    }

    public Card {
        votes = List.copyOf(votes);
    }

    public Digest digest() {
        return request.digest();
    }

    /// Returns the state as people read it.
    public String stateLabel() {
        return state.labelFor(mark, votes);
    }

    public Plan plan() {
        return request.plan();
    }

    public static Card of(RunProgress progress, Url via) {
        var request = progress.request();
        var abort = progress.choices().contains("abort") ? HaltedRunText.describeAbort(progress) : "";
        var names = PodNames.of(request.plan());
        return new Card(
                progress.run(),
                request,
                progress.state(),
                progress.mark(),
                progress.verified(),
                progress.votes(),
                names.shorten(progress.statusInOneLine()),
                progress.updated(),
                Duration.between(request.plan().observedAt(), request.posted()),
                via,
                new Now(
                        Optional.of(progress.quorum()),
                        progress.stopAsked(),
                        names.shorten(abort.strip()),
                        DataLossText.describeResult(progress).orElse("")));
    }
}
