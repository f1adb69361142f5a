package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Person;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.run.RunState;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.watch.PagingTargets;
import dev.quorate.core.watch.Watch;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.runbooks.stage.FailingStore;
import dev.quorate.runbooks.stage.PortInterceptor;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The test bot with a watch that observes when the test lets time pass.
final class WatchingBot implements AutoCloseable {

    private static final String AGAIN = "This is a reminder";

    /// `hosts` can hold a run up.
    record Site(SimulatedCluster cluster, Gauges etcd, PortInterceptor hosts) {}

    final SettableClock clock;
    final MemoryAuditRecord journal;
    final ScriptedChat chat;
    final List<Site> sites = new ArrayList<>();
    final FailingStore disk;
    final FakePager pager;
    /// What the schedule of snapshots reports.
    volatile SnapshotScheduleState backups = SnapshotScheduleState.UNKNOWN;

    private final TestBot bot;

    WatchingBot(boolean speaks, String... names) throws InterruptedException {
        this(speaks, false, false, 3, names);
    }

    /// Its members can begin again with empty disks.
    static WatchingBot withStaticList(String name) throws InterruptedException {
        return new WatchingBot(true, true, false, 3, name);
    }

    static WatchingBot withMembers(int size) throws InterruptedException {
        return new WatchingBot(true, false, false, size, "prod");
    }

    static WatchingBot checkingHosts(String... names) throws InterruptedException {
        return new WatchingBot(true, false, true, 3, names);
    }

    private WatchingBot(boolean speaks, boolean hasStaticList, boolean checksHosts, int size, String... names)
            throws InterruptedException {
        bot = TestBot.unstarted(names[0], size, TestBot.START);
        clock = bot.clock;
        journal = bot.journal;
        chat = bot.chat;
        disk = new FailingStore(journal.toStore(), Integer.MAX_VALUE, FailingStore.Manner.LOST_FOR_GOOD);
        pager = new FakePager(clock);
        for (var name : names) {
            var cluster = sites.isEmpty() ? bot.cluster : new SimulatedCluster(new ClusterName(name), 3, clock);
            if (hasStaticList) {
                new SimulatedMachines(cluster, clock).useStaticList();
            }
            var hosts = new PortInterceptor(cluster);
            hosts.showLogs();
            sites.add(new Site(cluster, new Gauges(cluster, hosts, clock), hosts));
        }
        var onCall = Stream.of(names)
                .filter(_ -> speaks)
                .collect(Collectors.toMap(ClusterName::new, _ -> Set.of("etcd-oncall")));
        var hostChecks = onCall.keySet().stream()
                .filter(_ -> checksHosts)
                .collect(Collectors.toMap(name -> name, _ -> WatchSettings.DEFAULT_HOST_CHECK_INTERVAL));
        var people = new MemoryPeople(Map.of(
                People.Account.ofId("unix", "alice"), new Person("alice", Set.of("etcd-oncall")),
                People.Account.ofId("unix", "bob"), new Person("bob", Set.of("etcd-oncall")),
                People.Account.ofId("unix", "dave"), new Person("dave", Set.of())));
        bot.entries = own -> sites.stream()
                .map(site ->
                        new TestCluster(site.cluster().inventory(own.inventory().rooms()), site.etcd(), site.hosts()))
                .toList();
        bot.configuration
                .store(new Store(
                        disk,
                        disk,
                        disk,
                        Disk.UNLIMITED,
                        HostOutputSpool.NONE,
                        journal.toStore().revisions(),
                        disk))
                .rule(TestBot.approvals(1))
                .people(people)
                .watch(new WatchSettings(onCall, true, WatchSettings.DEFAULT_INTERVAL, Map.of(), hostChecks, true))
                .paging(new PagingTargets(
                        List.of(pager),
                        Optional.of(new WebPageAddress("https://quorate.example.com")),
                        Optional.of(pager)));
        start();
        passes(Duration.ofMinutes(1));
    }

    private void start() {
        bot.start();
        bot.engine().attachSnapshots(_ -> new SnapshotProvider() {
            @Override
            public Result obtain(ClusterName cluster, String word, Consumer<String> progress) {
                return new Ready(List.of(), Optional.empty());
            }

            @Override
            public SnapshotScheduleState scheduleState(ClusterName cluster) {
                return backups;
            }
        });
    }

    Site site() {
        return sites.getFirst();
    }

    SimulatedCluster cluster() {
        return site().cluster();
    }

    Watch watch() {
        return bot.engine().watch();
    }

    void restarts() {
        restartsAfter(() -> {});
    }

    /// `meanwhile` happens while no bot runs.
    void restartsAfter(Runnable meanwhile) {
        bot.close();
        meanwhile.run();
        start();
    }

    /// Each look comes at the end of its ten seconds.
    void passes(Duration time) throws InterruptedException {
        for (var left = time; left.isPositive(); left = left.minus(WatchSettings.DEFAULT_INTERVAL)) {
            clock.advance(WatchSettings.DEFAULT_INTERVAL);
            bot.engine().watch().runOneRound();
        }
    }

    void seconds(int count) throws InterruptedException {
        passes(Duration.ofSeconds(count));
    }

    Notice reply(String who, String text) throws InterruptedException {
        return bot.reply(who, text);
    }

    /// Says it in a thread, without a mention. Returns once it is dealt with.
    void overhears(String who, String text) {
        var place = bot.newThread(TestBot.CONSOLE_ROOM);
        var incoming = new IncomingMessage(
                People.Account.ofId("unix", who),
                place,
                text,
                IncomingMessage.Addressing.OVERHEARD,
                Optional.of("msg/" + place.thread()));
        var before = disk.writes();
        bot.engine().handle(incoming);
        Await.until("the message to be kept, begun and done", () -> disk.writes() >= before + 3);
    }

    void runs(String ask) throws InterruptedException {
        runsUntil(ask, RunState.DONE);
    }

    void runsUntil(String ask, RunState state) throws InterruptedException {
        var card = bot.card("alice", ask + " because it is time");
        bot.says("bob", "approve " + card.digest().brief());
        bot.awaitNotice(notice ->
                notice instanceof Notice.RunChanged run && run.run().equals(card.run()) && run.state() == state);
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
        bot.close();
    }
}
