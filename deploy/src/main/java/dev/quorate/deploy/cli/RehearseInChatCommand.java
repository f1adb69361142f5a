package dev.quorate.deploy.cli;

import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.port.Clock;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.run.Place;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.watch.Watch;
import dev.quorate.deploy.chats.ChatKind;
import dev.quorate.deploy.check.ChatServiceCheck;
import dev.quorate.deploy.check.CheckLine;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFinder;
import dev.quorate.deploy.setup.NewChat;
import dev.quorate.deploy.setup.SetupException;
import dev.quorate.deploy.setup.SetupWizard;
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
import java.util.function.Predicate;
import java.util.stream.Stream;

/// `quorate rehearse --room`: finds or asks for the chat's settings, checks its tokens, and starts the rehearsal there.
record RehearseInChatCommand(Arguments given, Clock clock, CommandOutput streams) implements Command {
    static final Option<String> ROOM = Option.text(
            "--room",
            "CHAT:ID",
            "Rehearse in this channel of your Slack, Discord or Mattermost. You approve the repair there.");
    static final Option<Path> CONFIG = Option.file(
            "--config",
            "A file whose `chats` section has this chat already. If it has only one channel, --room is optional.");

    private static final Path OWN_CONFIG = Path.of("rehearsal.yaml");

    @Override
    public int run() {
        var room = new Place(given.get(ROOM).orElseGet(this::findOnlyRoom), "");
        var typed = ChatOptions.parse(given, ROOM, room.room());
        var file = findFileWith(typed);
        var chat = file.map(found ->
                        new NewChat(typed.kind(), typed.room(), ConfigurationFile.readChatKeys(found, room.chat())))
                .orElseGet(() -> complete(typed));
        var settings = file.map(ConfigurationFile::readChats)
                .orElseGet(() ->
                        ConfigurationFile.parseChats(Path.of("the chat's settings"), "chats: {" + chat.toYaml() + "}"));
        var service = settings.services().stream()
                .filter(one -> one.name().equals(room.chat()))
                .findFirst()
                .orElseThrow();
        var handover = new RehearsalHandover(chat, findBotConfig(), SetupWizard.ownLogin(System.getenv()));
        var redactor = new Redactor();
        LogRedactor.install(redactor);
        JavaLoggingBridge.redirect();
        Consumer<String> printer = line -> streams.out().println(TextEscaper.escapeLine(line));
        printer.accept("This rehearsal posts in " + room.room() + ". Its cluster is simulated.");
        printer.accept("If a bot already runs with these tokens, the two disturb each other's commands and votes.");
        printer.accept("In that case, press Ctrl-C, and stop that bot or use a second app.");
        printer.accept("");
        try (var _ = new LogSilencer(RemoteChat.class.getPackage());
                var _ = new LogSilencer(Watch.class.getPackage())) {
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
            try (var rehearsal = new ChatRehearsal(service, room, handover, clock, printer)) {
                return runUntilSignal(rehearsal);
            }
        } catch (IOException e) {
            return streams.fail("Nothing was posted, because " + e.getMessage() + ".");
        }
    }

    private String findOnlyRoom() {
        var rooms = ConfigurationFile.readRooms(given.configFile()).stream()
                .filter(room -> ChatKind.findByRoom(room).isPresent())
                .toList();
        if (rooms.size() != 1) {
            throw ChatOptions.askForRoom(given, ROOM, rooms);
        }
        return rooms.getFirst();
    }

    /// Returns the file that has this chat's settings, unless they are typed.
    private Optional<Path> findFileWith(NewChat chat) {
        if (!chat.keys().isEmpty()) {
            return Optional.empty();
        }
        Predicate<Path> hasChat = file -> !ConfigurationFinder.isBlank(file)
                && !ConfigurationFile.readChatKeys(file, chat.kind().name()).isEmpty();
        if (hasChat.test(given.configFile())) {
            return Optional.of(given.configFile());
        }
        return given.has(CONFIG)
                ? Optional.empty()
                : new ConfigurationFinder(
                                OWN_CONFIG, OWN_CONFIG, given.configFinder().onLocal())
                        .findLocalFirst()
                        .filter(hasChat);
    }

    private NewChat complete(NewChat chat) {
        try {
            return chat.complete(streams.dialog());
        } catch (SetupException e) {
            throw given.usageError(String.valueOf(e.getMessage()));
        }
    }

    /// Returns the configuration of a real bot, if there is one. A file with only `chats` is none.
    private Optional<Path> findBotConfig() {
        Predicate<Path> hasClusters = file -> !ConfigurationFinder.isBlank(file)
                && !ConfigurationFile.readRooms(file).isEmpty();
        try {
            return Stream.of(
                            given.configFile(),
                            Usage.LOCAL_CONFIG,
                            given.configFinder().system())
                    .filter(hasClusters)
                    .findFirst();
        } catch (ConfigException _) {
            // A mistake in the bot's file must not prevent a rehearsal. `init` will name it.
            return Optional.empty();
        }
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
