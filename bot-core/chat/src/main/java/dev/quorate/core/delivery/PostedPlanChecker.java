package dev.quorate.core.delivery;

import dev.quorate.core.approval.PlanProof;
import dev.quorate.core.approval.PlanProof.Basis;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.delivery.channel.ChannelMetadata;
import dev.quorate.core.delivery.channel.DeliveryContext;
import dev.quorate.core.delivery.channel.Edit;
import dev.quorate.core.delivery.channel.MessageIndex.CardLocation;
import dev.quorate.core.delivery.channel.PlanVisibility;
import dev.quorate.core.delivery.chat.AccountRefusals.LookupException;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.delivery.chat.ChatLookup;
import dev.quorate.core.delivery.chat.LeaderOnlyClient;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.PlanCheck;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Establishes, when a vote is cast, that this chat shows the whole plan. It searches no history.
///
/// The sender has stored the ids of the messages that hold the plan. Since then, an administrator may have deleted
/// one, and in some chats rewritten it. A click on the card shows that the card exists. For anything else, the chat is
/// asked about each message by its id:
///
/// - If a message or its file is gone or changed, the vote is refused, and the plan is shown again.
/// - If the chat gives no usable answer about the card or the file, the vote is refused, and the plan is posted as
///   plain messages.
/// - If it gives none about those either, it is enough that it has accepted them, so that a repair stays possible. This
///   does not hold in a chat where others can edit them.
final class PostedPlanChecker<M> {
    private static final Logger LOG = LoggerFactory.getLogger(PostedPlanChecker.class);
    private static final String REPOSTING = "the message was deleted or changed, and I am posting it again";
    private static final String POSTING_PLAIN = "I am posting the plan as plain messages";

    /// How long to wait for the sender before asking it again.
    private static final Duration REPOST_TIMEOUT = Duration.ofSeconds(30);

    /// When fifty people vote at once, the last edit's turn comes after 100 s.
    private static final Duration TURN_TIMEOUT = Duration.ofMinutes(2);

    private static final int MAX_PLANS = 10_000;

    private final DeliveryContext<M> context;
    private final ChatClient<M> api;
    private final ChatDialect dialect;
    private final Clock clock;
    private final Function<RunProgress, Url> endpointOfRun;
    private final Runnable wakeSender;
    private final Map<RunId, PlanState> plans = new ConcurrentHashMap<>();

    /// Its monitor serializes the checks of one plan.
    private static final class PlanState {
        private final AtomicLong finishedChecks = new AtomicLong();
        private PlanCheck lastResult = new PlanCheck.NotShown("I have not checked it yet");
        private Optional<Duration> repostRequestedAt = Optional.empty();
    }

    /// - `endpointOfRun`: the endpoint that the listed commands of a run point at
    /// - `wakeSender`: signals that something waits to be sent
    PostedPlanChecker(DeliveryContext<M> context, Function<RunProgress, Url> endpointOfRun, Runnable wakeSender) {
        this.context = context;
        api = new LeaderOnlyClient<>(context.api(), context.outbox()::isLeader);
        dialect = context.dialect();
        clock = context.clock();
        this.endpointOfRun = endpointOfRun;
        this.wakeSender = wakeSender;
    }

    /// Typed votes that arrive during a check share its result. May take seconds.
    PlanCheck check(RunId run, boolean isFromCard) {
        if (plans.size() > MAX_PLANS) {
            plans.clear();
        }
        var state = plans.computeIfAbsent(run, _ -> new PlanState());
        var finishedBefore = state.finishedChecks.get();
        synchronized (state) {
            if (isFromCard) {
                return checkNow(run, true, state);
            }
            if (state.finishedChecks.get() == finishedBefore) {
                state.lastResult = checkNow(run, false, state);
                state.finishedChecks.incrementAndGet();
            }
            return state.lastResult;
        }
    }

    private PlanCheck checkNow(RunId run, boolean isFromCard, PlanState state) {
        var posted = ChannelMetadata.findMessage(context.outbox(), dialect.chat(), ChannelMetadata.cardKey(run));
        if (posted.isEmpty()) {
            return new PlanCheck.NotShown("its card has not been posted yet");
        }
        var card = posted.get();
        var progress = loadProgress(run);
        return switch (PlanVisibility.load(context.outbox(), dialect.chat(), run)) {
            case PlanVisibility.OnCard _
            when context.rendering().showsWholePlan(toCard(progress)) ->
                checkCard(run, card, List.of(), isFromCard, state);
            case PlanVisibility.InThread(var ids) -> checkCard(run, card, ids, isFromCard, state);
            case PlanVisibility.InMessages(var ids) -> checkPlainMessages(run, card, ids, state);
            case PlanVisibility.Missing _ -> awaitRepost(run, REPOSTING, state);
            case PlanVisibility.MessagesDue _ -> awaitRepost(run, POSTING_PLAIN, state);
            // Only a waiting plan gets a file, but `resume` and `retry` need the whole plan too.
            case PlanVisibility.OnCard _, PlanVisibility.Nowhere _, PlanVisibility.FileSent _
            when progress.state() != RunState.WAITING ->
                repost(run, new PlanVisibility.MessagesDue(false), POSTING_PLAIN, state);
            case PlanVisibility.OnCard _, PlanVisibility.Nowhere _ ->
                new PlanCheck.NotShown("its card shows only a part, and the rest has not been posted yet");
            case PlanVisibility.FileSent _ ->
                new PlanCheck.NotShown(dialect.name() + " does not show the file with the whole plan yet");
        };
    }

