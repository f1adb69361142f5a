package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// A procedure on the lab's three hosts during which the bot is killed.
enum KillStory {
    REPLACE(1, 1) {
        @Override
        void inject() throws InterruptedException {
            Lab.killSecond();
        }

        @Override
        Program approved(LabBot bot) throws InterruptedException {
            return bot.saying("bob", "approve " + bot.asked());
        }
    },
    RECOVER(2, 3) {
        @Override
        void inject() throws InterruptedException {
            Lab.hurt(3, "wipe");
            Lab.hurt(2, "wipe");
            Lab.hurt(1, "kill");
        }

        @Override
        Program approved(LabBot bot) throws InterruptedException {
            var plan = bot.asked("recover cluster from 10.0.1.1 because it is a drill");
            var alone = bot.says("bob", "approve " + plan + " on lab", "--no-wait");
            assertThat(alone.code()).as("%s", alone).isZero();
            return bot.saying("carol", "approve " + plan + " on lab");
        }
    };

    /// The undisturbed result: the number of events, not counting host output, and how often each host's etcd started
    /// since the lab came up.
    record Course(int events, List<Long> starts) {}

    private static final List<Integer> HOSTS = List.of(1, 2, 3);

    private final int approvals;
    private final int stride;

    KillStory(int approvals, int stride) {
        this.approvals = approvals;
        this.stride = stride;
    }

    abstract void inject() throws InterruptedException;

    /// The last one who approves waits for the end.
    abstract Program approved(LabBot bot) throws InterruptedException;

    /// After the plan and the votes comes the permit, and from there the run goes by itself.
    int first() {
        return 2 + approvals;
    }

    /// For a long story, a kill at every nth event is enough.
    int stride() {
        return stride;
    }

    /// Runs the story without a kill.
    Course undisturbed(Path folder) throws InterruptedException {
        begin();
        try (var bot = LabBot.in(folder, Map.of());
                var last = approved(bot)) {
            assertThat(last.end().code()).isZero();
            try (var record = new RunRecord(bot.store())) {
                return new Course((int) KillMoment.counted(record.entries()).count(), starts());
            }
        }
    }

    /// Creates a new lab in which the story's fault has just happened.
    void begin() throws InterruptedException {
        Lab.renew();
        inject();
    }

    /// Checks for three healthy voters, that nothing was set aside twice, and that no etcd
    /// started more often than in the undisturbed run.
    void endedLike(Course course) throws InterruptedException {
        Await.until("three healthy voters", Etcd::isHealthy);
        assertThat(starts()).isEqualTo(course.starts());
        for (var host : HOSTS) {
            assertThat(Lab.on(host, "sudo ls /var/lib/etcd2").out())
                    .as("set aside on host %s", host)
                    .filteredOn(name -> name.startsWith("member.quorate-") && !name.endsWith(".cksum"))
                    .hasSizeLessThanOrEqualTo(1);
        }
    }

    private static List<Long> starts() throws InterruptedException {
        var starts = new ArrayList<Long>();
        for (var host : HOSTS) {
            starts.add(Lab.journal(host).stream()
                    .filter(line -> line.startsWith("Started "))
                    .count());
        }
        return starts;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
