package dev.quorate.core.run;

import dev.quorate.core.approval.Request;
import dev.quorate.core.approval.Support;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.cluster.Quorum;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Undo;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Where a run stands: the fold of its events, and nothing but.
///
/// - `digest`: the plan's, worked out once: it is asked for at every event and the plan is long
/// - `place`: where it was asked for; `mirrors`: where it is shown besides, at most one in each other chat
/// - `votes`: those that were counted; `support`: who is for it now
/// - `mark`, `phase`: the step that is next or under way, and what is known of it
/// - `verified`: steps proven so far, walking forward; `begun`: the last step that was ever intended
/// - `baseline`: the last state that was looked at and accepted; the next look is compared with it
/// - `deferrals`: how often the step at `mark` was put off in a row
/// - `misses`: how often it was tried in a row and proven not to have happened
/// - `left`: steps that could not be taken back and that a person said to leave
/// - `last`: the latest sentence about it; `choices`: what a person may say now
/// - `quorum`: as the last proof saw it, or the plan before any
/// - `permitted`: when the last vote came in, Instant.EPOCH before
public record Progress(
        RunId run,
        Request request,
        Digest digest,
        Place place,
        List<Place> mirrors,
        RunState state,
        List<Vote> votes,
        Support support,
        Mark mark,
        Phase phase,
        int verified,
        int begun,
        Fingerprint baseline,
        int deferrals,
        int misses,
        boolean stopAsked,
        List<Integer> left,
        List<String> choices,
        String last,
        Instant permitted,
        Instant updated,
        long sequence,
        Quorum quorum) {
    /// What is known of the step at the mark.
    public enum Phase {
        UNTOUCHED,
        INTENDED,
        ACTED,
        UNKNOWN,
        /// Refused, or the check before it did not hold.
        FAILED,
        /// The act was answered with success, and its proof did not come in time.
        ACTED_IN_VAIN,
        /// The undo could not go on, and a person said to leave this step and all before it.
        GIVEN_UP;

        boolean mayHaveActed() {
            return this != UNTOUCHED && this != FAILED;
        }
    }

    public Progress {
        mirrors = List.copyOf(mirrors);
        votes = List.copyOf(votes);
        left = List.copyOf(left);
        choices = List.copyOf(choices);
    }

    /// The fold. The first entry of a run is its proposal.
    public static Progress of(List<Entry> entries) {
        if (entries.isEmpty() || !(entries.getFirst().event() instanceof RunEvent.Proposed proposed)) {
            throw new IllegalArgumentException("a run begins with its proposal");
        }
        var fold = new Fold(entries.getFirst(), proposed);
        entries.subList(1, entries.size()).forEach(fold::apply);
        return fold.frozen();
    }

    /// One event further.
    public Progress with(Entry entry) {
        var fold = new Fold(this);
        fold.apply(entry);
        return fold.frozen();
    }

    /// Everywhere it is shown; first where it was asked for.
    public List<Place> places() {
        return Stream.concat(Stream.of(place), mirrors.stream()).toList();
    }

    /// Where it is shown in this chat, if it is.
    public Optional<Place> placeIn(String chat) {
        return places().stream().filter(one -> one.chat().equals(chat)).findFirst();
    }

    /// The ids in this chat of whoever asked and approved.
    public List<String> peopleIn(String chat) {
        return Stream.concat(
                        request.origin().accounts().stream(),
                        votes.stream().filter(Vote.Yes.class::isInstance).map(Vote::account))
                .filter(account -> account.startsWith(chat + ":"))
                .map(account -> account.substring(chat.length() + 1))
                .distinct()
                .toList();
    }

    public int steps() {
        return request.plan().steps().size();
    }

    /// How many steps, from the first on, are proven and not taken back.
    public int standing() {
        return mark.isBack() ? Math.min(verified, mark.step()) : verified;
    }

    /// The step with which an abort begins. Also one that failed or was not done may have got half way, as a unit
    /// that was masked and could not be stopped: where it has a way back, that begins with a look at whether there
    /// is anything to take back.
    public int backFrom() {
        return mark.isBack() || phase.mayHaveActed() || isHalfDone() || isBeyondTakingBack()
                ? mark.step()
                : mark.step() - 1;
    }

    /// All changes are done and proven, and only the comparison of the members' data is left. To take back the member
    /// that joined would not mend another one's data.
    private boolean isBeyondTakingBack() {
        return request.plan().isLastComparison(mark.step());
    }

    private boolean isHalfDone() {
        return begun >= mark.step() && request.plan().step(mark.step()).undo() instanceof Undo.By;
    }

    /// Whether anything was changed, or may have been.
    public boolean touched() {
        return touches(request.plan(), begun);
    }

    /// Whether anything is changed by the first so many steps.
    static boolean touches(Plan plan, int steps) {
        return plan.steps().subList(0, Math.min(steps, plan.steps().size())).stream()
                .anyMatch(step -> step.changes() && step.risk() != Risk.READ_ONLY);
    }

    /// Whether this step is the one that changes something first.
    public boolean changesFirst(Mark step) {
        return !touched() && touches(request.plan(), step.step());
    }

    /// The steps without a way back that have been done, or may have been; from the first on.
    public List<Integer> pointsPassed() {
        var last = mark.isBack() || !phase.mayHaveActed() ? verified : Math.max(verified, mark.step());
        return IntStream.rangeClosed(1, Math.min(last, steps()))
                .filter(number -> request.plan().step(number).pointOfNoReturn())
                .boxed()
                .toList();
    }
}
