package dev.quorate.chat.discord.api;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Posts into the threads of runs. A thread is created from its root message and has that message's id. If it cannot
/// be created or written to, its messages go to the channel.
final class ThreadPoster {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadPoster.class);
    private static final int ARCHIVE_MINUTES = 1_440;
    private static final int MAX_FALLBACKS = 10_000;

    private static final int MAX_FAILED_CREATIONS = 3;

    private final DiscordRest rest;

    /// Threads that fell back to the channel. They stay there, so that their messages stay together. In memory only.
    private final Cache<String, Boolean> fallbackThreads =
            Caffeine.newBuilder().maximumSize(MAX_FALLBACKS).build();

    /// How often the creation of a thread has failed without a clear answer, while Discord answered posts.
    private final Cache<String, Integer> failedCreations =
            Caffeine.newBuilder().maximumSize(MAX_FALLBACKS).build();

    ThreadPoster(DiscordRest rest) {
        this.rest = rest;
    }

    /// - `thread`: empty if the message is in the channel itself
    record PostOutcome(RestReply reply, Optional<String> thread) {}

    /// Posts into the thread, or else into the channel.
    ///
    /// - `postTo`: makes one call to the channel or thread that it is given
    PostOutcome post(String channel, Optional<String> thread, Function<String, RestReply> postTo) {
        if (thread.isEmpty() || fallbackThreads.getIfPresent(thread.get()) != null) {
            return new PostOutcome(postTo.apply(channel), Optional.empty());
        }
        var root = thread.get();
        var said = ensureThreadOpen(channel, root, postTo.apply(root), postTo);
        return said instanceof RestReply.Refused refused && isThreadUnavailable(refused)
                ? fallBackToChannel(channel, root, refused, postTo)
                : new PostOutcome(said, thread);
    }

    /// Makes the edit. If the thread is archived, reopens it and tries once more.
    RestReply edit(String channel, Function<String, RestReply> edit) {
        var edited = edit.apply(channel);
        return edited instanceof RestReply.Refused refused && refused.hasCode(DiscordErrorCodes.THREAD_ARCHIVED)
                ? unarchive(channel, refused, edit)
                : edited;
    }

    private RestReply ensureThreadOpen(
            String channel, String root, RestReply first, Function<String, RestReply> postTo) {
        if (!(first instanceof RestReply.Refused refused)) {
            return first;
        }
        return switch (refused.code()) {
            case DiscordErrorCodes.UNKNOWN_CHANNEL -> createThread(channel, root, refused, postTo);
            case DiscordErrorCodes.THREAD_ARCHIVED -> unarchive(root, refused, postTo);
            default -> refused;
        };
    }

    /// Returns `missing` if the thread cannot be had, so that the post goes to the channel.
    private RestReply createThread(
            String channel, String root, RestReply.Refused missing, Function<String, RestReply> postTo) {
        var body = DiscordPayloads.newObject()
                .put("name", ThreadName.of(rest.call(RestCall.get("channels/{}/messages/{}", channel, root))))
                .put("auto_archive_duration", ARCHIVE_MINUTES);
        var made = rest.call(RestCall.post("channels/{}/messages/{}/threads", body, channel, root));
        return switch (made) {
            case RestReply.Done _ -> postTo.apply(root);
            case RestReply.Refused refused when refused.hasCode(DiscordErrorCodes.THREAD_EXISTS) -> postTo.apply(root);
            case RestReply.Refused refused -> isThreadUnavailable(refused) ? refused : missing;
            case RestReply.RetryLater _ -> made;
            case RestReply.Unreached _, RestReply.Unknown _ ->
                failedCreations.asMap().merge(root, 1, Integer::sum) < MAX_FAILED_CREATIONS
                        ? unknownToUnreached(made)
                        : missing;
        };
    }

    private RestReply unarchive(String thread, RestReply.Refused archived, Function<String, RestReply> act) {
        var revived = rest.call(
                RestCall.patch("channels/{}", DiscordPayloads.newObject().put("archived", false), thread));
        return switch (revived) {
            case RestReply.Done _ -> act.apply(thread);
            case RestReply.Refused refused when refused.status() != 401 -> archived;
            case RestReply.Refused _, RestReply.RetryLater _, RestReply.Unreached _, RestReply.Unknown _ ->
                unknownToUnreached(revived);
        };
    }

    /// Maps Unknown to Unreached: whatever became of this preparatory call, the call after it was not made.
    private static RestReply unknownToUnreached(RestReply reply) {
        return reply instanceof RestReply.Unknown(var why) ? new RestReply.Unreached(why) : reply;
    }

    /// Checks for a refusal that may apply only to the thread, so that the channel is worth a try.
    private static boolean isThreadUnavailable(RestReply.Refused refused) {
        return refused.hasCode(
                DiscordErrorCodes.UNKNOWN_CHANNEL,
                DiscordErrorCodes.UNKNOWN_MESSAGE,
                DiscordErrorCodes.MISSING_ACCESS,
                DiscordErrorCodes.MISSING_PERMISSIONS,
                DiscordErrorCodes.WRONG_CHANNEL_TYPE,
                DiscordErrorCodes.THREAD_ARCHIVED,
                DiscordErrorCodes.THREAD_LOCKED,
                DiscordErrorCodes.TOO_MANY_THREADS);
    }

    private PostOutcome fallBackToChannel(
            String channel, String root, RestReply.Refused refused, Function<String, RestReply> postTo) {
        var said = postTo.apply(channel);
        if (said instanceof RestReply.Done) {
            fallbackThreads.put(root, true);
            LOG.warn(
                    "no thread for message {} in channel {}: {}; what belongs there is told in the channel. {}",
                    root,
                    channel,
                    DiscordErrors.describeError(refused),
                    adviceFor(refused));
        }
        return new PostOutcome(said, Optional.empty());
    }

    private static String adviceFor(RestReply.Refused refused) {
        return refused.hasCode(DiscordErrorCodes.MISSING_ACCESS, DiscordErrorCodes.MISSING_PERMISSIONS)
                ? "Give the bot's role Create Public Threads and Send Messages in Threads there."
                : DiscordErrors.adviceFor(refused);
    }
}
