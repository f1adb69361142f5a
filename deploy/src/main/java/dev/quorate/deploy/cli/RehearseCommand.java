package dev.quorate.deploy.cli;

import dev.quorate.chat.console.CannotListen;
import dev.quorate.chat.console.client.IncidentReader;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.SignInLinks;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.MemoryAuditRecord;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.watch.Watch;
import dev.quorate.deploy.wiring.QuietLog;
import dev.quorate.journal.SqliteJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// `quorate rehearse`: the same engine, cards and rules on a cluster that exists only in memory. The user may speak as
/// any of its people.
record RehearseCommand(Path socket, Clock clock, Streams streams) implements Command {
    private static final Option<Path> SOCKET = Option.file(
            "--socket",
            "Play it yourself, with `quorate chat` on this socket. The room is ops. The people are alice, bob and"
                    + " carol.");

    static final Usage USAGE = Usage.of(
                    "rehearse", "Plays a repair on a simulated cluster. Touches nothing real.", RehearseCommand::of)
            .with(SOCKET)
            .asIn("rehearse");

    private static final Logger LOG = LoggerFactory.getLogger(RehearseCommand.class);

    /// How long the web page stays up after the repair.
    private static final Duration STAY = Duration.ofMinutes(15);

    private interface Play {
        int whileServing(RehearsalStage stage) throws InterruptedException;
    }

    private static Command of(Arguments given, Clock clock, Streams streams) {
        return given.get(SOCKET)
                .<Command>map(socket -> new RehearseCommand(socket, clock, streams))
                .orElse(() -> tour(clock, streams));
    }

    @Override
    public int run() throws InterruptedException {
        return serve(new MemoryAuditRecord().toStore(), _ -> {
            LOG.info(
                    "quorate {} ready, 1 rehearsal cluster, console at {}",
                    Build.running().version(),
                    socket);
            new CountDownLatch(1).await();
            return Exit.GOOD;
        });
    }

    /// Plays the parts of alice and bob automatically, and keeps the record in a new folder.
    private static int tour(Clock clock, Streams streams) throws InterruptedException {
        try {
            var folder = Files.createTempDirectory("quorate-rehearsal-");
            var config = Files.writeString(folder.resolve("quorate.yaml"), "store: sqlite:record.db\n");
            var rehearsal = new RehearseCommand(folder.resolve("chat.sock"), clock, streams);
            try (var _ = new QuietLog(Watch.class.getPackage());
                    var journal = SqliteJournal.open(folder.resolve("record.db"))) {
                return rehearsal.serve(journal.store(), stage -> rehearsal.play(stage, journal, config));
            }
        } catch (IOException | AuditRecord.StoreException e) {
            return streams.failed("the record of the rehearsal cannot be written: " + e.getMessage());
        }
    }

    private int play(RehearsalStage stage, AuditRecord auditRecord, Path config) throws InterruptedException {
        if (say("alice", "replace member 10.0.1.2 because its disk was wiped", "--no-wait") != Exit.GOOD) {
            return Exit.BAD;
        }
        var plan = RunProgress.of(auditRecord.entries(auditRecord.runs().getFirst()))
                .digest()
                .brief();
        var code = say("bob", "approve " + plan);
        streams.print(List.of(""));
        if (code == Exit.GOOD && !printIncident(Notice.Incident.Stage.OVER)) {
            return streams.failed("the watch did not say in time that it is over.");
        }
        var stays = Streams.isTerminal() && stage.link().isPresent();
        streams.print(List.of(
                "",
                "That cluster was simulated; nothing real was touched. To read its post-mortem:",
                "  quorate record export " + plan + " --config " + config + " --format html > rehearsal.html"));
        if (!stays) {
            streams.print(List.of(
                    "The page ends with this command. To keep it, and play the parts yourself:",
                    "  quorate rehearse --socket " + socket));
        }
        streams.print(List.of("next: " + (Files.exists(Usage.CONFIG) ? "sudo " : "")
                + "quorate init ENDPOINT   (a member of your own cluster, as in 10.0.1.1:2379)"));
        if (stays) {
            printLink(stage);
            awaitEnter();
        }
        return code;
    }

    /// Only on a terminal, so that no script waits.
    private void awaitEnter() throws InterruptedException {
        streams.print(List.of("Press Enter to end. I end by myself in " + STAY.toMinutes() + " minutes."));
        Thread.ofPlatform()
                .daemon()
                .name("enter")
                .start(() -> {
                    var _ = IO.readln();
                })
                .join(STAY);
    }

    private int say(String person, String command, String... options) {
        streams.print(List.of("", person + "> " + command));
        var all = Stream.concat(Stream.of("--timeout=60", "-c", command), Stream.of(options));
        return chat(person, all.toArray(String[]::new)).run();
    }

    private int serve(Store store, Play play) throws InterruptedException {
        try (var stage = new RehearsalStage(socket, store, clock)) {
            streams.print(List.of("etcd on 10.0.1.2 dies, and its disk is wiped. Nobody has asked anything yet.", ""));
            stage.begin();
            if (!printIncident(Notice.Incident.Stage.BEGUN)) {
                return streams.failed("the watch did not notice the dead member in time.");
            }
            printLink(stage);
            return play.whileServing(stage);
        } catch (CannotListen e) {
            return streams.failed(String.valueOf(e.getMessage()));
        }
    }

    private boolean printIncident(Notice.Incident.Stage stage) throws InterruptedException {
        return new IncidentReader(chat("carol").options(), streams.out())
                .awaitAndPrint(stage, RehearsalStage.LONGEST_WAIT);
    }

    private void printLink(RehearsalStage stage) {
        stage.link()
                .ifPresent(link -> streams.print(List.of(
                        "",
                        "The web page. This link signs you in once, within " + SignInLinks.VALID.toMinutes()
                                + " minutes:",
                        "  " + link)));
    }

    private ChatCommand chat(String person, String... options) {
        var words = Stream.concat(Stream.of("chat", "--socket=" + socket, "--as=" + person), Stream.of(options));
        return new ChatCommand(Arguments.parse(CommandList.parser(), words.toArray(String[]::new)), streams);
    }
}
