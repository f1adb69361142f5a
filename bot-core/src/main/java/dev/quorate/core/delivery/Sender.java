package dev.quorate.core.delivery;

import dev.quorate.core.delivery.ChatClient.Ours;
import dev.quorate.core.delivery.Result.Certain;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes one channel's calls to a chat, within its limits. A call is repeated only once the first attempt is known to
/// have had no effect. No chat offers a permanent idempotency key, so we read the messages back.
final class Sender<M> {
    private static final Logger LOG = LoggerFactory.getLogger(Sender.class);

    /// A channel may refuse us for this long before its outbox entries are set aside.
    private static final Duration DENIED_RETRY_WINDOW = Duration.ofHours(1);

    /// One of our messages that exists in the chat. If it was found by reading back, its content may be outdated.
    record PostedMessage(String id, Key key, boolean wasFound) {}

    private final ChatClient<M> api;
    private final Dialect dialect;
    private final Clock clock;
    private final Clock steady;
    private final Limits.Shared limits;
    private final String channel;
    private final RateLimiter posts;
    private final Reachability reach;
    private final UploadBackoff uploads = new UploadBackoff();
    private final UnconfirmedPosts unconfirmed = new UnconfirmedPosts();
    private final RecentlySent recentlySent = new RecentlySent();

    Sender(DeliveryContext<M> context, String channel) {
        api = new LeaderOnlyClient<>(context.api(), context.outbox()::isOurs);
        dialect = context.dialect();
        clock = context.clock();
        steady = clock.steady();
        limits = context.limits();
        this.channel = channel;
        posts = dialect.limits().posts().newLimiter();
        reach = new Reachability(context.dialect().name(), channel);
    }

    String channel() {
        return channel;
    }

    /// Returns steady time, for turns and pauses. Setting the wall clock back ten minutes must not silence a channel.
    Instant now() {
        return steady.now();
    }

    Instant after(Duration pause) {
        return now().plus(pause);
    }

    /// Returns the steady time at which `span` has passed since the wall-clock time `from`; `span` from now at most.
    Instant within(Duration span, Instant from) {
        var passed = Duration.between(from, wall());
        return after(passed.isNegative() ? span : span.minus(passed));
    }

    /// Returns the wall-clock time, for comparisons with stored times.
    Instant wall() {
        return clock.now();
    }

    Instant restingUntil() {
        return reach.restingUntil();
    }

    Optional<Reachability.Outage> lastOutage() {
        return reach.lastOutage();
    }

    void before(long entry) {
        unconfirmed.before(entry);
    }

    /// - `message`: rendered only when it can be sent, because most turns end in waiting
    /// - `written`: when its outbox entry was written
    Certain<PostedMessage> post(
            Optional<String> thread, boolean broadcast, Supplier<M> message, Key key, Instant written) {
        var already = recentlySent.find(key);
        if (already.isPresent()) {
            return new Result.Done<>(already.get());
        }
        var free = posts.freeAt(now());
        if (free.isAfter(now())) {
            return notBefore(free);
        }
        var since = unconfirmed.since(key, written);
        if (since.isPresent()) {
            var looked = look(
                    thread,
                    since.get(),
                    written,
                    ours -> ours.key().filter(key::isSameMessage).isPresent());
            var answer = settle(
                    key, looked, ours -> new PostedMessage(ours.id(), ours.key().orElse(key), true));
            if (answer.isPresent()) {
                return answer.get();
            }
        }
        posts.tryTake(now());
        var outcome = api.post(new ChatClient.Post<>(channel, thread, broadcast, message.get(), key));
        return posted(outcome, key, written);
    }

    private Certain<PostedMessage> posted(Result<String> outcome, Key key, Instant written) {
        switch (outcome) {
            case Result.Done<String>(var id) -> {
                unconfirmed.settle(key);
                recentlySent.markPosted(id, key);
            }
            case Result.Unknown<String> _ -> unconfirmed.brokeOff(key, wall());
            case Result.Later<String> _, Result.Unreached<String> _, Result.Refused<String> _ -> {}
        }
        return judged(outcome.map(id -> new PostedMessage(id, key, false)), posts, written);
    }

    /// An edit replaces the whole message, so it is safe to repeat.
    Certain<String> update(String id, Supplier<M> message, int reserve, Instant written) {
        var limiter = dialect.isOld(id, wall()) ? limits.oldUpdates() : limits.updates();
        if (!limiter.tryTake(now(), reserve)) {
            return notBefore(limiter.freeAt(now(), reserve));
        }
        var edited = judged(api.update(channel, id, message.get()), limiter, written);
        if (edited instanceof Result.Refused<String> no && no.reach() != Result.Reach.UNCLEAR) {
            recentlySent.isGone(id);
        }
        return edited;
    }

    /// Chats do not store ephemeral messages, so after an interrupted call the same person may see one twice.
    Certain<Boolean> ephemeral(String user, Optional<String> thread, M message, Instant written) {
        if (!posts.tryTake(now())) {
            return notBefore(posts.freeAt(now()));
        }
        return judged(api.ephemeral(channel, user, thread, message), posts, written);
    }