    private PlanCheck checkCard(RunId run, CardLocation card, List<String> files, boolean isFromCard, PlanState state) {
        var ids = Stream.concat(Stream.of(card.id()), files.stream()).toList();
        var basis = isFromCard && !dialect.letsOthersEdit() ? Basis.CLICKED : Basis.CONFIRMED;
        try {
            var isIntact = (basis == Basis.CLICKED || isCardIntact(run, card))
                    && areIntact(files, id -> api.isFileIntact(card.channel(), id));
            return isIntact
                    ? new PlanCheck.Shown(new PlanProof(dialect.chat(), basis, ids))
                    : repostMissing(run, state);
        } catch (LookupException e) {
            var why = reportNoAnswer(run, e);
            return dialect.letsOthersEdit()
                    ? new PlanCheck.NotShown(why)
                    : repost(run, new PlanVisibility.MessagesDue(true), why + ", so " + POSTING_PLAIN, state);
        }
    }

    private PlanCheck checkPlainMessages(RunId run, CardLocation card, List<String> ids, PlanState state) {
        try {
            return areIntact(ids, id -> api.isIntact(card.channel(), id))
                    ? new PlanCheck.Shown(new PlanProof(dialect.chat(), Basis.CONFIRMED, ids))
                    : repostMissing(run, state);
        } catch (LookupException e) {
            var why = reportNoAnswer(run, e);
            return dialect.letsOthersEdit()
                    ? new PlanCheck.NotShown(why)
                    : new PlanCheck.Shown(new PlanProof(dialect.chat(), Basis.DELIVERED, ids));
        }
    }

    private boolean isCardIntact(RunId run, CardLocation card) {
        return ChatLookup.fetch(
                clock, () -> dialect.keepsTombstones() ? editCard(run, card) : api.isIntact(card.channel(), card.id()));
    }

    private boolean areIntact(List<String> ids, Function<String, Result<Boolean>> isIntact) {
        return ids.stream().allMatch(id -> ChatLookup.fetch(clock, () -> isIntact.apply(id)));
    }

    /// Writes the card again as it is. Returns false if it is gone.
    private Result<Boolean> editCard(RunId run, CardLocation card) {
        ChatLookup.awaitTurn(clock, context.limits().updates(), TURN_TIMEOUT);
        var progress = loadProgress(run);
        var edited = new Edit.CardState<M>(toCard(progress))
                .render(context.rendering())
                .map(message -> api.update(card.channel(), card.id(), message))
                .orElseGet(() -> new Result.Unreached<>("the card cannot be laid out"));
        if (loadProgress(run).sequence() != progress.sequence()) {
            // This edit may have overwritten a newer one of the sender.
            queueCard(run);
        }
        return edited instanceof Result.Refused<String> no && no.reach() == Result.Scope.THREAD
                ? new Result.Done<>(false)
                : edited.map(_ -> true);
    }

    private String reportNoAnswer(RunId run, LookupException failure) {
        LOG.warn(
                "{} does not say whether the plan of {} is still there: {}", dialect.name(), run, failure.getMessage());
        return dialect.name() + " does not confirm that it is still there";
    }

    /// If showing the card again has not helped before, it will not help now.
    private PlanCheck repostMissing(RunId run, PlanState state) {
        return repost(
                run,
                state.repostRequestedAt.isEmpty()
                        ? new PlanVisibility.Missing()
                        : new PlanVisibility.MessagesDue(false),
                REPOSTING,
                state);
    }

    private PlanCheck repost(RunId run, PlanVisibility visibility, String why, PlanState state) {
        context.outbox().markDelivered(dialect.chat(), List.of(), visibility.toMetadata(run));
        state.repostRequestedAt = Optional.empty();
        return awaitRepost(run, why, state);
    }

    /// Asks the sender again after a while: the chat may have refused the messages, or a restart lost the request.
    private PlanCheck awaitRepost(RunId run, String why, PlanState state) {
        var now = clock.elapsed();
        if (state.repostRequestedAt.isEmpty()
                || now.minus(state.repostRequestedAt.get()).compareTo(REPOST_TIMEOUT) >= 0) {
            queueCard(run);
            state.repostRequestedAt = Optional.of(now);
        }
        return new PlanCheck.NotShown(why);
    }

    /// The sender shows the card that was queued last. So this repeats if the run has moved on meanwhile.
    private void queueCard(RunId run) {
        RunProgress progress;
        do {
            progress = loadProgress(run);
            var card = new Notice.CardShown(toCard(progress));
            progress.placeIn(dialect.chat())
                    .ifPresent(place -> context.outbox().put(clock.now(), List.of(new Outgoing(place, card))));
        } while (loadProgress(run).sequence() != progress.sequence());
        wakeSender.run();
    }

    private RunProgress loadProgress(RunId run) {
        return RunProgress.of(context.auditRecord().entries(run));
    }

    private Card toCard(RunProgress progress) {
        return Card.of(progress, endpointOfRun.apply(progress));
    }
}
