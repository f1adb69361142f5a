package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `restart members` on real hosts. `RestartMembersTest` has each of these troubles alone, and the upgrade.
@Tag("lab")
@Tag("maintenance")
final class RestartMembersLabTest {
    private static final Kind KIND = Kind.of("kubespray", "trixie").withTls();
    /// A run waits five minutes for a member to come back.
    private static final Duration HALT = Duration.ofMinutes(5).plus(Await.DEADLINE);
    private static final String DROP_INS = "/etc/systemd/system/etcd.service.d";
    private static final String KEY = "etc/ssl/etcd/etcd.key";

    @AfterAll
    static void shut() throws InterruptedException {
        Lab.shut();
    }

    @Test
    void no_member_is_stopped_that_would_not_come_back_though_the_bot_dies_and_a_disk_fills()
            throws InterruptedException, IOException {
        var etcd = booted();
        var followers = followers(etcd);
        int first = followers.get(0);
        int second = followers.get(1);
        var before = List.of(start(1), start(2), start(3));

        try (var bot = LabBot.ofTheLab();
                var counter = Counter.at(etcd, List.of(1, 2, 3))) {
            // The bot's connections outlive the key, so only a new handshake shows the fault.
            Await.until("a healthy cluster", () -> bot.says("alice", "health").code() == 0);
            var key = Files.readAllBytes(Lab.file(second, KEY));
            Files.write(Lab.file(second, KEY), Files.readAllBytes(Lab.file(first, KEY)));
            assertThat(bot.says("alice", "restart members").only("refusal").toString())
                    .contains("certificate-unusable", "etcd on 10.0.1." + second, "does not belong to");
            bot.kill();
            bot.restart();
            assertThat(bot.says("alice", "restart members").only("refusal").toString())
                    .contains("certificate-unusable", "does not belong to");
            Files.write(Lab.file(second, KEY), key);

            var plan = asked(bot);
            bot.says("bob", "approve " + plan, "--no-wait");
            Await.until("a stop of the first", () -> !etcd.isHealthy(first));
            bot.kill();
            Lab.on(
                    second,
                    "sudo fallocate -l $(($(df -B1 --output=avail /var/lib/etcd | tail -1) - 90000000)) /var/log/big");
            bot.restart();
            Await.untilAfter(
                    Duration.ofMinutes(2),
                    "a halt",
                    () -> bot.says("alice", "status").text().contains("I did not stop 10.0.1." + second));
            assertThat(start(second)).isEqualTo(before.get(second - 1));

            Lab.on(second, "sudo rm /var/log/big");
            var ended = bot.says("alice", "retry " + plan);
            assertThat(ended.code()).as("%s", ended).isZero();
            assertThat(List.of(start(1), start(2), start(3))).doesNotContainAnyElementsOf(before);
            assertThat(etcd.leads(first))
                    .as("the lead has gone to a member that was done")
                    .isTrue();
            var _ = counter.endsWithEveryNumberAt(second);
        }
    }

    @Test
    void a_member_that_is_killed_while_another_is_stopped_costs_the_quorum_only_until_that_one_is_back()
            throws InterruptedException, IOException {
        var etcd = booted();
        int first = followers(etcd).get(0);
        int second = followers(etcd).get(1);
        var leader = 6 - first - second;
        var before = start(second);

        try (var bot = LabBot.ofTheLab();
                var counter = Counter.at(etcd, List.of(1, 2, 3))) {
            // The stop lasts until the leader is killed.
            Lab.on(
                    first,
                    "sudo mkdir -p " + DROP_INS + " && printf '[Service]\\nExecStopPost=/bin/sh -c"
                            + " \"until [ -e /run/go ]; do sleep 0.1; done\"\\n' | sudo tee "
                            + DROP_INS + "/slow.conf && sudo systemctl daemon-reload");
            var plan = asked(bot);
            try (var run = bot.saying("bob", "approve " + plan, "--timeout", String.valueOf(HALT.toSeconds()))) {
                Lab.on(first, "until [ $(systemctl show --value -p MainPID etcd) = 0 ]; do sleep 0.1; done");
                Lab.hurt(leader, "kill");
                Lab.on(first, "sudo touch /run/go");

                Await.until("the quorum", () -> etcd.isHealthy(first) && etcd.isHealthy(second));
                Await.until(
                        "a run that waits",
                        () -> bot.says("alice", "status").text().contains("for 10.0.1." + leader + " to come back"));
                assertThat(start(second)).isEqualTo(before);

                Lab.heal();
                var ended = run.end(HALT);
                assertThat(ended.code()).as("%s", ended).isZero();
            }
            assertThat(start(second)).isNotEqualTo(before);
            var _ = counter.endsWithEveryNumberAt(leader);
        }
    }

