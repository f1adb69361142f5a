package dev.quorate.runbooks.watch;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.run.RunState;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// A watching bot whose configuration nobody edits.
final class UneditedBot implements AutoCloseable {
    static final String MOVE = "move member 10.0.1.3 to 10.0.1.4";

    final TestBot bot;
    final SimulatedCluster cluster;
    final SimulatedMachines machines;

    UneditedBot() {
        this(3, 3);
    }

    UneditedBot(int members, int spares) {
        bot = new TestBot(new SimulatedCluster.Size(members, 0, spares));
        cluster = bot.cluster;
        machines = new SimulatedMachines(cluster, bot.clock);
        var configured = bot.watched();
        bot.entries = _ -> List.of(configured);
        var onCall = Map.of(configured.inventory().name(), Set.of("etcd-oncall"));
        bot.configuration
                .withoutRateLimit()
                .watch(new WatchSettings(onCall, true, WatchSettings.DEFAULT_INTERVAL, Map.of(), Map.of(), true));
        bot.dieAndReturn();
        write(1);
    }

    void write(int keys) {
        IntStream.range(0, keys).forEach(_ -> cluster.write());
    }

    String runs(String ask) throws InterruptedException {
        var told = bot.told();
        bot.runs(ask);
        return bot.awaitsAfter(told, RunState.DONE).text();
    }

    /// A bot with another store stands for work by hand while this one is down. `start` brings this one back.
    void changeUnseen(String... asks) throws InterruptedException {
        bot.configuration.store(new MemoryAuditRecord().toStore());
        bot.dieAndReturn();
        for (var ask : asks) {
            var _ = runs(ask);
        }
        bot.configuration.store(bot.journal.toStore());
    }

    void start() {
        bot.dieAndReturn();
    }

    String ask(String question) throws InterruptedException {
        return bot.answer("alice", question);
    }

    /// Lets two minutes pass, and returns the alarms of that time.
    List<String> watch() throws InterruptedException {
        var before = bot.chat.told().size();
        for (var round = 0; round < 12; round++) {
            bot.clock.advance(WatchSettings.DEFAULT_INTERVAL);
            bot.engine().watch().runOneRound();
        }
        return bot.chat.told().stream()
                .skip(before)
                .filter(told -> told.notice() instanceof Notice.Incident)
                .map(told -> told.notice().text())
                .toList();
    }

    @Override
    public void close() {
        bot.close();
    }
}
