package dev.quorate.deploy.cli;

import dev.quorate.chat.console.ListenException;
import dev.quorate.chat.console.client.IncidentReader;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.SignInLinks;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.RehearsalValues;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.watch.Watch;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.ExitCode;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.StandardInput;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.wiring.BuildInfo;
import dev.quorate.deploy.wiring.LogSilencer;
import dev.quorate.snapshot.LocalRestoreTester;
import dev.quorate.store.SqliteAuditRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/// `quorate rehearse`: the same engine, cards and rules on a cluster that exists only in memory. The user may speak as
/// any of its people.
record RehearseCommand(Path socket, Clock clock, CommandOutput streams) implements Command {
    private static final Option<Path> SOCKET = Option.file(
            "--socket",
            "Run the rehearsal interactively, with `quorate chat` on this socket. The room is ops. The people are"
                    + " alice, bob and carol.");
    private static final Option<Boolean> UNDO =
            Option.flag("--undo", "Show how a key with a wrong value gets its earlier value back.");

    static final Usage USAGE = Usage.of(
                    "rehearse", "Shows a repair on a simulated cluster. Changes nothing real.", RehearseCommand::of)
            .withOptions(UNDO, SOCKET, RehearseInChatCommand.ROOM, RehearseInChatCommand.CONFIG, ChatOptions.SET)
            .withExamples("rehearse", "rehearse --undo", "rehearse --room slack:C024BE91L");

    /// How long the web page stays up after the repair.
    private static final Duration PAGE_LIFETIME = Duration.ofMinutes(15);

    private static final String KEY = "/app/config/db";
    private static final String RIGHT_VALUE = "db-prod:5432";
    private static final String WRONG_VALUE = "db-test:5432";

    private interface Scenario {
        int play(RehearsalBot bot) throws InterruptedException;
    }

    private static Command of(Arguments given, Clock clock, CommandOutput commandOutput) {
        var isInChat = Stream.of(RehearseInChatCommand.ROOM, RehearseInChatCommand.CONFIG, ChatOptions.SET)
                .anyMatch(given::has);
        if (given.isOn(UNDO)) {
            if (given.has(SOCKET) || isInChat) {
                throw given.usageError("--undo plays by itself in the terminal, so it takes no other option.");
            }
            return () -> playScriptedUndo(clock, commandOutput);
        }
        if (isInChat) {
            if (given.has(SOCKET)) {
                throw given.usageError("--socket rehearses in the terminal, so it takes neither --room nor --config.");
            }
            return new RehearseInChatCommand(given, clock, commandOutput);
        }
        return given.get(SOCKET)
                .<Command>map(socket -> new RehearseCommand(socket, clock, commandOutput))
                .orElse(() -> playScriptedRepair(clock, commandOutput));
    }

    @Override
    public int run() throws InterruptedException {
        return withRunningBot(new MemoryAuditRecord().toStore(), _ -> {
            streams.print(List.of("", "Two questions to try: " + String.join("  ", RehearsalBot.QUESTIONS)));
            var version = BuildInfo.current().version();
            LoggerFactory.getLogger(RehearseCommand.class)
                    .info("quorate {} ready, 1 rehearsal cluster, console at {}", version, socket);
            new CountDownLatch(1).await();
            return ExitCode.GOOD;
        });
    }

    /// Plays the parts of alice and bob automatically, and keeps the record in a new folder.
    private static int playScriptedRepair(Clock clock, CommandOutput commandOutput) throws InterruptedException {
        try {
            var folder = Files.createTempDirectory("quorate-rehearsal-");
            var config = Files.writeString(folder.resolve("quorate.yaml"), "store: sqlite:record.db\n");
            var rehearsal = new RehearseCommand(folder.resolve("chat.sock"), clock, commandOutput);
            try (var _ = new LogSilencer(Watch.class.getPackage());
                    var audit = SqliteAuditRecord.open(folder.resolve("record.db"))) {
                return rehearsal.withRunningBot(audit.store(), bot -> rehearsal.playRepair(bot, audit, config));
            }
        } catch (IOException | AuditRecord.StoreException e) {
            return commandOutput.fail("the record of the rehearsal cannot be written: " + e.getMessage());
        }
    }

    private int playRepair(RehearsalBot bot, AuditRecord auditRecord, Path config) throws InterruptedException {
        // The exit code of a question says that the cluster is unhealthy.
        RehearsalBot.QUESTIONS.forEach(question -> sendAs("alice", question));
        if (sendAs("alice", RehearsalBot.REQUEST, "--no-wait") != ExitCode.GOOD) {
            return ExitCode.BAD;
        }
        var run = RunProgress.of(auditRecord.entries(auditRecord.runs().getFirst()));
        var plan = run.digest().brief();
        var code = sendAs("bob", "approve " + plan);
        streams.print(List.of(""));
        if (code == ExitCode.GOOD && !printIncident(Notice.Incident.Stage.OVER)) {
            return streams.fail("the rehearsal timed out before the bot reported the cluster as healthy again.");
        }
        var stays = CommandOutput.isTerminal() && bot.signInLink().isPresent();
        streams.print(List.of(
                "",
                "That cluster was simulated; nothing real was touched. To read its post-mortem:",
                "  quorate record export " + plan + " --config " + config + " --format html > rehearsal.html"));
        if (!stays) {
            streams.print(List.of(
                    "The web page stops when this command exits. To keep it running, and type the commands yourself:",
                    "  quorate rehearse --socket " + socket));
        }
        streams.print(List.of(describeNextStep()));
        if (stays) {
            printLink(bot);
            awaitEnter();
        }
        return code;
    }

