package dev.quorate.core.delivery;

import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.port.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An in-memory chat. It stores each message with its place, counts calls by its own rules rather than the sender's,
/// and fails as scripted.
public final class ScriptedClient implements ChatClient<String> {
    /// One message as people see it.
    public static final class Standing {
        public final String channel;
        public final Optional<String> thread;
        public final String ts;
        final Optional<MessageKey> key;
        public final Optional<String> file;
        public final String title;
        public final List<String> texts = new ArrayList<>();
        final Instant at;
        final boolean broadcast;

        Standing(
                String channel,
                Optional<String> thread,
                String ts,
                Optional<MessageKey> key,
                String text,
                @Nullable String file,
                String title,
                Instant at,
                boolean broadcast) {
            this.channel = channel;
            this.thread = thread;
            this.ts = ts;
            this.key = key;
            this.file = Optional.ofNullable(file);
            this.title = title;
            this.at = at;
            this.broadcast = broadcast;
            texts.add(text);
        }

        public String text() {
            return texts.getLast();
        }
    }

    /// What happens to a call.
    public enum Fate {
        WELL,
        TOO_FAST,
        UNREACHED,
        BROKEN_BEFORE,
        BROKEN_AFTER,
        CRASH_BEFORE,
        CRASH_AFTER
    }

    /// The process ended here.
    public static final class Crash extends Error {
        private static final long serialVersionUID = 1;
    }

    public interface Script {
        Fate next(String method);
    }

    private final Clock clock;
    private final List<Standing> standing = new ArrayList<>();
    private final List<String> whispers = new ArrayList<>();
    final List<String> secrets = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final Map<String, Deque<Instant>> calls = new HashMap<>();
    private final Map<String, Instant> closedUntil = new HashMap<>();
    private final Map<String, Result.Refused<String>> refusals = new HashMap<>();
    private final List<String> broken = new ArrayList<>();
    private Script script = _ -> Fate.WELL;
    private long clockwork = 1_712_000_000_000_000L;
    private int calledInAll;
    private boolean areThreadsClosed;
    private Duration filesAppearAfter = Duration.ZERO;

    ScriptedClient(Clock clock) {
        this.clock = clock;
    }

    public void script(Script next) {
        script = next;
    }

    /// Refuses everything that contains this text with the given result. A file is matched by its name.
    public void refuse(String text, Result.Refused<String> how) {
        refusals.put(text, how);
    }

    /// Refuses every later post into a thread.
    public void closeThreads() {
        areThreadsClosed = true;
    }

    /// Cuts the connection of every call that has exactly this text.
    void breakOff(String text) {
        broken.add(text);
    }

    /// Ends all refusals, as if somebody had fixed their cause.
    void relent() {
        refusals.clear();
    }

    /// Accepts files immediately, but shows them only after this pause.
    public void filesAppearAfter(Duration pause) {
        filesAppearAfter = pause;
    }

    void delete(Standing message) {
        standing.remove(message);
    }

    public List<Standing> standing() {
        return standing;
    }

    List<String> whispers() {
        return whispers;
    }

    List<String> violations() {
        return violations;
    }

    public int calledInAll() {
        return calledInAll;
    }

    @Override
    public Result<String> post(Post<String> post) {
        count("post " + post.channel(), 1, 3);
        count("post " + post.channel(), 60, 60);
        if (areThreadsClosed && post.thread().isPresent()) {
            return new Result.Refused<>("thread_not_found", "", Result.Scope.MESSAGE);
        }
        return happening(
                "post " + post.channel(),
                () -> refusal(post.message())
                        .orElseGet(() -> done(stillExist(
                                post.channel(),
                                post.thread(),
                                Optional.of(post.key()),
                                post.message(),
                                null,
                                "",
                                post.broadcast()))));
    }

    @Override
    public Result<String> update(String channel, String ts, String message) {
        count("update", 60, 50);
        return happening(
                "update",
                () -> refusal(message)
                        .or(() -> standing.stream()
                                .filter(one -> one.ts.equals(ts) && one.channel.equals(channel))
                                .findFirst()
                                .map(one -> {
                                    one.texts.add(message);
                                    return done(ts);
                                }))
                        .orElseGet(() -> new Result.Refused<>("message_not_found", "", Result.Scope.THREAD)));
    }

    @Override
    public Result<Boolean> postEphemeral(String channel, String user, Optional<String> thread, String message) {
        count("post " + channel, 1, 3);
        if (refusal(message).orElse(done("")) instanceof Result.Refused<String>(var error, var whatToDo, var scope)) {
            return new Result.Refused<>(error, whatToDo, scope);
        }
        whispers.add(user + ": " + message);
        return new Result.Done<>(true);
    }

