package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.plan.RefusalCode;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A unit in /etc, hosts that Quorate shares with another etcd, and hosts that it may not enter.
@Tag("lab")
@Tag("hosts")
final class InstallationsLabTest {
    private static final String SECOND = """
        sudo tee /etc/systemd/system/etcd-events.service <<END
        [Service]
        ExecStart=/usr/bin/etcd --name events# --data-dir /var/lib/etcd-events/ \
        --listen-client-urls http://10.0.1.#:2383 --advertise-client-urls http://10.0.1.#:2383 \
        --listen-peer-urls http://10.0.1.#:2382 --initial-advertise-peer-urls http://10.0.1.#:2382 \
        --initial-cluster events1=http://10.0.1.1:2382,events2=http://10.0.1.2:2382,events3=http://10.0.1.3:2382
        END
        sudo systemctl daemon-reload && sudo systemctl start etcd-events
        """;

    @TempDir
    private Path folder;

    @BeforeEach
    void renew() throws InterruptedException {
        Lab.renew();
    }

    /// A rerun of the Ansible role writes the unit file again, reloads, unmasks, enables and restarts.
    @Test
    void nothing_starts_a_unit_in_etc_while_a_plan_holds_it_down_and_no_trace_is_left() throws InterruptedException {
        var install = "sudo install -m 644 /usr/lib/systemd/system/etcd2.service /etc/systemd/system;"
                + " sudo systemctl daemon-reload; sudo systemctl unmask etcd2; sudo systemctl enable --force etcd2;";
        var files = "systemctl cat etcd2; sudo find /etc/systemd /run/systemd/system* /run/quorate-settings/* -ipath"
                + " '*etcd*' -o -ipath '*quorate*' | sort";
        Lab.on(2, install);
        var before = Lab.on(2, files).out();
        try (var bot = LabBot.in(folder, Map.of())) {
            Lab.killSecond();
            OrdersLabTest.stopped(bot);
            var tried = Lab.on(
                    2,
                    install + " for verb in start restart 'enable --now'; do sudo systemctl $verb etcd2; done;"
                            + " systemctl show -p MainPID,ActiveState etcd2");
            // A unit whose process dies of SIGKILL while it is being stopped ends as failed.
            assertThat(tried.out())
                    .as("%s", tried)
                    .contains("MainPID=0")
                    .containsAnyOf("ActiveState=inactive", "ActiveState=failed");
            var resumed = bot.says("carol", "resume");
            assertThat(resumed.code()).as("%s", resumed).isZero();
        }
        assertThat(Lab.on(2, files).out()).isEqualTo(before);
    }

    @Test
    void of_two_etcds_on_a_host_only_the_one_that_was_meant_is_touched(@TempDir Path other)
            throws InterruptedException {
        for (var host = 1; host <= Lab.HOSTS; host++) {
            Lab.on(host, SECOND.replace("#", Integer.toString(host)));
        }
        try (var bot = LabBot.in(folder, Map.of())) {
            replaces(bot, "etcd2", "etcd-events");
        }
        try (var bot = LabBot.in(other, Map.of(":2379", ":2383"))) {
            replaces(bot, "etcd-events", "etcd2");
        }
    }

    private static void replaces(LabBot bot, String meant, String spared) throws InterruptedException {
        var state = "systemctl show -p MainPID,ActiveState " + spared;
        var before = Lab.on(2, state).out();
        Lab.on(2, "sudo systemctl stop " + meant + " && sudo rm -r /var/lib/" + meant + "/member");
        var ended = bot.says("bob", "approve " + bot.asked());
        assertThat(ended.code()).as("%s", ended).isZero();
        assertThat(Lab.on(2, "systemctl is-active " + meant).text()).isEqualTo("active");
        assertThat(Lab.on(2, state).out()).isEqualTo(before).contains("ActiveState=active");
    }

    @Test
    void without_ssh_questions_are_answered_and_plans_that_need_a_host_say_so() throws InterruptedException {
        try (var bot = LabBot.in(folder, Map.of("    ssh:", "    # ssh:"));
                var check = LabBot.quorate("check", "--config", bot.config())) {
            assertThat(check.end().out())
                    .anyMatch(line -> line.startsWith("ok") && line.contains("not checked, because"));
            assertThat(bot.says("alice", "health").text())
                    .contains("lab is healthy", "hold the same data")
                    .doesNotContain("I could not check");
            Lab.killSecond();
            assertThat(bot.says("alice", "replace member 10.0.1.2")
                            .refusal(RefusalCode.NOT_CONFIGURED)
                            .toString())
                    .contains("`ssh`");
            var ended = bot.says("bob", "approve " + bot.asked("remove member 10.0.1.2 because it is gone"));
            assertThat(ended.code()).as("%s", ended).isZero();
            assertThat(Etcd.members(1)).hasSize(2);
            Lab.hurt(3, "kill");
            assertThat(bot.says("alice", "recover cluster from 10.0.1.1")
                            .refusal(RefusalCode.NOT_CONFIGURED)
                            .toString())
                    .contains("`ssh`")
                    .doesNotContain("`lost");
        }
    }
}
