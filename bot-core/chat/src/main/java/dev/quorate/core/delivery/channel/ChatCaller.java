package dev.quorate.core.delivery.channel;

import com.google.common.collect.Comparators;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.ChatClient.OwnMessage;
import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.delivery.chat.ChatLimits;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.LeaderOnlyClient;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.delivery.chat.Result.Resolved;
import dev.quorate.core.network.RateLimiter;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes one channel's calls to a chat, within its limits. A call is repeated only once the first attempt is known to
/// have had no effect. No chat offers a permanent idempotency key, so we read the messages back.
public final class ChatCaller<M> {
    private static final Logger LOG = LoggerFactory.getLogger(ChatCaller.class);

    /// A channel may refuse us for this long before its outbox entries are set aside.
    private static final Duration DENIED_RETRY_WINDOW = Duration.ofHours(1);

    /// After so many unusable answers to reads in a row, and at each doubling, a post is tried without its read.
    private static final int FAILED_READS_TO_SKIP = 4;

    /// One of our messages that exists in the chat. If it was found by reading back, its content may be outdated.
    record PostedMessage(String id, MessageKey key, boolean wasFound) {}

    private final ChatClient<M> api;
    private final ChatDialect dialect;
    private final ChatRenderer<M> renderer;
    private final Clock clock;
    private final Clock monotonicClock;
    private final ChatLimits.SharedLimiters limits;
    private final String channel;
    private final RateLimiter postLimiter;
    private final ChannelBackoff backoff;
    private final BackgroundUpload uploads;
    private final Map<MessageKey, Result.Refused<String>> refusedUploads = new HashMap<>();
    private final UploadBackoff uploadBackoff = new UploadBackoff();
    private final UnconfirmedPosts unconfirmed = new UnconfirmedPosts();
    private final SentMessageCache messageCache = new SentMessageCache();
    private int failedReads;
    private long lostPosts;

    public ChatCaller(DeliveryContext<M> context, String channel) {
        api = new LeaderOnlyClient<>(context.api(), context.outbox()::isLeader);
        dialect = context.dialect();
        renderer = context.rendering();
        uploads = new BackgroundUpload(context.uploadThreads());
        clock = context.clock();
        monotonicClock = clock.monotonic();
        limits = context.limits();
        this.channel = channel;
        postLimiter = dialect.limits().posts().newLimiter();
        backoff = new ChannelBackoff(context.dialect().name(), channel);
    }

    String channel() {
        return channel;
    }

    /// Returns steady time, for turns and pauses. Setting the wall clock back ten minutes must not silence a channel.
    Instant now() {
        return monotonicClock.now();
    }

    Instant timeAfter(Duration pause) {
        return now().plus(pause);
    }

    /// Returns the wall-clock time, for comparisons with stored times.
    Instant wallTime() {
        return clock.now();
    }

    Instant pausedUntil() {
        return backoff.pausedUntil();
    }

    Optional<ChannelBackoff.Outage> lastOutage() {
        return backoff.lastOutage(wallTime());
    }

    /// A turn begins only in a channel that is not paused. So after a call, this tells a failure from a rate limit.
    boolean isPaused() {
        return now().isBefore(backoff.pausedUntil());
    }

    /// Counts the posts that broke off, and that a read then showed to be missing.
    long lostPosts() {
        return lostPosts;
    }

    /// Whether the latest read was one of those after which a post is tried anyway.
    boolean hasGivenUpReading() {
        return failedReads >= FAILED_READS_TO_SKIP && Integer.bitCount(failedReads) == 1;
    }

    boolean isDown() {
        return backoff.isDown();
    }

    /// Gives the senders a turn in their order, until one has done something or the channel is paused. Returns the time
    /// of the next turn.
    Instant runFirstReady(List<Supplier<Instant>> senders) {
        var next = NextTurn.NEVER;
        for (var sender : senders) {
            if (isPaused()) {
                return pausedUntil();
            }
            next = Comparators.min(next, sender.get());
            if (!next.isAfter(now())) {
                break;
            }
        }
        return next;
    }

    void markBacklogEntry(long entry) {
        unconfirmed.markBacklogEntry(entry);
    }