    @Test
    void a_member_that_is_killed_before_it_has_caught_up_is_the_last_one_stopped()
            throws InterruptedException, IOException {
        var etcd = booted();
        int first = followers(etcd).get(0);
        int second = followers(etcd).get(1);
        var before = List.of(start(first), start(second));

        try (var bot = LabBot.ofTheLab();
                var counter = Counter.at(etcd, List.of(1, 2, 3))) {
            var plan = asked(bot);
            try (var run = bot.saying("bob", "approve " + plan, "--timeout", String.valueOf(HALT.toSeconds()))) {
                Await.until(
                        "a new start of the first",
                        () -> !List.of("", before.getFirst()).contains(start(first)));
                Lab.hurt(first, "kill");

                // The kill hits the proof of the start, or the wait after it.
                assertThat(run.end(HALT).text())
                        .containsPattern("needs a person: step [45] \\(.*\\) failed: 10.0.1." + first);
            }
            assertThat(start(second)).isEqualTo(before.get(1));

            Lab.heal();
            var ended = bot.says("alice", "retry " + plan);
            assertThat(ended.code()).as("%s", ended).isZero();
            assertThat(List.of(start(first), start(second))).doesNotContainAnyElementsOf(before);
            var _ = counter.endsWithEveryNumberAt(first);
        }
    }

    @Test
    void units_that_depend_on_etcd_run_after_a_restart_and_after_an_abort() throws InterruptedException, IOException {
        var etcd = booted();
        for (var host = 1; host <= 3; host++) {
            install(host, "patroni", "Requires=etcd.service");
            install(host, "flannel", "BindsTo=etcd.service");
            install(host, "over\\x2dflannel", "Requires=flannel.service");
            install(host, "paused", "Requires=etcd.service");
            Lab.on(host, "sudo systemctl stop paused");
        }
        var invocation = "systemctl show --value -p InvocationID patroni";
        var before = Lab.on(1, invocation).text();

        try (var bot = LabBot.ofTheLab()) {
            var ended = bot.says("bob", "approve " + asked(bot));
            assertThat(ended.code()).as("%s", ended).isZero();
            assertThat(List.of(states(1), states(2), states(3))).containsOnly("active active active inactive");
            assertThat(Lab.on(1, invocation).text()).isEqualTo(before);

            int first = followers(etcd).getFirst();
            // etcd's stop waits for that of a unit that is ordered after it.
            install(first, "slow", "Description=slow");
            Lab.on(
                    first,
                    "printf '[Service]\\nExecStop=/bin/sh -c \"until [ -e /run/go ]; do sleep 0.1; done\"\\n'"
                            + " | sudo tee -a /etc/systemd/system/slow.service && sudo systemctl daemon-reload"
                            + " && sudo systemctl stop --no-block slow");
            var plan = asked(bot);
            try (var run = bot.saying("bob", "approve " + plan)) {
                Await.until(
                        "the mask",
                        () -> Lab.on(first, "systemctl show --value -p LoadState etcd")
                                .text()
                                .contains("masked"));
                bot.says("alice", "stop " + plan, "--no-wait");
                Lab.on(first, "sudo touch /run/go");
                assertThat(run.end(HALT).text()).contains("stopped");
            }
            Lab.on(first, "sudo systemctl kill patroni");
            Await.until(
                    "a restart that the mask prevents",
                    () -> states(first).equals("failed inactive inactive inactive"));

            assertThat(bot.says("alice", "abort " + plan).text()).contains("Running on 10.0.1." + first);
            assertThat(states(first)).isEqualTo("active active active inactive");
        }
    }

    private static void install(int host, String name, String dependency) throws InterruptedException {
        Lab.on(
                host,
                "printf '[Unit]\\n" + dependency
                        + "\\nAfter=etcd.service\\n[Service]\\nExecStart=/bin/sleep infinity\\n"
                        + "Restart=always\\n[Install]\\nWantedBy=multi-user.target\\n' | sudo tee '/etc/systemd/system/"
                        + name + ".service' && sudo systemctl enable --now '" + name + "'");
    }

    private static String states(int host) throws InterruptedException {
        return Lab.on(host, "systemctl is-active patroni flannel 'over\\x2dflannel' paused | xargs")
                .text()
                .strip();
    }

    private static Gateway booted() throws InterruptedException {
        var choices = new ArrayList<>(KIND.choices());
        choices.add("--static");
        Lab.boot(3, choices);
        return Gateway.of(KIND);
    }

    private static List<Integer> followers(Gateway etcd) {
        return IntStream.rangeClosed(1, 3)
                .filter(host -> !etcd.leads(host))
                .boxed()
                .toList();
    }

    private static String asked(LabBot bot) throws InterruptedException {
        Await.until("a healthy cluster", () -> bot.says("alice", "health").code() == 0);
        return bot.asked("restart members because it is a drill");
    }

    /// Changes with each start of etcd.
    private static String start(int host) throws InterruptedException {
        return Lab.on(host, "systemctl show --value -p InvocationID etcd").text();
    }
}