    /// The file's title must be unique in its thread, because it identifies the file when reading back.
    Certain<String> upload(ChatClient.Upload file, Body body, Key key, Instant written) {
        var already = recentlySent.find(key);
        if (already.isPresent()) {
            return new Result.Done<>(already.get().id());
        }
        var free = later(
                uploads.until(), later(posts.freeAt(now()), limits.uploads().freeAt(now())));
        if (free.isAfter(now())) {
            return notBefore(free);
        }
        // After a failed upload, the lookup also shows whether the whole chat is down.
        var since = unconfirmed.since(key, written).or(() -> Optional.of(wall()).filter(_ -> uploads.isFailing()));
        if (since.isPresent()) {
            var looked = look(
                    file.thread(),
                    since.get(),
                    written,
                    ours -> ours.fileTitles().contains(file.title()));
            var answer = settle(key, looked, Ours::id);
            if (answer.isPresent()) {
                return answer.get();
            }
        }
        if (!limits.uploads().tryTake(now())) {
            return notBefore(limits.uploads().freeAt(now()));
        }
        posts.tryTake(now());
        var outcome = api.upload(file, body);
        if (outcome instanceof Result.Unknown<String>) {
            unconfirmed.brokeOff(key, wall());
        } else if (outcome instanceof Result.Done<String>) {
            unconfirmed.settle(key);
        }
        if (outcome instanceof Result.Unknown<String> || outcome instanceof Result.Unreached<String>) {
            if (!uploads.isFailing()) {
                LOG.warn("an upload to {} failed, and is tried again: {}", dialect.name(), outcome);
            }
            return notBefore(uploads.failed(now()));
        }
        uploads.answered();
        var uploaded = judged(outcome, limits.uploads(), written);
        if (uploaded instanceof Result.Done<String>(var id)) {
            recentlySent.markPosted(id, key);
        }
        return uploaded;
    }

    /// Whether uploads keep failing while other calls work.
    boolean takesNoFiles() {
        return uploads.isBlocked(now());
    }

    /// Returns the URL of one of our messages; empty if the chat does not tell it at once.
    Optional<String> link(String id) {
        return api.link(channel, id).filter(url -> url.matches("https?://[!-~&&[^()<>]]{1,500}"));
    }

    /// Returns our first message there that matches; empty if there is none or reading is not allowed.
    Certain<Optional<Ours>> find(Optional<String> thread, Instant written, Predicate<Ours> wanted) {
        return look(thread, UnconfirmedPosts.earliest(written), written, wanted);
    }

    /// Treats a refused read as "not found": posting twice is better than not posting.
    private Certain<Optional<Ours>> look(
            Optional<String> thread, Instant since, Instant written, Predicate<Ours> wanted) {
        if (!limits.looks().tryTake(now())) {
            return notBefore(limits.looks().freeAt(now()));
        }
        return switch (judged(api.readBack(channel, thread, since), limits.looks(), written)) {
            case Result.Done<List<Ours>>(var there) ->
                new Result.Done<>(there.stream().filter(wanted).findFirst());
            case Result.Later<List<Ours>>(var pause) -> new Result.Later<>(pause);
            case Result.Refused<List<Ours>> _ -> new Result.Done<>(Optional.empty());
        };
    }

    private <T> Certain<T> judged(Result<T> outcome, RateLimiter limiter, Instant written) {
        var now = now();
        return switch (outcome) {
            case Result.Done<T>(var value) -> {
                reach.answered(wall());
                yield new Result.Done<>(value);
            }
            case Result.Later<T>(var pause) -> {
                reach.answered(wall());
                limiter.hold(now.plus(pause));
                yield new Result.Later<>(pause);
            }
            case Result.Unreached<T>(var why) -> notBefore(reach.failed(now, wall(), why));
            case Result.Unknown<T>(var why) -> notBefore(reach.failed(now, wall(), why));
            case Result.Refused<T> no -> refused(no, written);
        };
    }

    private <T> Certain<T> refused(Result.Refused<T> no, Instant written) {
        var now = now();
        reach.answered(wall());
        return switch (no.reach()) {
            case ACCOUNT -> notBefore(reach.refused(now, no));
            case CHANNEL ->
                retryWhileDenied(no, written).<Certain<T>>map(this::notBefore).orElse(no);
            case MESSAGE, UNCLEAR, THREAD -> no;
        };
    }

    /// Handles a refusal of the plainest fallback text, whose content cannot be the cause. If the reason is
    /// unclear, the channel accepts nothing for now, and this returns when to retry the original. Returns empty if
    /// the refusal is known to be about this text, or has lasted too long.
    Optional<Instant> mayPass(Result.Refused<?> no, Instant written) {
        return no.reach() == Result.Reach.UNCLEAR ? retryWhileDenied(no, written) : Optional.empty();
    }

    private Optional<Instant> retryWhileDenied(Result.Refused<?> no, Instant written) {
        return wall().isBefore(written.plus(DENIED_RETRY_WINDOW))
                ? Optional.of(reach.refused(now(), no))
                : Optional.empty();
    }

    /// Settles an unconfirmed message by what was read back. Returns empty if it is not there, and so may be sent.
    private <T> Optional<Certain<T>> settle(Key key, Certain<Optional<Ours>> lookup, Function<Ours, T> value) {
        return switch (lookup) {
            case Result.Done<Optional<Ours>>(var found) -> {
                unconfirmed.settle(key);
                yield found.map(ours -> new Result.Done<>(value.apply(ours)));
            }
            case Result.Later<Optional<Ours>>(var pause) -> Optional.of(new Result.Later<>(pause));
            case Result.Refused<Optional<Ours>>(var error, var whatToDo, var scope) ->
                Optional.of(new Result.Refused<>(error, whatToDo, scope));
        };
    }

    private <T> Certain<T> notBefore(Instant time) {
        return new Result.Later<>(Duration.between(now(), time));
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
