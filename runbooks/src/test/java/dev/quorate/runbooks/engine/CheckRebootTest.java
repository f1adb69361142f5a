package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.TestBot;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// `check reboot` in the chat, on the simulated cluster. The leader is on 10.0.1.1.
final class CheckRebootTest {
    private final List<String> answers = new ArrayList<>();

    private static TestBot start(int members) {
        return start(new SimulatedCluster.Size(members, 0, 0));
    }

    private static TestBot start(SimulatedCluster.Size size) {
        var bot = new TestBot(size, "3.5.16");
        bot.interceptor.showLogs();
        bot.leads(1);
        return bot;
    }

    private Report ask(TestBot bot, String situation, String host) throws InterruptedException {
        var notice = bot.reply("dave", "check reboot " + host);
        var report = ((Notice.Reported) (notice instanceof Notice.Timed timed ? timed.answer() : notice)).report();
        answers.add("## " + situation + "\n" + report.text() + "\n" + report.buttons());
        return report;
    }

    private void yes(TestBot bot, String situation, String host) throws InterruptedException {
        var report = ask(bot, situation, host);
        assertThat(report.verdict()).as("%s: %s", situation, report.text()).isEqualTo(Report.Verdict.HEALTHY);
    }

    private void no(TestBot bot, String situation, String host) throws InterruptedException {
        var report = ask(bot, situation, host);
        assertThat(report.verdict()).as("%s: %s", situation, report.text()).isEqualTo(Report.Verdict.UNHEALTHY);
    }

    private void matchGolden(String name) {
        Golden.matches("check-reboot-" + name, String.join("\n\n", answers).replaceAll("\\b[0-9a-f]{8}\\b", "PLAN"));
    }

    @Test
    void the_quorum_must_hold_without_the_host() throws InterruptedException {
        try (var bot = start(3)) {
            yes(bot, "a follower", "10.0.1.2");
            yes(bot, "the leader", "10.0.1.1");
            bot.cluster.kill(3);
            no(bot, "another member is down", "10.0.1.2");
            yes(bot, "the member that is down", "10.0.1.3");
            bot.cluster.revive(3);
            yes(bot, "it is back", "10.0.1.2");
            bot.cluster.kill(2);
            bot.cluster.kill(3);
            no(bot, "no quorum", "10.0.1.2");
        }
        try (var bot = start(5)) {
            bot.cluster.powerOff(5);
            yes(bot, "one of five is off", "10.0.1.2");
            yes(bot, "the host that is off", "10.0.1.5");
            bot.cluster.freeze(4);
            no(bot, "two of five are down", "10.0.1.2");
            yes(bot, "the frozen one", "10.0.1.4");
        }
        for (var members : List.of(1, 2)) {
            try (var bot = start(members)) {
                no(bot, "voters: " + members, "10.0.1.1");
            }
        }
        matchGolden("quorum");
    }

    @Test
    void a_host_is_named_as_elsewhere_and_a_typo_is_never_a_yes() throws InterruptedException {
        try (var bot = start(new SimulatedCluster.Size(3, 0, 1))) {
            var byAddress = bot.answer("dave", "check reboot 10.0.1.2");
            for (var word :
                    List.of("node2", "member NODE2", bot.cluster.memberOn(2).hex(), "http://10.0.1.2:2379")) {
                assertThat(bot.answer("dave", "check reboot " + word)).isEqualTo(byAddress);
            }
            yes(bot, "a spare host", "10.0.1.4");
            no(bot, "a typo", "10.0.1.22");
            no(bot, "a word that the bot knows otherwise", "etcd");
            assertThat(bot.answer("dave", "check reboot node2?")).isEqualTo(byAddress);
            for (var line : List.of("check reboot", "check reboot node2 node3")) {
                assertThat(bot.refusal("dave", line)).contains("check reboot X");
            }
        }
        matchGolden("names");
    }

    @Test
    void a_plan_objects_from_its_approval_until_its_end() throws InterruptedException {
        try (var bot = start(5)) {
            var plan = bot.plan("restart member 10.0.1.5");
            yes(bot, "a plan waits", "10.0.1.2");
            bot.interceptor.before("UnmaskAndReload", () -> {
                no(bot, "it runs", "10.0.1.2");
                bot.cluster.breakEtcd(5);
            });
            bot.approve(plan);
            bot.awaits(RunState.NEEDS_PERSON);
            no(bot, "it has halted", "10.0.1.2");
            bot.cluster.repairEtcd(5);
            bot.says("alice", "retry");
            bot.awaits(RunState.DONE);
            yes(bot, "it is done", "10.0.1.2");
        }
        matchGolden("plans");
    }

    @Test
    void etcd_must_come_back() throws InterruptedException {
        try (var bot = start(3)) {
            bot.cluster.install(2, new Version(3, 5, 21));
            yes(bot, "a newer patch is installed", "10.0.1.2");
            bot.cluster.install(2, new Version(3, 4, 23));
            no(bot, "an older minor version is installed", "10.0.1.2");
            yes(bot, "that is on another host", "10.0.1.3");
            bot.cluster.leave(
                    3,
                    "/etc/systemd/system/etcd.service.d/50-force.conf",
                    "[Service]\nEnvironment=\"ETCD_FORCE_NEW_CLUSTER=true\"\n");
            no(bot, "force-new-cluster is set", "10.0.1.3");
            bot.cluster.unreachable(1);
            no(bot, "no login", "10.0.1.1");
        }
        matchGolden("start");
    }

    @Test
    void no_data_may_be_at_stake() throws InterruptedException {
        try (var bot = start(3)) {
            bot.cluster.comeBackAt(1, List.of(2, 3));
            no(bot, "the only copy", "10.0.1.1");
            no(bot, "another host has the only copy", "10.0.1.2");
        }
        try (var bot = start(3)) {
            bot.cluster.corrupt(3);
            no(bot, "the members differ", "10.0.1.2");
        }
        try (var bot = start(3)) {
            new SimulatedMachines(bot.cluster, bot.clock).emptyDisk(2);
            no(bot, "a boot would start a member without its data", "10.0.1.2");
        }
        try (var bot = start(3)) {
            bot.cluster.raise(new Alarm(bot.cluster.memberOn(3), Alarm.Kind.NOSPACE));
            yes(bot, "NOSPACE", "10.0.1.2");
            bot.cluster.raise(new Alarm(bot.cluster.memberOn(3), Alarm.Kind.CORRUPT));
            no(bot, "CORRUPT", "10.0.1.2");
        }
        matchGolden("data");
    }
}
