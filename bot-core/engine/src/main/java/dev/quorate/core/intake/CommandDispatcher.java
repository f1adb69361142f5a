package dev.quorate.core.intake;

import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.runner.ApproverVerifier;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Parses a message and routes it to its handler. A bug in a handler aborts only that answer, and the user is
/// notified.
public record CommandDispatcher(
        CommandGuide guide,
        Notifier notifier,
        DirectMessageFilter filter,
        ApproverVerifier approvers,
        OtherChatAdvice otherChats,
        BotQuestionHandler botQuestions,
        ClusterQuestionHandler clusterQuestions,
        InquiryHandler inquiries,
        PlanRequestHandler planRequests,
        RecheckHandler rechecks,
        VoteHandler votes,
        RunControlHandler runControl,
        QuietHandler quieting,
        AckHandler acks) {
    private static final Logger LOG = LoggerFactory.getLogger(CommandDispatcher.class);

    public ReplayPolicy replayPolicy(IncomingMessage incoming) {
        return ReplayPolicy.of(guide.grammar(), incoming);
    }

    /// For a message that was stored before the start. In an older copy of the store, its sender may have changed
    /// their mind since. So an approval counts only if the store is certainly the newest.
    public ReplayPolicy replayPolicy(IncomingMessage incoming, RecordContinuity continuity) {
        return continuity != RecordContinuity.UNBROKEN && parse(incoming) instanceof ParsedCommand.Approve
                ? ReplayPolicy.AT_ONCE_ONLY
                : replayPolicy(incoming);
    }

    /// Checks whether the message is a `stop` for a run that is in progress and that nobody has stopped yet.
    public boolean stopsRun(IncomingMessage incoming) {
        return parse(incoming) instanceof ParsedCommand.RunControl control
                && control.order() == ParsedCommand.RunAction.STOP
                && runControl.isStillRunning(incoming, control);
    }

    /// Like `stopsRun`, if the audit record shows neither that the interrupted stop arrived nor that another
    /// command applies.
    public boolean isMissedStop(IncomingMessage incoming) {
        return stopsRun(incoming)
                && parse(incoming) instanceof ParsedCommand.RunControl control
                && !runControl.hasLaterCommand(incoming, control);
    }

    private ParsedCommand parse(IncomingMessage incoming) {
        return CommandGuide.parse(guide.grammar(), incoming);
    }

    /// Parses the message, checks that its room and its sender may use the command, and passes it to its handler.
    /// Throws a StoreException if the audit record fails. It is then unknown how much was done.
    ///
    /// - `storeFailure`: why the store refuses writes, if it does
    public void answer(IncomingMessage incoming, Optional<String> storeFailure) throws InterruptedException {
        try {
            var meant = guide.interpret(incoming);
            if (meant.isEmpty()) {
                return;
            }
            var parsed = meant.get();
            var unrecorded = storeFailure.filter(_ -> needsStore(parsed)).map(CommandDispatcher::refuseUnrecorded);
            var objection = filter.findRefusal(incoming, parsed).or(() -> refusalFor(incoming, parsed));
            if (objection.isPresent()) {
                notifier.refuseToAsker(incoming, otherChats.addForCommand(objection.get(), incoming));
            } else if (unrecorded.isPresent()) {
                notifier.refuse(incoming, unrecorded.get());
            } else {
                dispatch(incoming, parsed);
            }
        } catch (AuditRecord.StoreException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.error("a bug while answering", e);
            var text =
                    "I hit an internal error while I answered (" + e.getClass().getSimpleName()
                            + "). Please tell Quorate's administrator. Ask `status` to see whether anything has"
                            + " started.";
            notifier.reportFailure(incoming.place(), "", text);
        }
    }

    boolean needsStore(IncomingMessage incoming) {
        return needsStore(parse(incoming));
    }

    /// A `stop` is always tried, because it does no harm.
    private static boolean needsStore(ParsedCommand parsed) {
        return switch (parsed) {
            case ParsedCommand.BotQuestion _,
                    ParsedCommand.ClusterQuestion _,
                    ParsedCommand.Inquiry _,
                    ParsedCommand.MemberNeeded _,
                    ParsedCommand.Unsure _,
                    ParsedCommand.Objection _,
                    ParsedCommand.Recheck _,
                    ParsedCommand.NotUnderstood _ -> false;
            case ParsedCommand.PlanRequest request -> !request.preview();
            case ParsedCommand.RunControl control -> control.order() != ParsedCommand.RunAction.STOP;
            case ParsedCommand.Approve _,
                    ParsedCommand.Deny _,
                    ParsedCommand.Withdraw _,
                    ParsedCommand.Quiet _,
                    ParsedCommand.Ack _ -> true;
        };
    }

    private static Refusal refuseUnrecorded(String cause) {
        return CommandRefusals.nothingDone(
                RefusalCode.BOT_DISK_FULL,
                "I cannot record this command, because " + cause + ".",
                "Free space there, or repair that disk or database. Then say it again. Questions still work.");
    }

    /// Votes and commands to a run do their own account lookup. `stop` gets none, because it must be quick.
    private Optional<Refusal> refusalFor(IncomingMessage incoming, ParsedCommand parsed) {
        return switch (parsed) {
            case ParsedCommand.BotQuestion _,
                    ParsedCommand.ClusterQuestion _,
                    ParsedCommand.Inquiry _,
                    ParsedCommand.MemberNeeded _,
                    ParsedCommand.Unsure _,
                    ParsedCommand.Recheck _,
                    ParsedCommand.Quiet _,
                    ParsedCommand.Ack _,
                    ParsedCommand.Objection _ -> notifier.refusalFor(incoming.place());
            case ParsedCommand.PlanRequest planRequest ->
                notifier.refusalFor(incoming.place())
                        .or(() -> planRequest.preview()
                                ? Optional.empty()
                                : approvers.refusalForAsker(incoming.account(), incoming.place()));
            case ParsedCommand.NotUnderstood _,
                    ParsedCommand.Approve _,
                    ParsedCommand.Deny _,
                    ParsedCommand.Withdraw _,
                    ParsedCommand.RunControl _ -> Optional.empty();
        };
    }

    private void dispatch(IncomingMessage incoming, ParsedCommand parsed) throws InterruptedException {
        switch (parsed) {
            case ParsedCommand.NotUnderstood strange -> guide.answer(incoming, strange);
            case ParsedCommand.MemberNeeded needed -> guide.answer(incoming, needed);
            case ParsedCommand.Unsure unsure -> guide.answer(incoming, unsure);
            case ParsedCommand.Inquiry inquiry -> inquiries.answer(incoming, inquiry);
            case ParsedCommand.Objection objection -> guide.answer(incoming, objection);
            case ParsedCommand.BotQuestion(var kind, var cluster, var word)
            when kind == ParsedCommand.QuestionKind.HELP && word.isEmpty() ->
                guide.offers().answerHelp(incoming, cluster);
            case ParsedCommand.BotQuestion question -> botQuestions.answer(incoming, question);
            case ParsedCommand.ClusterQuestion clusterQuestion -> clusterQuestions.answer(incoming, clusterQuestion);
            case ParsedCommand.PlanRequest planRequest -> planRequests.handle(incoming, planRequest);
            case ParsedCommand.Recheck(var plan) -> rechecks.recheck(incoming, plan);
            case ParsedCommand.Approve approve -> votes.approve(incoming, approve);
            case ParsedCommand.Deny deny -> votes.deny(incoming, deny);
            case ParsedCommand.Withdraw withdraw -> votes.withdraw(incoming, withdraw);
            case ParsedCommand.Quiet quiet -> quieting.answer(incoming, quiet);
            case ParsedCommand.Ack ack -> acks.answer(incoming, ack);
            case ParsedCommand.RunControl control -> runControl.handle(incoming, control);
        }
    }
}
