package dev.quorate.chat.slack.fake;

import com.google.gson.JsonObject;
import dev.quorate.core.port.Clock;
import dev.quorate.core.testing.Await;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/// The people, rooms, files and views of one workspace. Callers must hold its lock.
final class Workspace {
    static final String TEAM = "T0QUORATE";
    static final String BOT_USER = "U0BOT0001";
    static final String BOT = "B0BOT0001";
    static final String APP = "A0APP0001";

    volatile String enterprise = "";
    private final Clock clock;
    private final Map<String, JsonObject> users = new HashMap<>();
    private final Map<String, Room> rooms = new HashMap<>();
    private final Map<String, Upload> uploads = new HashMap<>();
    private final Map<String, JsonObject> views = new HashMap<>();
    private final Map<String, Long> triggers = new HashMap<>();
    private final List<Runnable> hidden = new ArrayList<>();
    private boolean hidesFiles;
    private long lastMicros;
    private long lastId;

    /// A file whose bytes arrived or are awaited.
    static final class Upload {
        private final String name;
        private final int length;
        private byte[] bytes = new byte[0];
        private boolean complete;

        Upload(String name, int length) {
            this.name = name;
            this.length = length;
        }

        String name() {
            return name;
        }

        int length() {
            return length;
        }

        byte[] bytes() {
            return bytes.clone();
        }

        void arrive(byte[] sent) {
            bytes = sent.clone();
        }

        boolean isComplete() {
            return complete;
        }

        void complete() {
            complete = true;
        }
    }

    Workspace(Clock clock) {
        this.clock = clock;
        user(BOT_USER).addProperty("is_bot", true);
    }

    /// Adds a full member. The caller may change the returned object.
    JsonObject user(String id) {
        var user = Json.of("id", id, "team_id", TEAM, "name", id.toLowerCase(Locale.ROOT), "deleted", false);
        users.put(id, user);
        return user;
    }

    /// Adds a room of this workspace with the bot in it. The caller may change the returned room.
    Room room(String id) {
        var info = Json.of(
                "id",
                id,
                "name",
                "room-" + id.toLowerCase(Locale.ROOT),
                "is_member",
                true,
                "is_archived",
                false,
                "is_im",
                id.startsWith("D"));
        var room = new Room(info);
        room.members().add(BOT_USER);
        rooms.put(id, room);
        return room;
    }

    Optional<JsonObject> findUser(String id) {
        return Optional.ofNullable(users.get(id));
    }

    Set<String> rooms() {
        return Set.copyOf(rooms.keySet());
    }

    Optional<Room> findRoom(String id) {
        return Optional.ofNullable(rooms.get(id));
    }

    /// The Web API does not find a conversation of one or two that the bot is not in.
    Optional<Room> findVisibleRoom(String id) {
        return findRoom(id).filter(room -> !id.startsWith("D") || Json.flag(room.info(), "is_member"));
    }

    Map<String, Upload> uploads() {
        return uploads;
    }

    /// Whether files are accepted and do not appear where they were shared.
    boolean hidesFiles() {
        return hidesFiles;
    }

    /// Returns the pending actions that make the hidden files appear.
    List<Runnable> hidden() {
        return hidden;
    }

    void hidesFiles(boolean on) {
        hidesFiles = on;
        if (!on) {
            hidden.forEach(Runnable::run);
            hidden.clear();
        }
    }

    Map<String, JsonObject> views() {
        return views;
    }

    /// Returns a ts later than all earlier ones, in Slack's format: seconds and microseconds.
    String nextTs() {
        var now = clock.now();
        lastMicros = Math.max(lastMicros + 1, now.getEpochSecond() * 1_000_000 + now.getNano() / 1_000);
        return String.format(Locale.ROOT, "%010d.%06d", lastMicros / 1_000_000, lastMicros % 1_000_000);
    }

    String nextId(String first) {
        return String.format(Locale.ROOT, "%s%08d", first, ++lastId);
    }

    /// Returns a trigger id that is valid for one view until the deadline of the tests.
    String nextTrigger() {
        // A released store has the ids of an earlier fake, and the bot drops a command whose id it knows.
        var id = nextId("13345224609.") + "." + UUID.randomUUID().toString().replace("-", "");
        triggers.put(id, System.nanoTime());
        return id;
    }

    /// Uses up the trigger. Returns empty if it was valid, otherwise Slack's error code.
    Optional<String> spend(String trigger) {
        var made = triggers.get(trigger);
        if (made == null) {
            return Optional.of("invalid_trigger_id");
        }
        if (made == 0) {
            return Optional.of("exchanged_trigger_id");
        }
        triggers.put(trigger, 0L);
        return System.nanoTime() - made > Await.DEADLINE.toNanos()
                ? Optional.of("expired_trigger_id")
                : Optional.empty();
    }
}
