package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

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
@Tag("flavors")
final class RestartMembersLabTest {
    private static final Kind KIND = Kind.of("kubespray", "trixie").withTls();
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String KEY = "etc/ssl/etcd/etcd.key";

    @AfterAll
    static void shut() throws InterruptedException {
        Lab.shut();
    }

    @Test
    void no_member_is_stopped_that_would_not_come_back_though_the_bot_dies_and_a_disk_fills()
            throws InterruptedException, IOException {
        var choices = new ArrayList<>(KIND.choices());
        choices.add("--static");
        Lab.boot(3, choices);
        var etcd = Gateway.of(KIND);
        var followers = IntStream.rangeClosed(1, 3)
                .filter(host -> !etcd.leads(host))
                .boxed()
                .toList();
        int first = followers.get(0);
        int second = followers.get(1);
        var before = List.of(start(1), start(2), start(3));

        try (var bot = LabBot.ofTheLab();
                var counter = Counter.at(etcd, List.of(1, 2, 3))) {
            // The bot's connections outlive the key.
            Await.holds(
                    "a healthy cluster", SOON, () -> bot.says("alice", "health").code() == 0);
            var key = Files.readAllBytes(Lab.file(second, KEY));
            Files.write(Lab.file(second, KEY), Files.readAllBytes(Lab.file(first, KEY)));
            assertThat(bot.says("alice", "restart members").only("refusal").toString())
                    .contains("etcd on 10.0.1." + second + " would not come back", "does not belong to");
            bot.kill();
            bot.restart();
            assertThat(bot.says("alice", "restart members").only("refusal").toString())
                    .contains("certificate-unusable", "does not belong to");
            Files.write(Lab.file(second, KEY), key);

            Await.holds(
                    "a healthy cluster", SOON, () -> bot.says("alice", "health").code() == 0);
            var plan = bot.asked("restart members because it is a drill");
            bot.says("bob", "approve " + plan, "--no-wait");
            Await.holds("a stop of the first", SOON, () -> !etcd.isHealthy(first));
            bot.kill();
            Lab.on(
                    second,
                    "sudo fallocate -l $(($(df -B1 --output=avail /var/lib/etcd | tail -1) - 90000000)) /var/log/big");
            bot.restart();
            Await.holds(
                    "a halt",
                    SOON,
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

    /// Changes with each start of etcd.
    private static String start(int host) throws InterruptedException {
        return Lab.on(host, "systemctl show --value -p InvocationID etcd").text();
    }
}