    /// - `message`: rendered only when it can be sent, because most turns end in waiting
    /// - `queuedAt`: when its outbox entry was written
    Resolved<PostedMessage> post(
            Optional<String> thread, boolean broadcast, Supplier<M> message, MessageKey key, Instant queuedAt) {
        var already = messageCache.find(key);
        if (already.isPresent()) {
            return new Result.Done<>(already.get());
        }
        var free = postLimiter.nextAllowedAt(now());
        if (free.isAfter(now())) {
            return retryAt(free);
        }
        var since = unconfirmed.maybePostedSince(key, queuedAt);
        if (since.isPresent()) {
            Predicate<OwnMessage> hasKey =
                    own -> own.key().filter(key::isSameMessage).isPresent();
            var failedBefore = failedReads;
            var lookup = searchOwnMessages(thread, since.get(), queuedAt, hasKey);
            var answer = confirmByLookup(
                    key, lookup, own -> new PostedMessage(own.id(), own.key().orElse(key), true));
            if (answer.orElse(null) instanceof Result.Done<PostedMessage>(var found)) {
                messageCache.markPosted(found.id(), found.key());
            }
            // A history that cannot be read must not silence a chat that takes posts. The price may be a duplicate.
            var skipsRead = failedReads > failedBefore && hasGivenUpReading();
            if (answer.isPresent() && !skipsRead) {
                return answer.get();
            }
            if (answer.isEmpty()) {
                lostPosts++;
            }
        }
        postLimiter.tryTakeToken(now());
        var outcome = api.post(new ChatClient.Post<>(channel, thread, broadcast, message.get(), key));
        return recordPost(outcome, key, queuedAt);
    }

    private Resolved<PostedMessage> recordPost(Result<String> outcome, MessageKey key, Instant queuedAt) {
        switch (outcome) {
            case Result.Done<String>(var id) -> {
                unconfirmed.markSettled(key);
                failedReads = 0;
                // A fallback is posted in the same turn as the call that paused the channel.
                backoff.endPause();
                messageCache.markPosted(id, key);
            }
            case Result.Unknown<String> _ -> unconfirmed.markInterrupted(key, wallTime());
            case Result.Later<String> _, Result.Unreached<String> _, Result.Refused<String> _ -> {}
        }
        return resolveOutcome(outcome.map(id -> new PostedMessage(id, key, false)), postLimiter, queuedAt);
    }

    /// An edit replaces the whole message, so it is safe to repeat.
    public Resolved<String> update(String id, Edit<M> edit, int reserve, Instant queuedAt) {
        var limiter = dialect.isOldMessage(id, wallTime()) ? limits.oldUpdates() : limits.updates();
        if (!limiter.tryTakeToken(now(), reserve)) {
            return retryAt(limiter.nextAllowedAt(now(), reserve));
        }
        var message = edit.render(renderer);
        if (message.isEmpty()) {
            return new Result.Refused<>("the edit would lose a fact", "It stays as it is.", Result.Scope.UNCLEAR);
        }
        var edited = resolveOutcome(api.update(channel, id, message.get()), limiter, queuedAt);
        if (edited instanceof Result.Refused<String> refusal && refusal.reach() != Result.Scope.UNCLEAR) {
            messageCache.forget(id);
        }
        return edited;
    }

    /// Chats do not store ephemeral messages, so after an interrupted call the same person may see one twice.
    Resolved<Boolean> postEphemeral(String user, Optional<String> thread, M message, Instant queuedAt) {
        if (!postLimiter.tryTakeToken(now())) {
            return retryAt(postLimiter.nextAllowedAt(now()));
        }
        return resolveOutcome(api.postEphemeral(channel, user, thread, message), postLimiter, queuedAt);
    }

    /// A refusal concerns one person, who may have closed their direct messages, so it does not pause the channel.
    Resolved<ChatClient.SecretDelivery> sendSecret(String user, Optional<String> thread, M message, Instant queuedAt) {
        if (!postLimiter.tryTakeToken(now())) {
            return retryAt(postLimiter.nextAllowedAt(now()));
        }
        var sent = api.sendSecret(channel, user, thread, message);
        return sent instanceof Result.Refused<ChatClient.SecretDelivery> no
                ? no
                : resolveOutcome(sent, postLimiter, queuedAt);
    }

