package dev.quorate.runbooks.night;

import dev.quorate.core.rehearsal.SimulatedAdministrator;
import dev.quorate.core.rehearsal.SimulatedContents;
import dev.quorate.core.rehearsal.SimulatedCopy;
import dev.quorate.core.rehearsal.SimulatedMachines;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/// What happens to the cluster of a [DataNight] without the bot: ordinary life, accidents, and repairs by hand.
final class DataFaults {
    private static final int SNAPSHOTS_PER_RETENTION = 4;

    /// With fewer, the bot would not take the drained queue for a possible loss.
    private static final int BACKLOG_FACTOR = 10;

    /// A worker takes some jobs with each request, but fewer than the bot counts as a deletion in bulk.
    private static final int JOBS_PER_REQUEST = 8;

    private final DataNight night;
    private final DataStage stage;
    private final DataClients clients;
    private final List<Integer> hosts;
    private final Random random;
    /// Its old disks are those of the last accident.
    private final SimulatedMachines atAccident;

    private Optional<SimulatedCopy> backup = Optional.empty();
    private int accidents;

    DataFaults(DataNight night, DataStage stage, DataClients clients) {
        this.night = night;
        this.stage = stage;
        this.clients = clients;
        hosts = night.cluster().memberHosts();
        random = new Random(night.seed());
        atAccident = new SimulatedMachines(stage.cluster, stage.clock);
    }

    /// Plays what clients and machines do. [DataOperator] types what a step needs of people.
    void play(DataNight.Step step) {
        switch (step) {
            case WRITE -> clients.write();
            case ORDER -> clients.order();
            case SNAPSHOT -> stage.leap(night.schedule().every());
            case RETENTION ->
                IntStream.range(0, SNAPSHOTS_PER_RETENTION)
                        .forEach(_ -> stage.leap(night.schedule().every()));
            case COMPACT -> stage.machines.compact();
            case COPY_DISKS -> stage.machines.copyDisks();
            case BOT_RESTART -> stage.startBot();
            case LARGE_TRANSACTIONS -> {
                clients.writeLargeTransactions();
                stage.pass(DataStage.MOMENT);
                stage.machines.compact();
            }
            case QUEUE -> {
                var jobs = clients.fill(DataClients.ALL + "queue/", BACKLOG_FACTOR);
                linger();
                jobs.stream().gather(Gatherers.windowFixed(JOBS_PER_REQUEST)).forEach(clients::delete);
                clients.order();
            }
            case REVERTED_IMPORT -> {
                clients.importByMistake();
                linger();
            }
            case PURGE -> {
                var keys = clients.fill(DataClients.ALL + "archive/", 2);
                linger();
                clients.delete(keys);
            }
            case RESTART -> {}
            case DISKS_DIE -> hosts.forEach(stage.machines::emptyDisk);
            case DISKS_EMPTIED -> restart(hosts, new SimulatedAdministrator(stage.cluster, stage.clock)::deleteData);
        }
        stage.pass(DataStage.MOMENT);
    }

    /// The bot sees the keys that are about to go, and half of the time a snapshot has them.
    private void linger() {
        play(random.nextBoolean() ? DataNight.Step.SNAPSHOT : DataNight.Step.ORDER);
    }

    /// Returns when wrong values were written, in the order in which people notice them.
    List<Instant> strike(DataNight.Kind kind) {
        accidents++;
        atAccident.copyDisks();
        backup = new SimulatedContents(stage.cluster).served();
        var shuffled = new ArrayList<>(hosts);
        Collections.shuffle(shuffled, random);
        var most = shuffled.subList(0, hosts.size() / 2 + 1);
        var administrator = new SimulatedAdministrator(stage.cluster, stage.clock);
        var wrong = new ArrayList<Instant>();
        switch (kind) {
            case NONE -> {}
            case ALL_KEYS_DELETED -> clients.deleteByMistake(DataClients.ALL);
            case PREFIX_DELETED -> clients.deleteByMistake(DataClients.SETTINGS);
            case DISKS_LOST -> hosts.forEach(stage.machines::emptyDisk);
            case MOST_DISKS_LOST -> most.forEach(stage.machines::emptyDisk);
            case NEWEST_DISKS_LOST -> {
                var others = shuffled.subList(most.size(), hosts.size());
                others.forEach(stage.cluster::kill);
                play(DataNight.Step.WRITE);
                most.forEach(stage.machines::emptyDisk);
                others.forEach(stage.cluster::revive);
            }
            case EMPTIED -> restart(hosts, administrator::deleteData);
            case MOST_EMPTIED -> restart(most, administrator::deleteData);
            case MOVED_ASIDE ->
                restart(hosts, host -> MemoryStage.runOn(stage.cluster, host, "mv -nT member member.old" + accidents));
            case OLDER_DISKS -> restart(hosts, stage.machines::putOldDiskBack);
            case MOST_OLDER_DISKS -> restart(most, stage.machines::putOldDiskBack);
            case WRONG_VALUE -> wrong.add(writeWrongValue());
            case OLDER_WRONG_VALUE -> {
                wrong.add(writeWrongValue());
                play(DataNight.Step.ORDER);
                wrong.addFirst(writeWrongValue());
            }
        }
        stage.pass(DataStage.MOMENT);
        return wrong;
    }

    private Instant writeWrongValue() {
        clients.writeWrongValue();
        return stage.clock.now();
    }

    void repairByHand(DataNight.Repair repair) {
        switch (repair) {
            case ADVICE -> {}
            case RESTORE_BY_HAND -> stage.machines.restoreByHand(backup.orElseThrow(), "by-hand-" + accidents);
            case DISKS_RETURN -> restart(hosts, atAccident::putOldDiskBack);
        }
        stage.pass(DataStage.MOMENT);
    }

    /// No member starts before the work on all of them is done.
    private void restart(List<Integer> some, Consumer<Integer> work) {
        some.forEach(stage.cluster::kill);
        some.forEach(work);
        some.forEach(stage.cluster::revive);
    }
}
