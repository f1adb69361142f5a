package dev.quorate.core.run;

import dev.quorate.core.approval.PlanProof;
import dev.quorate.core.approval.Request;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.PlannedDeletion;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// An event of one request and its run. These events, in order, are the state; nothing else is kept.
public sealed interface RunEvent {
    /// A plan was posted and waits for votes. `place` is where it was asked for. `mirrors` show it too, at most
    /// one in each other chat. They are fixed here, so that no restart or change of the configuration moves a
    /// run to another room.
    record Proposed(Request request, Place place, List<Place> mirrors) implements RunEvent {
        public Proposed {
            mirrors = List.copyOf(mirrors);
        }
    }

    /// `planProof` is empty for a denial, and if it was not recorded.
    record Voted(Vote vote, Optional<PlanProof> planProof) implements RunEvent {}

    /// A vote that did not count. `person` is empty for an account that belongs to no known person.
    record VoteRefused(String person, String account, Refusal refusal) implements RunEvent {}

    /// A vote that counted and does not count any more; the plan waits for another one. `why` is one sentence.
    record VoteLapsed(String person, String account, String why) implements RunEvent {}

    /// The last required vote is in. From here on the run holds the cluster's lock.
    record Permitted(List<String> by) implements RunEvent {
        public Permitted {
            by = List.copyOf(by);
        }
    }

    /// Written and synced before the action.
    record Intended(Mark mark) implements RunEvent {}

    /// The action reported success. `notes` are its messages, for people.
    record Acted(Mark mark, List<String> notes) implements RunEvent {
        public Acted {
            notes = List.copyOf(notes);
        }
    }

    /// The step has deleted keys in these transactions, and nobody is to take that for an accident.
    record KeysDeleted(Mark mark, List<PlannedDeletion> deletions) implements RunEvent {
        public KeysDeleted {
            deletions = List.copyOf(deletions);
        }
    }

    /// The progress of a long step. `how` is a clause.
    record Advanced(Mark mark, String how) implements RunEvent {}

    /// A definite "not now": nothing was changed, it is tried again after `pause`.
    record Deferred(Mark mark, String why, Duration pause) implements RunEvent {}

    /// The action's outcome is unknown; the engine keeps observing until it is known.
    record Unknown(Mark mark, String why) implements RunEvent {}

    /// An observation showed that the intended action has not happened and will not. The step may be started again.
    record NotDone(Mark mark, String proof) implements RunEvent {}

    /// The step is verified. `seen` is the state that the next step starts from; `already` when nothing had to
    /// be done. `checks` is empty if they were not recorded.
    record Verified(
            Mark mark,
            String proof,
            Evidence evidence,
            Fingerprint seen,
            Quorum quorum,
            boolean already,
            Optional<Checks> checks)
            implements RunEvent {}

    /// What was proven at the end of a step.
    ///
    /// - `passed`: false if the step's own check could not be made
    /// - `history`: whether the cluster still has its earlier data; empty if the step did not call for that check
    /// - `loss`: only at the first step after which a recovered or restored cluster serves
    record Checks(boolean passed, Optional<Verdict> history, Optional<MeasuredLoss> loss) {}

    /// A definite refusal, or a check that did not hold in time. `acted` tells whether the action had reported
    /// success.
    record Failed(Mark mark, String why, boolean acted) implements RunEvent {}

    /// A reboot or an election took away what the earlier `step` had done, so that runs again. Written and synced
    /// before the action.
    /// The run stays at `mark`.
    record Repeated(Mark mark, int step) implements RunEvent {}

    /// The host has rebooted, and is again as the steps before `mark` left it. `boot` is its new boot id.
    record Rebooted(Mark mark, Address host, String boot) implements RunEvent {}

    /// The run cannot go on without a person. `choices` are what they may type.
    record NeedsPerson(String why, List<String> choices) implements RunEvent {
        public NeedsPerson {
            choices = List.copyOf(choices);
        }
    }

    /// Lines of a host's journal, received while a step waited on that host; already redacted and escaped.
    record Heard(Mark mark, Address host, List<String> lines) implements RunEvent {
        public Heard {
            lines = List.copyOf(lines);
        }
    }

    /// Too many lines for the record. `slice` says where they are; `last` holds only the latest, shortened.
    record Spilled(Heard last, Slice slice) implements RunEvent {}

    /// `account` sent the command. Here and below it is empty if it was not recorded.
    record StopAsked(String person, String account) implements RunEvent {}

    /// The run stopped between two steps, on request. `left` describes the state that this leaves.
    record Stopped(String left) implements RunEvent {}

    record Resumed(String person, String account) implements RunEvent {}

    record RetryAsked(String person, String account) implements RunEvent {}

    record AbortAsked(String person, String account) implements RunEvent {
        /// How the audit record shows that a run has aborted itself.
        public static final AbortAsked BY_QUORATE = new AbortAsked("Quorate", "");
    }

    /// The undo of this step has failed and is left out, because a person has skipped one for the same obstacle before.
    record Skipped(Mark mark) implements RunEvent {}

    /// The bot shut down cleanly between two steps.
    record Parked(String left) implements RunEvent {}

    /// The bot or its store came back and found the run open. `where` says so and names the run's position.
    record Recovered(String where) implements RunEvent {}

    /// The run ended. `state` is a final state; `summary` is for people.
    record Closed(RunState state, String summary) implements RunEvent {}

    /// What was found to be wrong when the run halted.
    record Diagnosed(List<Finding> findings) implements RunEvent {
        public Diagnosed {
            findings = List.copyOf(findings);
        }
    }
}
