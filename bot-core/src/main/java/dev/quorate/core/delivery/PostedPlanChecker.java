package dev.quorate.core.delivery;

import dev.quorate.core.cluster.Url;
import dev.quorate.core.delivery.channel.ChannelMetadata;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.delivery.channel.PlanVisibility;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks at each vote that the plan can still be read in this chat. Administrators and retention rules delete
/// messages. A deleted plan is posted again, and votes count from then on.
public final class PostedPlanChecker {
    private static final Logger LOG = LoggerFactory.getLogger(PostedPlanChecker.class);

    private static final Optional<String> REPOSTING_REASON =
            Optional.of("the message was deleted, and I am posting it again");

    /// Votes within this time share one check, because chats limit the rate of requests.
    private static final Duration CHECK_TTL = Duration.ofSeconds(10);

    /// How long a failed check is shared.
    private static final Duration FAILED_CHECK_TTL = Duration.ofSeconds(1);

    /// How long to wait for a repost before requesting another.
    private static final Duration REPOST_TIMEOUT = Duration.ofSeconds(30);

    private static final int MAX_CACHED_CHECKS = 10_000;

    private final ChatClient<?> api;
    private final Store store;
    private final ChatDialect dialect;
    private final Function<RunProgress, Url> endpointOfRun;
    private final Runnable wakeSender;
    private final Clock clock;
    private final Map<RunId, LastCheck> lastChecks = new ConcurrentHashMap<>();

    /// The result of the latest check of a plan. Its monitor serializes the checks of that plan.
    private static final class LastCheck {
        private Optional<String> whyUnreadable = Optional.empty();
        private Optional<Duration> at = Optional.empty();
        private Optional<Duration> repostRequestedAt = Optional.empty();
    }

    /// - `endpointOfRun`: the endpoint that the listed commands of a run point at
    /// - `wakeSender`: signals that something waits to be sent
    public PostedPlanChecker(
            ChatClient<?> api,
            Store store,
            ChatDialect dialect,
            Function<RunProgress, Url> endpointOfRun,
            Runnable wakeSender,
            Clock clock) {
        this.api = api;
        this.store = store;
        this.dialect = dialect;
        this.endpointOfRun = endpointOfRun;
        this.wakeSender = wakeSender;
        this.clock = clock;
    }

    /// Returns why the whole plan cannot be read now, as the end of a sentence; empty if it can. May take seconds.
    public Optional<String> whyUnreadable(RunId run) {
        var card = ChannelMetadata.findMessage(store.outbox(), dialect.chat(), ChannelMetadata.cardKey(run));
        if (card.isEmpty()) {
            return Optional.of("its card has not been posted yet");
        }
        return switch (PlanVisibility.load(store.outbox(), dialect.chat(), run)) {
            case PlanVisibility.Nowhere _ ->
                Optional.of("its card shows only a part, and the rest has not been posted yet");
            case PlanVisibility.FileSent _ ->
                Optional.of(dialect.name() + " does not show the file with the whole plan yet");
            case PlanVisibility.Missing _ -> awaitRepost(run, lastCheckOf(run));
            case PlanVisibility.OnCard _ ->
                checkMessages(run, card.get(), List.of(card.get().id()));
            case PlanVisibility.InThread(var ids) ->
                checkMessages(
                        run,
                        card.get(),
                        Stream.concat(Stream.of(card.get().id()), ids.stream()).toList());
        };
    }

    private LastCheck lastCheckOf(RunId run) {
        return lastChecks.computeIfAbsent(run, _ -> new LastCheck());
    }

    private Optional<String> checkMessages(RunId run, MessageIndex.CardLocation card, List<String> ids) {
        trimCache();
        var lastCheck = lastCheckOf(run);
        synchronized (lastCheck) {
            if (isWithin(lastCheck.at, lastCheck.whyUnreadable.isEmpty() ? CHECK_TTL : FAILED_CHECK_TTL)) {
                return lastCheck.whyUnreadable;
            }
            var thread = ChannelMetadata.findMessage(store.outbox(), dialect.chat(), ChannelMetadata.rootKey(run))
                    .map(MessageIndex.CardLocation::id);
            lastCheck.at = Optional.empty();
            lastCheck.whyUnreadable = switch (api.messagesExist(card.channel(), thread, ids)) {
                case Result.Done<Boolean>(var exists) ->
                    exists ? recordCheck(lastCheck, Optional.empty()) : requestRepost(run, lastCheck);
                case Result.Later<Boolean>(var pause) ->
                    recordCheck(lastCheck, reportNoAnswer(run, "asked to wait for " + pause));
                case Result.Unreached<Boolean>(var why) -> recordCheck(lastCheck, reportNoAnswer(run, why));
                case Result.Unknown<Boolean>(var why) -> recordCheck(lastCheck, reportNoAnswer(run, why));
                case Result.Refused<Boolean>(var error, var whatToDo, _) -> {
                    reportNoAnswer(run, error + ". " + whatToDo);
                    yield recordCheck(
                            lastCheck,
                            Optional.of(dialect.name()
                                    + " does not let me check that the card is still in the channel, " + error));
                }
            };
            return lastCheck.whyUnreadable;
        }
    }

    private Optional<String> recordCheck(LastCheck lastCheck, Optional<String> whyUnreadable) {
        lastCheck.at = Optional.of(clock.elapsed());
        return whyUnreadable;
    }

    private boolean isWithin(Optional<Duration> since, Duration time) {
        return since.filter(at -> clock.elapsed().minus(at).compareTo(time) < 0).isPresent();
    }

    /// Bounds the cache. The entries of decided plans are never needed again.
    private void trimCache() {
        if (lastChecks.size() > MAX_CACHED_CHECKS) {
            lastChecks.clear();
        }
    }

    private Optional<String> reportNoAnswer(RunId run, String why) {
        LOG.warn("{} does not say whether the plan of {} is still there: {}", dialect.name(), run, why);
        return Optional.of(dialect.name() + " does not answer whether it is still there");
    }

    /// Waits for a requested repost, or requests it again: the request may have been lost in a restart.
    private Optional<String> awaitRepost(RunId run, LastCheck lastCheck) {
        synchronized (lastCheck) {
            return isWithin(lastCheck.repostRequestedAt, REPOST_TIMEOUT)
                    ? REPOSTING_REASON
                    : requestRepost(run, lastCheck);
        }
    }

    /// Queues the card again. The sender then finds that it cannot be edited, and posts a new one.
    private Optional<String> requestRepost(RunId run, LastCheck lastCheck) {
        var progress = RunProgress.of(store.auditRecord().entries(run));
        progress.placeIn(dialect.chat()).ifPresent(place -> {
            var card = new Notice.CardShown(Card.of(progress, endpointOfRun.apply(progress)));
            store.outbox().markDelivered(dialect.chat(), List.of(), new PlanVisibility.Missing().toMetadata(run));
            store.outbox().put(clock.now(), List.of(new Outgoing(place, card)));
            wakeSender.run();
        });
        lastCheck.repostRequestedAt = Optional.of(clock.elapsed());
        return REPOSTING_REASON;
    }
}