    @Override
    public Result<String> upload(Upload file, FileBody body) {
        count("upload", 60, 100);
        return happening(
                "upload",
                () -> refusal("file " + file.fileName())
                        .orElseGet(() -> done(stillExist(
                                file.channel(),
                                file.thread(),
                                Optional.empty(),
                                "file " + file.fileName(),
                                read(body),
                                file.title(),
                                false))));
    }

    private static String read(FileBody body) {
        try (var stream = body.open()) {
            var bytes = stream.readAllBytes();
            if (bytes.length != body.length()) {
                throw new IllegalStateException(bytes.length + " bytes where " + body.length() + " were announced");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Result<List<OwnMessage>> listOwnMessages(String channel, Optional<String> thread, Instant since) {
        count("look", 60, 50);
        var fate = script.next("look");
        return switch (fate) {
            case WELL, BROKEN_AFTER, CRASH_AFTER, CRASH_BEFORE ->
                new Result.Done<>(standing.stream()
                        .filter(one -> one.channel.equals(channel)
                                && (thread.isPresent()
                                        ? one.thread.equals(thread) || Objects.equals(one.ts, thread.get())
                                        : one.thread.isEmpty() || one.broadcast)
                                && !one.at.isBefore(since)
                                && (one.file.isEmpty() || !clock.now().isBefore(one.at.plus(filesAppearAfter))))
                        .map(one ->
                                new OwnMessage(one.ts, one.key, one.title.isEmpty() ? List.of() : List.of(one.title)))
                        .toList());
            case TOO_FAST -> new Result.Later<>(close("look"));
            case UNREACHED -> new Result.Unreached<>("no route");
            case BROKEN_BEFORE -> new Result.Unknown<>("HTTP 503");
        };
    }

    private Optional<Result<String>> refusal(String text) {
        if (broken.contains(text)) {
            return Optional.of(new Result.Unknown<>("reset"));
        }
        return refusals.entrySet().stream()
                .filter(known -> text.contains(known.getKey()))
                .map(known -> (Result<String>) known.getValue())
                .findFirst();
    }

    private interface Effect {
        Result<String> take();
    }

    private Result<String> happening(String method, Effect effect) {
        return switch (script.next(method)) {
            case WELL -> effect.take();
            case TOO_FAST -> new Result.Later<>(close(method));
            case UNREACHED -> new Result.Unreached<>("no route");
            case BROKEN_BEFORE -> new Result.Unknown<>("HTTP 503");
            case BROKEN_AFTER -> {
                effect.take();
                yield new Result.Unknown<>("timeout");
            }
            case CRASH_BEFORE -> throw new Crash();
            case CRASH_AFTER -> {
                effect.take();
                throw new Crash();
            }
        };
    }

    private Duration close(String method) {
        var pause = Duration.ofSeconds(7);
        closedUntil.put(method, clock.now().plus(pause));
        return pause;
    }

    /// A restarted process does not know of pauses that the chat requested from its predecessor.
    void forgetPauses() {
        closedUntil.clear();
    }

    private void count(String method, int seconds, int most) {
        calledInAll++;
        var now = clock.now();
        var recent = calls.computeIfAbsent(method + "/" + seconds, _ -> new ArrayDeque<>());
        recent.addLast(now);
        while (!recent.getFirst().isAfter(now.minusSeconds(seconds))) {
            recent.removeFirst();
        }
        if (recent.size() > most) {
            violations.add(method + ": " + recent.size() + " calls in " + seconds + " s at " + now);
        }
        if (closedUntil.getOrDefault(method, Instant.MIN).isAfter(now)) {
            violations.add(method + " was called again before Retry-After was over, at " + now);
        }
    }

    private String stillExist(
            String channel,
            Optional<String> thread,
            Optional<MessageKey> key,
            String text,
            @Nullable String file,
            String title,
            boolean broadcast) {
        clockwork += 1_000;
        var ts = clockwork / 1_000_000 + "." + String.format("%06d", clockwork % 1_000_000);
        standing.add(new Standing(channel, thread, ts, key, text, file, title, clock.now(), broadcast));
        return ts;
    }

    private static Result<String> done(String ts) {
        return new Result.Done<>(ts);
    }

    @Override
    public Result<SecretDelivery> sendSecret(String channel, String user, Optional<String> thread, String message) {
        count("post " + channel, 1, 3);
        return happening(
                        "secret",
                        () -> refusal(message).orElseGet(() -> {
                            secrets.add(user + ": " + message);
                            return done("");
                        }))
                .map(_ -> SecretDelivery.IN_A_DIRECT_MESSAGE);
    }

    @Override
    public Optional<String> permalink(String channel, String id) {
        return Optional.empty();
    }

    @Override
    public Result<Boolean> isIntact(String channel, String id) {
        calledInAll++;
        return happening("get", () -> done(id)).map(_ -> standing.stream().anyMatch(one -> one.ts.equals(id)));
    }
}
