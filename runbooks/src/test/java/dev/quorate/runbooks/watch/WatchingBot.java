package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Policy;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.engine.Parts;
import dev.quorate.core.layout.PageAddress;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.observe.Watched;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.Incoming;
import dev.quorate.core.port.People;
import dev.quorate.core.port.Spool;
import dev.quorate.core.port.Store;
import dev.quorate.core.rehearsal.MemoryJournal;
import dev.quorate.core.rehearsal.Roster;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SettableClock;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.watch.Paging;
import dev.quorate.core.watch.Watch;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.runbooks.Runbooks;
import dev.quorate.runbooks.stage.FailingStore;
import dev.quorate.runbooks.stage.PortInterceptor;
import dev.quorate.runbooks.stage.RehearsalBot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A bot with one room, whose watch looks when the test lets time pass.
final class WatchingBot implements AutoCloseable {
    private static final String ROOM = "console:ops";
    private static final String AGAIN = "I call again";
    private static final Rule ONE_APPROVAL = new Rule(1, Set.of("etcd-oncall"), Duration.ofMinutes(15), false, false);
    private static final Policy POLICY = new Policy(
            Map.of(Risk.CHANGING, ONE_APPROVAL, Risk.DESTRUCTIVE, ONE_APPROVAL, Risk.DISASTER, ONE_APPROVAL));

    /// `hosts` can hold a run up.
    record Site(SimulatedCluster cluster, Gauges etcd, PortInterceptor hosts) {}

    final SettableClock clock = new SettableClock(RehearsalBot.START);
    final MemoryJournal journal = new MemoryJournal();
    final ScriptedChat chat = new ScriptedChat("console");
    final List<Site> sites = new ArrayList<>();

    final FailingStore disk = new FailingStore(journal.store(), Integer.MAX_VALUE, FailingStore.Manner.LOST_FOR_GOOD);
    private final Store store = new Store(
            disk, disk, disk, Disk.ENDLESS, Spool.NONE, journal.store().sightings(), disk);
    final FakePager pager = new FakePager(clock);
    private final boolean speaks;
    private Engine engine;
    private int said;

    WatchingBot(boolean speaks, String... names) throws InterruptedException {
        this.speaks = speaks;
        for (var name : names) {
            var cluster = new SimulatedCluster(new ClusterName(name), 3, clock);
            var hosts = new PortInterceptor(cluster);
            hosts.showLogs();
            sites.add(new Site(cluster, new Gauges(cluster, hosts, clock), hosts));
        }
        engine = opened();
        passes(Duration.ofMinutes(1));
    }

    private Engine opened() {
        var clusters = sites.stream()
                .map(site -> new Watched(site.cluster().inventory(List.of(ROOM)), site.etcd(), site.hosts()))
                .toList();
        var onCall = clusters.stream()
                .filter(_ -> speaks)
                .collect(Collectors.toMap(cluster -> cluster.inventory().name(), _ -> Set.of("etcd-oncall")));
        var people = new Roster(Map.of(
                new People.Account("unix", "alice"), new Person("alice", Set.of("etcd-oncall")),
                new People.Account("unix", "bob"), new Person("bob", Set.of("etcd-oncall")),
                new People.Account("unix", "dave"), new Person("dave", Set.of())));
        var made = new Engine(
                new Parts(clusters, Runbooks.all(), POLICY, people, store, clock),
                new WatchSettings(onCall, true, WatchSettings.EVERY),
                new Paging(
                        List.of(pager),
                        Optional.of(new PageAddress("https://quorate.example.com")),
                        Optional.of(pager)));
        made.connect(List.of(chat));
        made.recover();
        return made;
    }

    Site site() {
        return sites.getFirst();
    }

    SimulatedCluster cluster() {
        return site().cluster();
    }

    Watch watch() {
        return engine.watch();
    }

    void restarts() {
        restartsAfter(() -> {});
    }

    /// `meanwhile` happens while no bot runs.
    void restartsAfter(Runnable meanwhile) {
        engine.close();
        meanwhile.run();
        engine = opened();
    }

    /// Each look comes at the end of its ten seconds.
    void passes(Duration time) throws InterruptedException {
        for (var left = time; left.isPositive(); left = left.minus(WatchSettings.EVERY)) {
            clock.advance(WatchSettings.EVERY);
            engine.watch().lookOnce();
        }
    }

    void seconds(int count) throws InterruptedException {
        passes(Duration.ofSeconds(count));
    }

    Notice reply(String who, String text) throws InterruptedException {
        var place = says(who, text);
        Supplier<Optional<Notice>> first = () -> chat.told().stream()
                .filter(told -> told.place().equals(place))
                .map(ScriptedChat.Told::notice)
                .findFirst();
        chat.await(_ -> first.get().isPresent(), Await.DEADLINE);
        return first.get().orElseThrow();
    }

    Place says(String who, String text) {
        var place = new Place(ROOM, "t" + ++said);
        engine.handle(new Incoming(new People.Account("unix", who), place, text));
        return place;
    }

    /// Says it in a thread, without a mention. Returns once it is dealt with.
    void overhears(String who, String text) {
        var incoming = new Incoming(
                new People.Account("unix", who),
                new Place(ROOM, "t" + ++said),
                text,
                Incoming.Manner.OVERHEARD,
                Optional.of("msg/" + said));
        var before = disk.writes();
        engine.handle(incoming);
        Await.until("the message to be kept, begun and done", () -> disk.writes() >= before + 3);
    }

    void runs(String ask) throws InterruptedException {
        runsUntil(ask, RunState.DONE);
    }

    void runsUntil(String ask, RunState state) throws InterruptedException {
        var card = ((Notice.CardShown) reply("alice", ask + " because it is time")).card();
        says("bob", "approve " + card.request().plan().digest().brief());
        chat.await(
                notice ->
                        notice instanceof Notice.RunChanged run && run.run().equals(card.run()) && run.state() == state,
                Await.DEADLINE);
    }

    List<Notice.Incident> told() {
        return chat.told().stream()
                .flatMap(told ->
                        told.notice() instanceof Notice.Incident incident ? Stream.of(incident) : Stream.empty())
                .toList();
    }

    /// The texts with which people were called for something new.
    List<String> calls() {
        return mentions().stream().filter(text -> !text.contains(AGAIN)).toList();
    }

    /// The texts with which people were called again, because nobody had said `ack`.
    List<String> reminders() {
        return mentions().stream().filter(text -> text.contains(AGAIN)).toList();
    }

    private List<String> mentions() {
        return told().stream()
                .filter(told -> told.stage() == Notice.Incident.Stage.BEGUN
                        && !told.calls().isEmpty())
                .map(Notice.Incident::text)
                .toList();
    }

    /// Each message as a chat that edits shows it now.
    List<Notice.Incident> messages() {
        var newest = new LinkedHashMap<String, Notice.Incident>();
        told().forEach(incident -> newest.put(incident.id(), incident));
        return List.copyOf(newest.values());
    }

    Notice.Incident message() {
        assertThat(messages()).hasSize(1);
        return messages().getFirst();
    }

    @Override
    public void close() {
        engine.close();
    }
}