    /// Starts an upload, or says how it stands; the caller repeats this call until it is settled. The file's title must
    /// be
    /// unique in its thread, because it identifies the file when reading back.
    Resolved<String> upload(ChatClient.Upload file, FileBody body, MessageKey key, Instant queuedAt) {
        var known = findUploadResult(key);
        if (known.isPresent()) {
            return known.get();
        }
        var free = nextUploadAt();
        if (free.isAfter(now())) {
            return retryAt(free);
        }
        // After a failed upload, the lookup also shows whether the whole chat is down.
        var since = unconfirmed
                .maybePostedSince(key, queuedAt)
                .or(() -> Optional.of(wallTime()).filter(_ -> uploadBackoff.isFailing()));
        if (since.isPresent()) {
            Predicate<OwnMessage> hasFile = own -> own.fileTitles().contains(file.title());
            var answer = confirmByLookup(
                    key, searchOwnMessages(file.thread(), since.get(), queuedAt, hasFile), OwnMessage::id);
            if (answer.isPresent()) {
                return answer.get();
            }
        }
        if (!limits.uploads().tryTakeToken(now())) {
            return retryAt(limits.uploads().nextAllowedAt(now()));
        }
        postLimiter.tryTakeToken(now());
        uploads.start(key, queuedAt, () -> api.upload(file, body));
        return findUploadResult(key).orElseGet(() -> retryAt(nextUploadAt()));
    }

    private Instant nextUploadAt() {
        return Comparators.max(
                uploadBackoff.pausedUntil(),
                Comparators.max(
                        postLimiter.nextAllowedAt(now()), limits.uploads().nextAllowedAt(now())));
    }

    /// Returns empty if the file may be uploaded now.
    private Optional<Resolved<String>> findUploadResult(MessageKey key) {
        uploads.takeFinished().ifPresent(this::recordUpload);
        var already = messageCache.find(key);
        if (already.isPresent()) {
            return Optional.of(new Result.Done<>(already.get().id()));
        }
        if (refusedUploads.containsKey(key)) {
            return Optional.of(refusedUploads.remove(key));
        }
        if (isPaused()) {
            return Optional.of(retryAt(pausedUntil()));
        }
        return uploads.isRunning() ? Optional.of(new Result.Later<>(BackgroundUpload.POLL_INTERVAL)) : Optional.empty();
    }

    private void recordUpload(BackgroundUpload.Finished upload) {
        var outcome = upload.outcome();
        if (outcome instanceof Result.Unknown<String>) {
            unconfirmed.markInterrupted(upload.key(), wallTime());
        } else if (outcome instanceof Result.Done<String>) {
            unconfirmed.markSettled(upload.key());
        }
        if (outcome instanceof Result.Unknown<String> || outcome instanceof Result.Unreached<String>) {
            if (!uploadBackoff.isFailing()) {
                LOG.warn("an upload to {} failed, and is tried again: {}", dialect.name(), outcome);
            }
            uploadBackoff.onFailure(now());
            return;
        }
        uploadBackoff.resetFailures();
        switch (resolveOutcome(outcome, limits.uploads(), upload.queuedAt())) {
            case Result.Done<String>(var id) -> messageCache.markPosted(id, upload.key());
            case Result.Refused<String> refusal -> refusedUploads.put(upload.key(), refusal);
            case Result.Later<String> _ -> {}
        }
    }

    boolean hasLastUploadFailed() {
        return uploadBackoff.isFailing();
    }

    /// Whether uploads keep failing while other calls work.
    boolean areUploadsBlocked() {
        return uploadBackoff.isBlocked(now());
    }

    /// Returns the URL of one of our messages; empty if the chat does not tell it at once.
    Optional<String> permalink(String id) {
        return api.permalink(channel, id).filter(url -> url.matches("https?://[!-~&&[^()<>]]{1,500}"));
    }

    /// Returns our first message there that matches; empty if there is none or reading is not allowed.
    Resolved<Optional<OwnMessage>> findMessage(
            Optional<String> thread, Instant queuedAt, Predicate<OwnMessage> wanted) {
        return searchOwnMessages(thread, UnconfirmedPosts.minusClockSkew(queuedAt), queuedAt, wanted);
    }

