package dev.quorate.deploy.cli;

import dev.quorate.chat.console.CannotListen;
import dev.quorate.chat.console.ConsoleChat;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Policy;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.engine.Parts;
import dev.quorate.core.observe.Watched;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Journal;
import dev.quorate.core.port.People.Account;
import dev.quorate.core.port.Store;
import dev.quorate.core.rehearsal.MemoryJournal;
import dev.quorate.core.rehearsal.Roster;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Progress;
import dev.quorate.journal.SqliteJournal;
import dev.quorate.runbooks.Runbooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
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
    private static final String ROOM = "console:ops";

    private interface Play {
        int whileServing() throws InterruptedException;
    }

    private static Command of(Arguments given, Clock clock, Streams streams) {
        return given.get(SOCKET)
                .<Command>map(socket -> new RehearseCommand(socket, clock, streams))
                .orElse(() -> tour(clock, streams));
    }

    @Override
    public int run() throws InterruptedException {
        return serve(new MemoryJournal().store(), () -> {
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
            try (var journal = SqliteJournal.open(folder.resolve("record.db"))) {
                return rehearsal.serve(journal.store(), () -> rehearsal.play(journal, config));
            }
        } catch (IOException | Journal.JournalException e) {
            return streams.failed("the record of the rehearsal cannot be written: " + e.getMessage());
        }
    }

    private int play(Journal journal, Path config) {
        if (say("alice", "replace member 10.0.1.2 because its disk was wiped", "--no-wait") != Exit.GOOD) {
            return Exit.BAD;
        }
        var plan =
                Progress.of(journal.entries(journal.runs().getFirst())).digest().brief();
        var code = say("bob", "approve " + plan);
        streams.print(List.of(
                "",
                "That cluster was simulated; nothing real was touched. To read its post-mortem:",
                "  quorate record export " + plan + " --config " + config + " --format html > rehearsal.html",
                "next: " + (Files.exists(Usage.CONFIG) ? "sudo " : "")
                        + "quorate init ENDPOINT   (a member of your own cluster, as in 10.0.1.1:2379)"));
        return code;
    }

    private int say(String person, String command, String... options) {
        streams.print(List.of("", person + "> " + command));
        var words =
                new ArrayList<>(List.of("chat", "--socket=" + socket, "--as=" + person, "--timeout=60", "-c", command));
        words.addAll(List.of(options));
        return new ChatCommand(Arguments.parse(words.toArray(String[]::new)), streams).run();
    }

    private int serve(Store store, Play play) throws InterruptedException {
        var cluster = new SimulatedCluster(new ClusterName("rehearsal"), 3, clock);
        cluster.wipe(2);
        var parts = new Parts(
                List.of(new Watched(cluster.inventory(List.of(ROOM)), cluster, cluster)),
                Runbooks.all(),
                Policy.standard(),
                people(),
                store,
                clock);
        try (var engine = new Engine(parts);
                var console = new ConsoleChat(
                        new ConsoleChat.Settings(socket, List.of(ROOM), ConsoleChat.AllowAs.OWNER),
                        engine::complete,
                        clock)) {
            engine.connect(List.of(console));
            engine.recover();
            console.listen(engine);
            return play.whileServing();
        } catch (CannotListen e) {
            return streams.failed(String.valueOf(e.getMessage()));
        }
    }

    private static Roster people() {
        return new Roster(Map.of(
                new Account("unix", "alice"), person("alice"),
                new Account("unix", "bob"), person("bob"),
                new Account("unix", "carol"), person("carol")));
    }

    private static Person person(String name) {
        return new Person(name, Set.of("etcd-oncall"));
    }
}
