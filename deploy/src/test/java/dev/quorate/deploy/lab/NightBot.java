package dev.quorate.deploy.lab;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.night.Line;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// The bot of a night: `quorate serve` with a disk of its own, and its console room.
///
/// It runs only while the operator listens. The judge must know whether the bot or a fault changed the cluster, so the
/// process is paused for each inspection and each fault.
final class NightBot implements AutoCloseable {
    private static final Path DISK = Lab.STATE.resolve("bot");
    private static final Path FILLER = DISK.resolve("runaway.log");
    private static final String SIZE = "size=4g";
    private static final JsonMapper JSON = new JsonMapper();
    /// What the bot does not post by itself: the echo of other people's words, and the console's own protocol.
    private static final Set<String> NOT_POSTED = Set.of("", "said");

    private final LabBot bot;
    /// An empty element says that the bot has closed the connection.
    private final BlockingQueue<Optional<Line>> room = new LinkedBlockingQueue<>();
    private Thread listener;
    private boolean isPaused;
    private boolean isStartDue;

    NightBot() throws IOException, InterruptedException {
        Files.createDirectory(DISK);
        run("mount", "-t", "tmpfs", "-o", SIZE + ",mode=700", "bot", DISK.toString());
        var configuration = Lab.STATE.resolve("quorate.yaml");
        Files.writeString(
                configuration,
                Files.readString(configuration)
                        .replace(
                                Lab.STATE.resolve("quorate.db").toString(),
                                DISK.resolve("quorate.db").toString()));
        bot = LabBot.ofTheLab();
        listener = listen();
    }

    private Thread listen() {
        var user = new ConnectedUser(bot.socket(), "dave");
        return Thread.ofPlatform().daemon().start(() -> {
            try (user) {
                user.hearAll()
                        .map(NightBot::parse)
                        .map(NightBot::toLine)
                        .filter(line -> !NOT_POSTED.contains(line.kind()))
                        .forEach(line -> room.add(Optional.of(line)));
            } catch (UncheckedIOException _) {
                // A bot that is killed resets the connection.
            }
            room.add(Optional.empty());
        });
    }

    private static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Line toLine(JsonNode json) {
        var state = json.path("state").asText("");
        // A bot that has restarted shows the card of a run again, and that is no new plan.
        var kind = json.path("kind").asText("");
        return new Line(
                kind.equals("plan") && !state.equals("waiting") ? "card" : kind,
                json.path("thread").asText(""),
                json.path("plan").asText(""),
                json.path("step").asInt(),
                state,
                json.path("text").asText(""),
                json.path("steps").size(),
                json.path("missing").asInt(),
                json.path("remarks").valueStream().map(JsonNode::asText).toList());
    }

    /// Returns the thread of the answer. Words to a bot that has ended are lost, as they are in a terminal.
    String say(String person, String words) throws InterruptedException {
        resume();
        try (var user = new ConnectedUser(bot.socket(), person)) {
            user.says(words);
            return user.hearAll()
                    .map(NightBot::parse)
                    .filter(json -> json.has("heard"))
                    .findFirst()
                    .map(json -> json.path("heard").asText())
                    .orElse("");
        } catch (UncheckedIOException e) {
            if (!isDiskFull()) {
                throw e;
            }
            return "";
        }
    }

    /// Returns at once if the bot has ended because of its full disk, since nothing can come.
    Optional<Line> hear(Duration patience) throws InterruptedException {
        resume();
        var line = listener.isAlive() ? room.poll(patience.toMillis(), TimeUnit.MILLISECONDS) : room.poll();
        if (line != null && line.isEmpty() && !isDiskFull()) {
            throw new AssertionError("the bot has ended: " + bot.log());
        }
        return Objects.requireNonNullElse(line, Optional.empty());
    }

    void pause() throws InterruptedException {
        if (!isPaused) {
            bot.signal("STOP");
            isPaused = true;
        }
    }

    private void resume() throws InterruptedException {
        if (isStartDue) {
            listener.join(Await.DEADLINE.toMillis());
            room.removeIf(Optional::isEmpty);
            bot.restart();
            listener = listen();
        } else if (isPaused) {
            bot.signal("CONT");
        }
        isStartDue = false;
        isPaused = false;
    }

    /// Kills the bot. The next one starts when the operator listens again.
    void restart() throws InterruptedException {
        bot.kill();
        isStartDue = true;
    }

    boolean isDiskFull() {
        return Files.exists(FILLER);
    }

    /// Shrinks the disk first, because what fills it takes memory.
    void fillDisk() throws IOException, InterruptedException {
        resumeIfKilled();
        var disk = Files.getFileStore(DISK);
        var size = disk.getTotalSpace() - disk.getUsableSpace() + (1 << 20);
        run("mount", "-o", "remount,size=" + size, DISK.toString());
        Files.write(FILLER, new byte[(int) disk.getUsableSpace()]);
    }

    private void resumeIfKilled() throws InterruptedException {
        if (isStartDue) {
            resume();
            pause();
        }
    }

    /// A bot that opens its store again drops the terminal.
    void freeDisk() throws IOException, InterruptedException {
        Files.delete(FILLER);
        run("mount", "-o", "remount," + SIZE, DISK.toString());
        if (!listener.isAlive()) {
            restart();
        }
    }

    private static void run(String... words) throws InterruptedException {
        Program.run(Map.of(), Await.DEADLINE, words).requireSuccess();
    }

    List<String> log() {
        return bot.log();
    }

    @Override
    public void close() {
        bot.close();
    }
}
