package dev.quorate.runbooks.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.rehearsal.SimulatedPods;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.PodBot;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A StatefulSet with a past, whose acknowledged writes are known.
final class RebuildStage implements AutoCloseable {

    final PodBot bot;
    final SimulatedPods pods;
    final SimulatedMachines machines;
    private final List<Integer> acknowledged = new CopyOnWriteArrayList<>();

    RebuildStage(int size) {
        bot = new PodBot(size);
        bot.configuration.withoutRateLimit();
        bot.dieAndReturn();
        pods = bot.pods;
        machines = new SimulatedMachines(bot.cluster, bot.clock);
        write();
    }

    void write() {
        IntStream.range(0, 5).forEach(_ -> acknowledged.addAll(machines.write()));
    }

    void saveSnapshot() throws InterruptedException {
        run("save snapshot", RunState.DONE);
        bot.waitAWhile();
    }

    /// The bot has seen the cluster right before.
    void wipe(int... ordinals) throws InterruptedException {
        bot.answer("alice", "health");
        IntStream.of(ordinals).forEach(pods::wipe);
        bot.waitAWhile();
    }

    String run(String ask, RunState end) throws InterruptedException {
        var told = bot.told();
        bot.runs(ask);
        return expect(told, end);
    }

    String say(String order, RunState end) throws InterruptedException {
        var told = bot.told();
        bot.says("alice", order);
        return expect(told, end);
    }

    private String expect(int told, RunState end) throws InterruptedException {
        var outcome = bot.outcomeAfter(told);

        assertThat(((Notice.RunChanged) outcome).state()).as(outcome.text()).isEqualTo(end);
        return outcome.text();
    }

    List<String> remarks() {
        return bot.newestRun().plan().remarkTexts();
    }

    void assertServesAllWrites(int members) {
        bot.waitAWhile();
        assertThat(machines.hostsIfAllServe()).hasSize(members);
        assertThat(machines.served())
                .singleElement()
                .satisfies(writes -> assertThat(Arrays.stream(writes).boxed()).containsAll(acknowledged));
    }

    void assertNoDataMoved() {
        assertThat(bot.kinds()).doesNotContain("SetAside", "CommitLog", "RestoreData");
    }

    @Override
    public void close() {
        bot.close();
        assertThat(bot.told("console"))
                .extracting(told -> told.notice().text())
                .noneMatch(Pattern.compile("(?i)\\b(systemctl|ssh|(un)?mask\\w*)\\b")
                        .asPredicate());
    }
}