    private static int playScriptedUndo(Clock clock, CommandOutput commandOutput) throws InterruptedException {
        try {
            var folder = Files.createTempDirectory("quorate-rehearsal-");
            var rehearsal = new RehearseCommand(folder.resolve("chat.sock"), clock, commandOutput);
            try (var bot = new RehearsalBot(rehearsal.socket(), new MemoryAuditRecord().toStore(), clock)) {
                return rehearsal.playUndo(bot.startWithKeys(folder));
            } finally {
                LocalRestoreTester.deleteLeftovers(folder);
            }
        } catch (IOException | ListenException e) {
            return commandOutput.fail("the rehearsal cannot go on: " + e.getMessage());
        }
    }

    /// alice and bob each type the command that the bot's last answer has shown them.
    private int playUndo(RehearsalValues values) throws IOException {
        values.put(KEY, RIGHT_VALUE);
        values.put(KEY, WRONG_VALUE);
        streams.print(List.of("A script overwrites " + KEY + " with " + WRONG_VALUE + ". It was " + RIGHT_VALUE + "."));

        var revert = sendAndFind("changes " + KEY, "revert keys [\\w/, ]+");
        var approval = sendAndFind(revert + " because a script wrote the wrong value", "approve [0-9a-f]{8}");
        var code = sendAs("bob", approval);
        var value = values.read(KEY, RehearsalValues.NOW).orElseThrow().value();
        streams.print(List.of(
                "",
                "A client now reads " + StandardCharsets.UTF_8.decode(value) + " from " + KEY + ".",
                "That cluster was simulated; nothing real was touched.",
                describeNextStep()));
        return code;
    }

    /// Sends alice's command, prints the answer, and returns the first part of it that matches.
    private String sendAndFind(String command, String regex) throws IOException {
        var answer = new ByteArrayOutputStream();
        var captured = new CommandOutput(new PrintStream(answer, true, StandardCharsets.UTF_8), streams.err());
        var _ = new RehearseCommand(socket, clock, captured).sendAs("alice", command, "--no-wait");
        var text = answer.toString(StandardCharsets.UTF_8);
        streams.out().print(text);
        var found = Pattern.compile(regex).matcher(text);
        if (!found.find()) {
            throw new IOException("the bot's answer has no command for the next step.");
        }
        return found.group();
    }

    private static String describeNextStep() {
        return "next: " + (Files.exists(Usage.DEFAULT_CONFIG) ? "sudo " : "")
                + "quorate init ENDPOINT   (a member of your own cluster, as in 10.0.1.1:2379)";
    }

    /// Only on a terminal, so that no script waits.
    private void awaitEnter() throws InterruptedException {
        streams.print(List.of(
                "Press Enter to exit. Otherwise this command exits in " + PAGE_LIFETIME.toMinutes() + " minutes."));
        var reader = Thread.ofPlatform().daemon().name("enter").start(() -> {
            var _ = IO.readln();
        });
        reader.join(PAGE_LIFETIME);
    }

    private int sendAs(String person, String command, String... options) {
        streams.print(List.of("", person + "> " + command));
        var all = Stream.concat(Stream.of("--timeout=60", "-c", command), Stream.of(options));
        return chatCommand(person, all.toArray(String[]::new)).run();
    }

    private int withRunningBot(Store store, Scenario scenario) throws InterruptedException {
        try (var bot = new RehearsalBot(socket, store, clock)) {
            streams.print(List.of("etcd on 10.0.1.2 dies, and its disk is wiped. Nobody has asked anything yet.", ""));
            bot.start();
            if (!printIncident(Notice.Incident.Stage.BEGUN)) {
                return streams.fail("the rehearsal timed out before the bot noticed the failed member.");
            }
            printLink(bot);
            return scenario.play(bot);
        } catch (ListenException e) {
            return streams.fail(String.valueOf(e.getMessage()));
        }
    }

    private boolean printIncident(Notice.Incident.Stage stage) throws InterruptedException {
        return new IncidentReader(chatCommand("carol").clientOptions(StandardInput.KEYBOARD), streams.out())
                .awaitAndPrint(stage, RehearsalBot.MAX_WAIT);
    }

    private void printLink(RehearsalBot bot) {
        var intro = "The web page. This link signs you in once, within " + SignInLinks.LINK_LIFETIME.toMinutes()
                + " minutes:";
        bot.signInLink().ifPresent(link -> streams.print(List.of("", intro, "  " + link)));
    }

    private ChatCommand chatCommand(String person, String... options) {
        var words = Stream.concat(Stream.of("chat", "--socket=" + socket, "--as=" + person), Stream.of(options));
        return new ChatCommand(CommandList.parseArguments(streams, words.toArray(String[]::new)), streams);
    }
}
