package dev.quorate.chat.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/// What all clients share: the rooms, the counters for lines and threads, and the bot's protocol messages.
final class ServerState {
    private static final DateTimeFormatter THREAD_ID_TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final ConsoleChat.Settings settings;
    private final Function<String, List<String>> completion;
    private final Clock clock;
    private final Map<String, ConsoleRoom> rooms = new ConcurrentHashMap<>();
    private final long bootMicros;
    private final AtomicLong lineCounter;
    private final AtomicLong threadCounter = new AtomicLong();
    /// Keeps thread IDs unique when bots that share a store start threads in the same second.
    private final String instanceId =
            HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());

    ServerState(ConsoleChat.Settings settings, Function<String, List<String>> completion, Clock clock) {
        this.settings = settings;
        this.completion = completion;
        this.clock = clock;
        // Microseconds: no bot posts a million lines a second, so line numbers keep growing across a restart.
        this.bootMicros = ChronoUnit.MICROS.between(Instant.EPOCH, clock.now());
        this.lineCounter = new AtomicLong(bootMicros);
    }

    ConsoleRoom room(String name) {
        return rooms.computeIfAbsent(name, _ -> new ConsoleRoom(lineCounter::incrementAndGet, settings.page()));
    }

    /// Resolves a room name. `ops` means `console:ops`. The name is optional if there is only one room.
    Optional<String> resolveRoom(Optional<String> requested) {
        return requested
                .map(name -> name.startsWith("console:") ? name : "console:" + name)
                .or(() -> settings.rooms().size() == 1
                        ? Optional.of(settings.rooms().getFirst())
                        : Optional.empty())
                .filter(settings.rooms()::contains);
    }

    String roomChoiceHint(Optional<String> requested) {
        var names = String.join(", ", settings.rooms());
        if (settings.rooms().isEmpty()) {
            return "No cluster's `rooms` in the configuration name a console room; add one, for example console:ops.";
        }
        return requested.map(name -> "There is no room " + name + ". ").orElse("Say which room. ") + "Choose one of "
                + names + ".";
    }

    boolean allowsImpersonation() {
        return settings.allowAs() != ConsoleChat.AllowAs.NOBODY;
    }

    boolean mayImpersonate(SocketPeer peer) {
        return switch (settings.allowAs()) {
            case NOBODY -> false;
            case ROOT -> peer.root();
            case OWNER -> peer.root() || ownsSocket(peer);
        };
    }

    /// Asks the file, because Java's own user name is `?` under a user ID without a name, as in many containers.
    private boolean ownsSocket(SocketPeer peer) {
        try {
            return Files.getOwner(settings.socket()).getName().equals(peer.user());
        } catch (IOException _) {
            return false;
        }
    }

    boolean isListed(People.Account account) {
        return settings.people().findByAccount(account).isPresent();
    }

    String loginOf(String personOrLogin) {
        return settings.logins().apply(personOrLogin);
    }

    /// Returns a thread ID that is unique, also across restarts and bots.
    String newThreadId() {
        return THREAD_ID_TIME.format(clock.now()) + "-" + instanceId + "-" + threadCounter.incrementAndGet();
    }

    String welcomeLine(String room, String who) {
        var welcome =
                ConsoleProtocol.newObject().put("room", room).put("who", who).put("boot", bootMicros);
        return ConsoleProtocol.toMaskedLine(ConsoleProtocol.newObject().set("welcome", welcome));
    }

    String ackLine(String thread) {
        return ConsoleProtocol.toMaskedLine(ConsoleProtocol.newObject().put("heard", thread));
    }

    String candidatesLine(String typed) {
        var line = ConsoleProtocol.newObject();
        completion.apply(typed).forEach(line.putArray("candidates")::add);
        return ConsoleProtocol.toMaskedLine(line);
    }

    ObjectNode relayedLine(Place place, String who, String text) {
        return jsonAt(place).textFields("said", text).with("who", who).node();
    }

    String answerLine(Place place, String text) {
        return ConsoleProtocol.toMaskedLine(
                jsonAt(place).textFields("answer", text).node());
    }

    String errorLine(String text) {
        return ConsoleProtocol.toMaskedLine(jsonAt(new Place("", "")).errorJson(text));
    }

    String internalErrorLine(Place place) {
        return ConsoleProtocol.toMaskedLine(jsonAt(place)
                .errorJson("An internal error occurred, and your command was not run. The bot's log has the stack"
                        + " trace. Ask `status`, then repeat the command."));
    }

    private NoticeJson jsonAt(Place place) {
        return new NoticeJson(clock.now(), place, Optional.empty());
    }
}
