package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// A lab of one kind, with a bot that uses the lab's own configuration. It offers the users' actions and the checks
/// that every host must pass at the end of a story. [AcknowledgedWritesCheck] follows them.
final class LabFixture implements AutoCloseable {
    /// More than an election takes on a busy machine. `deploy/bench/speed-large` measures pauses.
    private static final Duration OUTAGE = Duration.ofSeconds(10);

    private final Kind kind;
    private final int hosts;
    private final Gateway gateway;
    private final LabBot bot;

    private LabFixture(Kind kind, int hosts) throws InterruptedException {
        this.kind = kind;
        this.hosts = hosts;
        this.gateway = Gateway.of(kind);
        this.bot = LabBot.ofTheLab();
    }

    /// Boots so many hosts; `choices` as `deploy/lab up` takes them.
    static LabFixture on(Kind kind, int hosts, String... choices) throws InterruptedException {
        var all = new ArrayList<>(kind.choices());
        all.addAll(Arrays.asList(choices));
        Lab.boot(hosts, all);
        return new LabFixture(kind, hosts);
    }

    String health() throws InterruptedException {
        return bot.says("alice", "health").text();
    }

    Gateway etcd() {
        return gateway;
    }

    /// Waits until one of these hosts leads, since the broken member may have been the leader.
    void awaitsLeaderOn(Integer... hosts) throws InterruptedException {
        Await.until("a leader", () -> Arrays.stream(hosts).anyMatch(gateway::leads));
    }

    /// The host of the member that leads.
    int leader() {
        return Await.value(
                "a leader",
                () -> IntStream.rangeClosed(1, hosts)
                        .filter(gateway::leads)
                        .boxed()
                        .findFirst());
    }

    /// All hosts but this one.
    Integer[] without(int host) {
        return IntStream.rangeClosed(1, hosts)
                .filter(one -> one != host)
                .boxed()
                .toArray(Integer[]::new);
    }

    /// Alice asks, bob approves, and it ends well, while a client counts at these hosts without losing a
    /// number or meeting an outage.
    Ended does(String ask, Integer... counting) throws InterruptedException, IOException {
        try (var counter = Counter.at(gateway, List.of(counting))) {
            var ended = bot.says("bob", "approve " + asked(ask));
            assertThat(ended.code()).as("%s", ended).isZero();
            var stall = counter.endsWithEveryNumberAt(voterHost());
            System.out.printf("%s: %s: longest stall %d ms%n", kind, ask, stall.toMillis());
            assertThat(stall).as("longest stall").isLessThan(OUTAGE);
            return ended;
        }
    }

    /// Checks that the diagnosis names this plan, and has it approved and finished. No client counts meanwhile, because
    /// there may be no quorum.
    void follows(String cure) throws InterruptedException {
        assertThat(bot.says("alice", "diagnose").text()).contains(cure);
        var ended = bot.says("bob", "approve " + asked(cure));
        assertThat(ended.code()).as("%s", ended).isZero();
    }

    /// Checks that the ask is refused in one message that has this code and contains these words.
    void refuses(String ask, RefusalCode code, String... words) throws InterruptedException {
        var ended = bot.says("alice", ask);
        assertThat(ended.code()).as("%s", ended).isEqualTo(1);
        assertThat(ended.refusal(code).toString()).contains(words);
    }

    /// For lost quorum: two approve, each by typing the cluster's name.
    void recovers(String ask) throws InterruptedException {
        var plan = asked(ask);
        var alone = bot.says("bob", "approve " + plan + " on lab", "--no-wait");
        assertThat(alone.code()).as("%s", alone).isZero();
        var ended = bot.says("carol", "approve " + plan + " on lab");
        assertThat(ended.code()).as("%s", ended).isZero();
        System.out.printf("%s: %s: %s%n", kind, ask, figures(ended));
    }

    /// Returns the line of the closing summary that has the duration.
    private static String figures(Ended ended) {
        var summary = ended.json("run").toList().getLast().path("text").asText();
        return summary.lines().findFirst().orElse("");
    }

    private String asked(String ask) throws InterruptedException {
        var asked = bot.says("alice", ask + " because it is a test", "--no-wait");
        assertThat(asked.code()).as("%s", asked).isZero();
        return asked.only("plan").path("plan").asText();
    }

    /// Checks that exactly these hosts have voters, that all are healthy, and that no host has leftovers of ours.
    /// Checks again after all hosts have lost power at once.
    void endsWithVoters(Integer... voters) throws InterruptedException {
        var expected = List.of(voters);
        Await.until("healthy voters on " + expected, () -> areTheVoters(expected));
        var ids = gateway.members(expected.getFirst()).keySet();
        gateway.awaitSameData(expected);
        nothingIsLeft(expected);
        Lab.hurtAll("reboot");
        Await.until("healthy voters on " + expected + " after a power cut", () -> areTheVoters(expected));
        assertThat(gateway.members(expected.getFirst()).keySet())
                .as("who came back")
                .isEqualTo(ids);
        var health = bot.says("alice", "health");
        assertThat(health.code()).as("%s", health).isZero();
    }

    private int voterHost() {
        return Await.value(
                "a healthy voter",
                () -> IntStream.rangeClosed(1, hosts)
                        .filter(gateway::isHealthy)
                        .boxed()
                        .findFirst());
    }

    private boolean areTheVoters(List<Integer> expected) {
        var first = gateway.members(expected.getFirst());
        return first.size() == expected.size()
                && expected.stream()
                        .allMatch(host -> gateway.isHealthy(host)
                                && gateway.members(host).equals(first)
                                && first.values().stream()
                                        .anyMatch(one ->
                                                one.contains("://10.0.1." + host + ":") && one.endsWith(" voter")));
    }

    /// Only a retired host keeps something: its start lock.
    private void nothingIsLeft(List<Integer> voters) throws InterruptedException {
        for (var host = 1; host <= hosts; host++) {
            var isVoter = voters.contains(host);
            assertThat(Lab.on(
                                    host,
                                    "sudo find /run /etc -xdev -type f -name '*quorate*';"
                                            + " systemctl show -p LoadState,NeedDaemonReload,DropInPaths "
                                            + kind.unit())
                            .out())
                    .as("files of ours on host %s, and what systemd has loaded", host)
                    .contains("NeedDaemonReload=no")
                    .filteredOn(line -> isVoter || !line.contains(StartLock.FILE_NAME))
                    .noneMatch(line -> line.contains("quorate"));
        }
    }

    @Override
    public void close() {
        bot.close();
    }
}
