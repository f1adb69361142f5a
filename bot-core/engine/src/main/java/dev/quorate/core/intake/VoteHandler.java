package dev.quorate.core.intake;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.ApprovalEligibility;
import dev.quorate.core.approval.ConsentFacts;
import dev.quorate.core.approval.Permit;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.PlanProof;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.command.CommandButton;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.Sentences;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.chat.PlanCheck;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.runner.ApproverVerifier;
import dev.quorate.core.runner.RunQueue;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/// Handles votes on posted plans, one at a time, so that two final votes cannot both start a run. Each vote is
/// recorded before it has any effect, and each refusal is recorded once with its reason.
///
/// A typed vote is refused where it was typed, for all who have read it. Only the voter sees the refusal of a click.
/// The run's other chats see who tried what. A vote that matches no plan gets an answer but creates no
/// event.
public record VoteHandler(
        RoomDirectory rooms,
        DuplicateClusterGuard duplicates,
        RunRecorder recorder,
        Notifier notifier,
        People people,
        ApproverVerifier approvers,
        OtherChatAdvice otherChats,
        PlanExpiry expiry,
        Clock clock) {

    /// Counts the vote if it is valid, and starts the run if it was the last one needed. People and clusters are
    /// looked up first, outside the lock, so that a slow chat or host blocks nobody.
    void approve(IncomingMessage incoming, ParsedCommand.Approve said) throws InterruptedException {
        var run = findWaitingPlan(incoming, said.plan());
        if (run.isPresent()) {
            var plan = run.get().plan();
            duplicates.compareWithOthers(rooms.findQueue(plan.ask().cluster()).orElseThrow(), plan.fingerprint());
        }
        var facts = run.map(plan -> approvers.collectFacts(plan, rooms.roomsOf(plan), incoming))
                .orElseGet(() -> approvers.collectFacts(incoming, Optional.of("its card has not been posted yet")));
        var proof = Optional.<PlanProof>empty();
        if (run.isPresent() && lacksOnlyProof(incoming, said, run.get(), facts)) {
            var account = incoming.account().toString();
            switch (notifier.checkPlanShown(run.get(), incoming)) {
                case PlanCheck.Shown shown -> {
                    proof = Optional.of(shown.proof());
                    facts = facts.withUnread(account, Optional.empty());
                }
                case PlanCheck.NotShown(var why) -> facts = facts.withUnread(account, Optional.of(why));
            }
        }
        approve(incoming, said, facts, proof);
    }

    /// Whether the vote would count once the chat confirms that the plan is shown. Only then is the chat asked, so
    /// that an invalid vote costs no call, and cannot make the bot restore a forged card.
    private boolean lacksOnlyProof(
            IncomingMessage incoming, ParsedCommand.Approve said, RunProgress run, ConsentFacts facts) {
        var person = people.findByAccount(incoming.account());
        if (person.isEmpty()) {
            return false;
        }
        var counted = new ArrayList<>(run.votes());
        counted.removeAll(ApprovalEligibility.findLapsedVotes(run.request(), run.votes(), facts)
                .keySet());
        var decision = ApprovalDecision.withVote(
                run.request(), counted, toVote(incoming, said, run, person.get()), facts, clock.now());
        return decision instanceof ApprovalDecision.NotCounted(var refusal)
                && refusal.code() == RefusalCode.PLAN_NOT_SHOWN;
    }

    private Vote toVote(IncomingMessage incoming, ParsedCommand.Approve said, RunProgress run, Person person) {
        return new Vote.Yes(
                person.name(), incoming.account().toString(), run.digest(), clock.now(), said.reason(), said.cluster());
    }

    private synchronized void approve(
            IncomingMessage incoming, ParsedCommand.Approve said, ConsentFacts facts, Optional<PlanProof> proof) {
        if (answerIfRepeatVote(incoming, said.plan())) {
            return;
        }
        withWaitingPlan(incoming, said.plan(), facts, (progress, person) -> {
            var current = dropLapsedVotes(progress, facts);
            castVote(
                    incoming,
                    current,
                    person,
                    new RunEvent.Voted(toVote(incoming, said, progress, person), proof),
                    facts);
        });
    }

    private Optional<RunProgress> findWaitingPlan(IncomingMessage incoming, String digest) {
        var here = people.findByAccount(incoming.account()).isEmpty()
                ? List.<RunProgress>of()
                : recorder.findOpenRuns(digest, rooms.clusters(incoming));
        return here.size() == 1 && here.getFirst().state() == RunState.WAITING
                ? Optional.of(here.getFirst())
                : Optional.empty();
    }

    void deny(IncomingMessage incoming, ParsedCommand.Deny said) {
        var facts = approvers.collectFacts(incoming, Optional.empty());
        withWaitingPlan(incoming, said.plan(), facts, (progress, person) -> {
            var account = incoming.account().toString();
            var vote = new Vote.No(person.name(), account, progress.digest(), clock.now(), said.reason());
            castVote(incoming, progress, person, new RunEvent.Voted(vote, Optional.empty()), facts);
        });
    }

    void withdraw(IncomingMessage incoming, ParsedCommand.Withdraw said) {
        var facts = approvers.collectFacts(incoming, Optional.empty());
        withWaitingPlan(incoming, said.plan(), facts, (progress, person) -> {
            if (!person.name().equals(progress.request().asker())) {
                var refusal = new Refusal(
                        RefusalCode.NOT_AUTHORIZED,
                        "Plan " + said.plan() + " was not withdrawn.",
                        "Only " + progress.request().asker() + ", who asked for the plan, can withdraw it.",
                        "Say `deny " + said.plan() + " because ...`.");
                refuse(incoming, progress, person.name(), refusal);
            } else {
                closePlan(progress, RunState.DENIED, person.name() + " canceled the request. Nothing was changed.");
                if (!notifier.isRunVisibleAt(progress, incoming.place())) {
                    notifier.answerAsker(incoming, "Plan " + progress.digest() + " is withdrawn.");
                }
            }
        });
    }

    /// Closes the plans that were not decided in time.
    public synchronized void closeExpiredPlans() {
        var open = recorder.openRuns();
        expiry.pinDeadlines(open);
        for (var run : open) {
            if (run.state() == RunState.WAITING && expiry.isExpired(run)) {
                closePlan(run, RunState.EXPIRED, describeExpiry(run) + ". Ask again for a new plan.");
            }
        }
        expiry.ifClockJumped(
                () -> dropApprovals("my clock jumped, as it does when a machine is resumed from a snapshot"));
    }

    /// Voids the plans that wait for the cluster which this run is about to change. Their fingerprints are not enough,
    /// because the same fault can return with other data.
    public synchronized void voidWaitingPlans(RunProgress changing) {
        var why = "Plan " + changing.digest().brief() + " (" + changing.plan().title()
                + ") began to change the cluster while this plan waited. This plan has changed nothing."
                + " If you still need it, ask again when that run has ended.";
        for (var run : recorder.openRuns()) {
            if (run.state() == RunState.WAITING && duplicates.areOnSameEtcd(run, changing)) {
                recorder.appendHalt(run.run(), new RunEvent.Closed(RunState.VOID, why), HaltCode.CLUSTER_CHANGED);
            }
        }
    }

    /// Drops the approvals of all waiting plans. Whoever gave one may have denied the plan in a part of the audit
    /// record that is lost.
    ///
    /// - `what`: a clause that says what has happened since the votes
    synchronized void dropApprovals(String what) {
        for (var run : recorder.openRuns()) {
            if (run.state() == RunState.WAITING && !expiry.isExpired(run)) {
                for (var vote : run.votes()) {
                    var why = vote.person() + " must approve again, because " + what + ".";
                    recorder.append(run.run(), new RunEvent.VoteLapsed(vote.person(), vote.account(), why));
                }
            }
        }
    }

    private String describeExpiry(RunProgress progress) {
        var request = progress.request();
        return clock.now().isBefore(request.posted())
                ? "It was posted at " + Utc.day(request.posted())
                        + ", which is in the future. My clock was set back, so the plan has expired"
                : (progress.votes().isEmpty() ? "Nobody voted" : "Not enough people approved") + " before "
                        + Utc.day(request.expires());
    }

    /// Rechecks a plan after startup: the configured people may have changed since the plan was asked for.
    synchronized void revalidateVotes(RunProgress found) {
        var facts = approvers.configuredFacts(found);
        ApprovalEligibility.explainUnknownAsker(found.request(), facts.asker().person())
                .ifPresentOrElse(why -> voidPlan(found, why), () -> {
                    var _ = dropLapsedVotes(found, facts);
                });
    }

    /// Revokes only the votes that have stopped counting. The plan then waits for another vote.
    private RunProgress dropLapsedVotes(RunProgress progress, ConsentFacts facts) {
        var now = progress;
        for (var lapsed : ApprovalEligibility.findLapsedVotes(progress.request(), progress.votes(), facts)
                .entrySet()) {
            var vote = lapsed.getKey();
            now = recorder.append(
                    progress.run(), new RunEvent.VoteLapsed(vote.person(), vote.account(), lapsed.getValue()));
        }
        return now;
    }

    private void voidPlan(RunProgress progress, String why) {
        var summary = why + " Nothing was changed. Ask again for a new plan.";
        recorder.appendHalt(progress.run(), new RunEvent.Closed(RunState.VOID, summary), HaltCode.APPROVAL_LAPSED);
    }

    private void closePlan(RunProgress progress, RunState state, String summary) {
        recorder.append(progress.run(), new RunEvent.Closed(state, summary));
    }

    /// Applies the result of the recorded votes, in case it could not be written after the last vote.
    public synchronized void applyRecordedVotes() {
        recorder.openRuns().stream()
                .filter(progress -> progress.state() == RunState.WAITING)
                .forEach(this::applyRecordedVotes);
    }

    private void applyRecordedVotes(RunProgress progress) {
        var approvalDecision = ApprovalDecision.of(progress.request(), progress.votes(), clock.now());
        if (approvalDecision instanceof ApprovalDecision.Denied(var no)) {
            closeAsDenied(progress, no);
        } else if (approvalDecision instanceof ApprovalDecision.Permitted(var permit)
                && clock.now().isBefore(progress.request().expires())) {
            rooms.findQueue(permit.plan().ask().cluster())
                    .filter(queue -> whyCannotStart(queue, permit).isEmpty())
                    .ifPresent(queue -> startRun(queue, progress, permit));
        }
    }

    private Optional<Refusal> whyCannotStart(RunQueue queue, Permit permit) {
        return queue.whyCannotStart()
                .or(() -> duplicates.whyBusy(queue, permit.plan().fingerprint()));
    }

    private void startRun(RunQueue queue, RunProgress progress, Permit permit) {
        var by = permit.votes().stream().map(Vote::person).toList();
        queue.execute(permit, progress.run(), new RunEvent.Permitted(by));
    }

    private void closeAsDenied(RunProgress progress, Vote.No no) {
        closePlan(
                progress,
                RunState.DENIED,
                no.person() + " voted against the plan: " + Sentences.withFullStop(no.reason()));
    }

    private synchronized void withWaitingPlan(
            IncomingMessage incoming, String digest, ConsentFacts facts, BiConsumer<RunProgress, Person> decision) {
        closeExpiredPlans();
        var here = recorder.findOpenRuns(digest, rooms.clusters(incoming));
        if (here.isEmpty() && answerIfRunEnded(incoming, digest)) {
            return;
        }
        if (here.size() != 1) {
            var refusal = CommandRefusals.unknownPlan(ApprovalEligibility.NOT_COUNTED, digest, here.size());
            notifier.tell(incoming.place(), new Notice.Refused(refusal, audienceOf(incoming)));
            return;
        }
        var progress = here.getFirst();
        var person = people.findByAccount(incoming.account());
        var doubt = facts.voterStatus(incoming.account().toString()).doubt();
        if (person.isEmpty()) {
            var refusal = CommandRefusals.unknownAccount(ApprovalEligibility.NOT_COUNTED, incoming.account());
            refuse(incoming, progress, "", refusal);
        } else if (progress.state() != RunState.WAITING) {
            var why = "Plan " + progress.digest() + " has already been approved and started.";
            refuseVote(incoming, progress, person.get(), RefusalCode.WRONG_RUN_STATE, why, "Ask `status`.");
        } else if (doubt.isPresent()) {
            var refusal = doubt.get();
            refuseVote(incoming, progress, person.get(), refusal.code(), refusal.why(), refusal.instead());
        } else {
            decision.accept(progress, person.get());
        }
    }

    private boolean answerIfRunEnded(IncomingMessage incoming, String digest) {
        var over = recorder.findNewestRun(digest, rooms.clusters(incoming))
                .filter(run -> run.state().isOver());
        over.ifPresent(run -> {
            var next = run.state() == RunState.EXPIRED || run.state() == RunState.VOID
                    ? "ask again " + run.digest().brief()
                    : "status";
            var why = "Plan " + run.digest().brief() + " is over: " + run.stateLabel() + " at "
                    + Utc.clock(run.updated()) + ".";
            var code = run.state() == RunState.EXPIRED ? RefusalCode.PLAN_EXPIRED : RefusalCode.WRONG_RUN_STATE;
            var refusal = new Refusal(code, ApprovalEligibility.NOT_COUNTED, why, "Say `" + next + "`.");
            var notice = new Notice.Refused(refusal, audienceOf(incoming));
            var commands = notice.audience() == Notice.Audience.ASKER ? List.of(next) : List.<String>of();
            notifier.tellWithButtons(incoming.place(), notice, CommandButton.forCommands(commands), run.updated());
        });
        return over.isPresent();
    }

    /// Answers a second approval from one account, such as a double click, and records nothing. The run may be
    /// over.
    private boolean answerIfRepeatVote(IncomingMessage incoming, String digest) {
        if (notifier.isLive(incoming.place())) {
            return false;
        }
        var account = incoming.account().toString();
        var found = recorder.findOpenRuns(digest, rooms.clusters(incoming)).stream()
                .findFirst()
                .or(() -> recorder.findNewestRun(digest, rooms.clusters(incoming)));
        var approved = found.filter(run -> run.state() == RunState.RUNNING || run.state() == RunState.DONE)
                .filter(run -> Vote.approvals(run.votes()).stream()
                        .anyMatch(vote -> vote.account().equals(account)));
        approved.ifPresent(run -> {
            var answer = new Notice.Answered(describeRepeatVote(run), audienceOf(incoming));
            notifier.tell(incoming.place(), answer, List.of(run.updated()));
        });
        return approved.isPresent();
    }

    private static String describeRepeatVote(RunProgress run) {
        return run.state().isOver()
                ? "This run is over: plan " + run.digest().brief() + " finished at " + Utc.clock(run.updated())
                        + ". Your earlier approval was counted, and nothing runs again."
                : "Your approval is already counted, and plan " + run.digest().brief() + " is running.";
    }

    private void castVote(
            IncomingMessage incoming, RunProgress progress, Person person, RunEvent.Voted voted, ConsentFacts facts) {
        var vote = voted.vote();
        switch (ApprovalDecision.withVote(progress.request(), progress.votes(), vote, facts, clock.now())) {
            case ApprovalDecision.NotCounted(var refusal) -> {
                refuse(incoming, progress, person.name(), refusal);
                if (vote instanceof Vote.Yes) {
                    ApprovalEligibility.explainUnknownAsker(
                                    progress.request(), facts.asker().person())
                            .ifPresent(why -> voidPlan(progress, why));
                }
            }
            case ApprovalDecision.Expired _, ApprovalDecision.Waiting _ -> {
                recorder.append(progress.run(), voted);
                confirmVote(incoming, progress, vote);
            }
            case ApprovalDecision.Denied(var no) -> {
                recorder.append(progress.run(), voted);
                closeAsDenied(progress, no);
                confirmVote(incoming, progress, vote);
            }
            case ApprovalDecision.Permitted(var permit) ->
                startIfClusterFree(incoming, progress, person, voted, permit);
        }
    }

    private void startIfClusterFree(
            IncomingMessage incoming, RunProgress progress, Person person, RunEvent.Voted voted, Permit permit) {
        var queue = rooms.findQueue(permit.plan().ask().cluster()).orElseThrow();
        var closed = whyCannotStart(queue, permit);
        if (closed.isPresent()) {
            var instead = "When that has changed, say `"
                    + ApprovalDecision.approveCommand(progress.request(), progress.votes()) + "` again.";
            refuseVote(
                    incoming,
                    progress,
                    person,
                    closed.get().code(),
                    closed.get().why(),
                    instead);
            return;
        }
        recorder.append(progress.run(), voted);
        startRun(queue, progress, permit);
        confirmVote(incoming, progress, voted.vote());
    }

    /// Confirms the vote. This comes last, so that the vote takes effect even if the confirmation fails.
    private void confirmVote(IncomingMessage incoming, RunProgress progress, Vote vote) {
        if (!notifier.isRunVisibleAt(progress, incoming.place())) {
            var text = "The vote of " + vote.person() + " on " + progress.digest() + " counts.";
            var plan = progress.digest().brief();
            var notice = new Notice.VoteCast(
                    progress.run(), plan, vote.person(), true, text, Notice.Audience.ASKER, RefusalCode.UNSPECIFIED);
            // Hide this line from people in the run's room, who have read the vote. A script still gets it.
            var isKnown = progress.places().stream()
                    .anyMatch(shown -> shown.room().equals(incoming.place().room()));
            notifier.tell(incoming.place(), isKnown ? new Notice.Abridged(notice, "") : notice);
        }
    }

    private void refuseVote(
            IncomingMessage incoming,
            RunProgress progress,
            Person person,
            RefusalCode code,
            String why,
            String instead) {
        refuse(incoming, progress, person.name(), new Refusal(code, ApprovalEligibility.NOT_COUNTED, why, instead));
    }

    /// Records the refusal and also shows it where the vote was cast. If the run has ended, it is shown only there.
    private void refuse(IncomingMessage incoming, RunProgress progress, String name, Refusal cause) {
        var refusal = otherChats.addForVote(cause, incoming, progress);
        var event = new RunEvent.VoteRefused(name, incoming.account().toString(), refusal);
        if (recorder.appendIfOpen(progress.run(), event).isEmpty()
                || !notifier.isLive(incoming.place())
                || !progress.places().contains(incoming.place())) {
            var answer = new Notice.Refused(refusal, audienceOf(incoming));
            notifier.tell(incoming.place(), answer, List.of(progress.request().expires()));
        }
    }

    /// Answer a typed vote in the room, because everybody has read it. Answer a click only to the voter.
    private static Notice.Audience audienceOf(IncomingMessage incoming) {
        return incoming.delivery().isPresent() && !incoming.isInteraction()
                ? Notice.Audience.ROOM
                : Notice.Audience.ASKER;
    }
}
