package dev.quorate.deploy.stream;

import com.sun.management.OperatingSystemMXBean;
import dev.quorate.chat.slack.SlackChat;
import dev.quorate.chat.slack.SlackSettings;
import dev.quorate.chat.slack.api.SlackToken;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.chat.slack.inbound.SlackMenus;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.port.store.RevisionStore;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.deploy.lab.KeyLogin;
import dev.quorate.host.SshHosts;
import dev.quorate.host.ssh.SshConnectionFactory;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.store.SqliteAuditRecord;
import dev.quorate.store.file.SpoolFolder;
import dev.quorate.store.file.StoreDisk;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// A process with little memory: a whole bot with its record on disk and Slack, on a cluster in memory of which one
/// host's journal comes over SSH. It ends when everything is told.
///
/// Its arguments: its folder, the folder with the keys, the port of the host, the Web API, how many lines come.
final class StreamingBot {
    static final String CHANNEL = "C0FLOOD01";

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);

    private final HeldClock clock = new HeldClock();
    private final Store store;
    private final FloodedCluster cluster;
    private final Engine engine;
    private final SlackChat slack;

    private StreamingBot(Store store, SshHosts hosts, String api, long lines) {
        this.store = store;
        var simulated = new SimulatedCluster(new ClusterName("prod-eu"), 3, clock);
        simulated.kill(2);
        cluster = new FloodedCluster(simulated, hosts, lines, clock);
        engine = TestBot.builder(clock, store)
                .cluster(simulated.inventory(List.of("console:ops", "slack:" + CHANNEL)), cluster)
                .rule(TestBot.approvals(1))
                .onCall("alice", "bob")
                .build();
        var settings = new SlackSettings(
                api,
                new SlackToken(FakeSlack.BOT_TOKEN),
                new SlackSettings.Mode.Socket(new SlackToken(FakeSlack.APP_TOKEN)),
                DirectNetwork.INSTANCE);
        slack = new SlackChat(
                settings,
                new RemoteChat.Dependencies(
                        store, _ -> List.of(), engine::chooseEndpoint, clock, Optional.empty(), ChatDecorator.NONE));
        engine.connect(List.of(new ScriptedChat("console", "unix"), slack));
    }

    public static void main(String[] arguments) throws Exception {
        var own = Path.of(arguments[0]);
        var keys = Path.of(arguments[1]);
        var ssh = KeyLogin.settings(
                "root", keys.resolve("key"), keys.resolve("known_hosts"), Integer.parseInt(arguments[2]));
        var sshClock = new HeldClock();
        try (var record = SqliteAuditRecord.open(own.resolve("quorate.db"));
                var hosts = new SshHosts(ssh, sshClock, new Redactor(), new SshConnectionFactory(sshClock))) {
            var kept = record.store();
            var disk = new StoreDisk(own);
            var store = new Store(
                    kept.auditRecord(),
                    kept.outbox(),
                    kept.inbox(),
                    disk,
                    SpoolFolder.inFolder(own, disk),
                    RevisionStore.NONE,
                    IncidentRecord.NONE);
            new StreamingBot(store, hosts, arguments[3], Long.parseLong(arguments[4])).live();
        }
        Runtime.getRuntime().exit(0);
    }

    private void live() throws InterruptedException {
        slack.start(engine, SlackMenus.NONE);
        engine.recover();
        says("alice", "replace member 10.0.1.2 because its disk died");
        await(() -> !store.auditRecord().runs().isEmpty());
        says("bob", "approve " + run().request().digest().brief());
        await(() -> run().state().isOver());
        System.out.println("state " + run().state());
        System.out.println("events " + run().sequence());
        System.out.println("took " + cluster.took().toMillis());
        await(() -> store.outbox().pending("slack", 0, 1).isEmpty());
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        System.out.println("cpu " + Duration.ofNanos(system.getProcessCpuTime()).toMillis());
        System.out.println("heap " + peak());
    }

    /// Returns the sum of each heap pool's own peak, in MiB.
    private static long peak() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                        .filter(pool -> pool.getType() == MemoryType.HEAP)
                        .mapToLong(pool -> pool.getPeakUsage().getUsed())
                        .sum()
                >> 20;
    }

    private RunProgress run() {
        return RunProgress.of(
                store.auditRecord().entries(store.auditRecord().runs().getFirst()));
    }

    private void await(BooleanSupplier done) throws InterruptedException {
        while (!done.getAsBoolean()) {
            clock.pause(BETWEEN_LOOKS);
        }
    }

    private void says(String who, String text) {
        engine.handle(IncomingMessage.addressed(Account.ofId("unix", who), new Place("console:ops", "t1"), text));
    }
}
