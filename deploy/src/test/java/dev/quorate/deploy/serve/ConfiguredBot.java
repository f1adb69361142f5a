package dev.quorate.deploy.serve;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.engine.Parts;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.observe.Watched;
import dev.quorate.core.port.Incoming;
import dev.quorate.core.port.People.Account;
import dev.quorate.core.rehearsal.MemoryJournal;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SettableClock;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.Progress;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.runbooks.Runbooks;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The engine with the people and rules of a configuration file, on a rehearsal cluster.
final class ConfiguredBot implements AutoCloseable {
    final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("lab"), 3, clock);
    private final MemoryJournal journal = new MemoryJournal();
    private final ScriptedChat chat = new ScriptedChat("console");
    private final Path folder;
    private Engine engine;
    private int said;

    /// - `policy`: of the cluster, as YAML
    ConfiguredBot(Path folder, String policy) {
        this.folder = folder;
        engine = started(policy);
    }

    private Engine started(String policy) {
        var read = ConfigurationFile.read(ConfigurationFolder.in(folder).write("""
            store: sqlite:quorate.db
            clusters:
              lab: {endpoints: ["http://127.0.0.1:1"], rooms: ["console:ops"], policy: %s}
            people:
              alice: {unix: [alice, alice2], groups: [etcd-oncall]}
              bob: {unix: bob, groups: [etcd-oncall]}
              carol: {unix: carol, groups: [etcd-oncall]}
              dave: {slack: U0DAVE001}
            chats: {console: {socket: chat.sock}}
            """.formatted(policy)));
        var made = new Engine(new Parts(
                List.of(new Watched(cluster.inventory(List.of("console:ops")), cluster, cluster)),
                Runbooks.all(),
                read.policy(),
                read.people(),
                journal.store(),
                clock));
        made.connect(List.of(chat));
        made.recover();
        return made;
    }

    void restart(String policy) {
        engine.close();
        engine = started(policy);
    }

    /// Returns the first answer. `who` is a login, or `bob, logged in as alice`.
    Notice reply(String who, String text) throws InterruptedException {
        var place = new Place("console:ops", "t" + ++said);
        engine.handle(new Incoming(Account.of("unix", who), place, text));
        chat.await(_ -> firstIn(place).isPresent(), Await.DEADLINE);
        return firstIn(place).orElseThrow();
    }

    private Optional<Notice> firstIn(Place place) {
        return chat.told().stream()
                .filter(told -> told.place().equals(place))
                .map(ScriptedChat.Told::notice)
                .findFirst();
    }

    Card card(String who, String ask) throws InterruptedException {
        return ((Notice.CardShown) reply(who, ask)).card();
    }

    /// Returns the id of the plan.
    String asks(String who, String ask) throws InterruptedException {
        return card(who, ask).request().plan().digest().brief();
    }

    Progress newest() {
        return Progress.of(journal.entries(journal.runs().getFirst()));
    }

    @Override
    public void close() {
        engine.close();
    }
}
