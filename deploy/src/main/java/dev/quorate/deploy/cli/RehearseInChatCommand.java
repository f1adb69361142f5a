package dev.quorate.deploy.cli;

import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.port.Clock;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.run.Place;
import dev.quorate.deploy.chats.ChatKind;
import dev.quorate.deploy.chats.ChatService;
import dev.quorate.deploy.check.ChatServiceCheck;
import dev.quorate.deploy.check.CheckLine;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.cli.io.UsageException;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFinder;
import dev.quorate.deploy.wiring.JavaLoggingBridge;
import dev.quorate.deploy.wiring.LogRedactor;
import dev.quorate.deploy.wiring.LogSilencer;
import dev.quorate.deploy.yaml.ConfigException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// `quorate rehearse --room`: finds the chat in the configuration, checks its tokens, and starts the rehearsal there.
record RehearseInChatCommand(Arguments given, Clock clock, CommandOutput streams) implements Command {
    static final Option<String> ROOM = Option.text(
            "--room",
            "CHAT:ID",
            "Rehearse in this channel of your Slack, Discord or Mattermost. You approve the repair there.");
    static final Option<Path> CONFIG = Option.file(
            "--config",
            "The file whose `chats` section names the tokens. If it has only one channel, --room is optional.");

    @Override
    public int run() {
        var room = new Place(given.get(ROOM).orElseGet(this::findOnlyRoom), "");
        var service = readService(room);
        var redactor = new Redactor();
        LogRedactor.install(redactor);
        JavaLoggingBridge.redirect();
        Consumer<String> printer = line -> streams.out().println(TextEscaper.escapeLine(line));
        printer.accept("This rehearsal posts in " + room.room() + ". Its cluster is simulated.");
        printer.accept("If a bot already runs with these tokens, the two disturb each other's commands and votes.");
        printer.accept("In that case, press Ctrl-C, and stop that bot or use a second app.");
        printer.accept("");
        try (var _ = new LogSilencer(RemoteChat.class.getPackage())) {
            for (var secret : service.secrets()) {
                redactor.addSecrets(secret.readAs(List::of));
            }
            var checks = service.checkSetup(List.of(room.channel()), Map.of(), clock).stream()
                    .map(result -> ChatServiceCheck.toLine(result.what(), result))
                    .toList();
            checks.forEach(line -> printer.accept(line.format()));
            if (checks.stream().anyMatch(CheckLine::isFailure)) {
                return streams.fail("Nothing was posted. Correct what failed, and run this command again.");
            }
            try (var rehearsal = new ChatRehearsal(service, room, clock, printer)) {
                return runUntilSignal(rehearsal);
            }
        } catch (IOException e) {
            return streams.fail("Nothing was posted, because " + e.getMessage() + ".");
        }
    }

    private String findOnlyRoom() {
        var rooms = ConfigurationFile.readRooms(given.configFile()).stream()
                .filter(room -> findKind(room).isPresent())
                .toList();
        if (rooms.size() != 1) {
            throw askForRoom(rooms);
        }
        return rooms.getFirst();
    }

    private UsageException askForRoom(List<String> configured) {
        var examples = configured.isEmpty()
                ? ChatKind.all().stream().map(kind -> kind.rooms().example()).toList()
                : configured;
        return given.usageError(
                "Name the channel by its id, as in --room " + String.join(" or --room ", examples) + ".");
    }

    private static Optional<ChatKind> findKind(String room) {
        return ChatKind.all().stream().filter(kind -> kind.hasRoom(room)).findFirst();
    }

    private ChatService readService(Place room) {
        var kind = findKind(room.room()).orElseThrow(() -> askForRoom(List.of()));
        var file = given.configFile();
        var services = ConfigurationFinder.isBlank(file)
                ? List.<ChatService>of()
                : ConfigurationFile.readChats(file).services();
        var target = given.get(CONFIG).orElse(Path.of("rehearsal.yaml"));
        return services.stream()
                .filter(service -> service.name().equals(kind.name()))
                .findFirst()
                .orElseThrow(() -> new ConfigException(List.of(
                        "quorate: The rehearsal needs the settings for " + kind.name() + ". Write these lines into "
                                + target + ":",
                        "",
                        "chats:",
                        "  " + kind.name() + ": " + kind.example(),
                        "",
                        "Put each token into the named file in the same directory, with mode 600.",
                        "docs/start/" + kind.name() + ".md says where to get the values. Then run:",
                        "  " + Usage.commandLineFor("rehearse --room " + room.room(), target))));
    }

    /// Turns Ctrl-C into an interrupt, and keeps the process alive until the card is closed and the report is printed.
    private static int runUntilSignal(ChatRehearsal rehearsal) {
        var thread = Thread.currentThread();
        var ended = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> interruptAndAwait(thread, ended), "stop"));
        try {
            return rehearsal.run();
        } finally {
            ended.countDown();
        }
    }

    private static void interruptAndAwait(Thread thread, CountDownLatch ended) {
        if (ended.getCount() == 0) {
            return;
        }
        thread.interrupt();
        try {
            var _ = ended.await(2 * RehearsalBot.MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