    /// Treats a refused read as "not found": posting twice is better than not posting.
    private Resolved<Optional<OwnMessage>> searchOwnMessages(
            Optional<String> thread, Instant since, Instant queuedAt, Predicate<OwnMessage> wanted) {
        if (!limits.reads().tryTakeToken(now())) {
            return retryAt(limits.reads().nextAllowedAt(now()));
        }
        var read = api.listOwnMessages(channel, thread, since);
        failedReads = read instanceof Result.Unknown ? failedReads + 1 : 0;
        return switch (resolveOutcome(read, limits.reads(), queuedAt)) {
            case Result.Done<List<OwnMessage>>(var there) ->
                new Result.Done<>(there.stream().filter(wanted).findFirst());
            case Result.Later<List<OwnMessage>>(var pause) -> new Result.Later<>(pause);
            case Result.Refused<List<OwnMessage>> _ -> new Result.Done<>(Optional.empty());
        };
    }

    private <T> Resolved<T> resolveOutcome(Result<T> outcome, RateLimiter limiter, Instant queuedAt) {
        var now = now();
        return switch (outcome) {
            case Result.Done<T>(var value) -> {
                backoff.onChatResponse(wallTime());
                yield new Result.Done<>(value);
            }
            case Result.Later<T>(var pause) -> {
                backoff.onChatResponse(wallTime());
                limiter.blockUntil(now.plus(pause));
                yield new Result.Later<>(pause);
            }
            case Result.Unreached<T>(var why) -> retryAt(backoff.onFailure(now, wallTime(), why));
            case Result.Unknown<T>(var why) -> retryAt(backoff.onFailure(now, wallTime(), why));
            case Result.Refused<T> refusal -> resolveRefusal(refusal, queuedAt);
        };
    }

    private <T> Resolved<T> resolveRefusal(Result.Refused<T> refusal, Instant queuedAt) {
        var now = now();
        backoff.onChatResponse(wallTime());
        return switch (refusal.reach()) {
            case ACCOUNT -> retryAt(backoff.onRefusal(now, refusal));
            case CHANNEL ->
                retryTimeWhileDenied(refusal, queuedAt)
                        .<Resolved<T>>map(this::retryAt)
                        .orElse(refusal);
            case MESSAGE, UNCLEAR, THREAD, CONVERSATION -> refusal;
        };
    }

    /// Handles a refusal of the plainest fallback text, whose content cannot be the cause. If the reason is
    /// unclear, the channel accepts nothing for now, and this returns when to retry the original. Returns empty if
    /// the refusal is known to be about this text, or has lasted too long.
    Optional<Instant> retryTimeIfUnclear(Result.Refused<?> refusal, Instant queuedAt) {
        return refusal.reach() == Result.Scope.UNCLEAR ? retryTimeWhileDenied(refusal, queuedAt) : Optional.empty();
    }

    boolean isWorthRetrying(Instant queuedAt) {
        return wallTime().isBefore(queuedAt.plus(DENIED_RETRY_WINDOW));
    }

    private Optional<Instant> retryTimeWhileDenied(Result.Refused<?> refusal, Instant queuedAt) {
        return isWorthRetrying(queuedAt) ? Optional.of(backoff.onRefusal(now(), refusal)) : Optional.empty();
    }

    /// Settles an unconfirmed message by what was read back. Returns empty if it is not there, and so may be sent.
    private <T> Optional<Resolved<T>> confirmByLookup(
            MessageKey key, Resolved<Optional<OwnMessage>> lookup, Function<OwnMessage, T> value) {
        return switch (lookup) {
            case Result.Done<Optional<OwnMessage>>(var found) -> {
                unconfirmed.markSettled(key);
                yield found.map(ownMessage -> new Result.Done<>(value.apply(ownMessage)));
            }
            case Result.Later<Optional<OwnMessage>>(var pause) -> Optional.of(new Result.Later<>(pause));
            case Result.Refused<Optional<OwnMessage>>(var error, var whatToDo, var scope) ->
                Optional.of(new Result.Refused<>(error, whatToDo, scope));
        };
    }

    private <T> Resolved<T> retryAt(Instant time) {
        return new Result.Later<>(Duration.between(now(), time));
    }
}
