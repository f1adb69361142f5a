package dev.quorate.runbooks.snapshot;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Plays what clients, faults and people do to a cluster with a change log. It takes less than the log's seven days.
final class RestoreHistory implements AutoCloseable {
    private static final int ORDERS = 7;
    /// Over ten times the orders, so that nine of ten keys are still missing when clients have written those again.
    private static final int SETTINGS = 130;
    private static final int TRANSIENT_KEYS = 160;

    final List<String> story = new ArrayList<>();
    final List<Event> played = new ArrayList<>();
    final RecordingBot bot;

    private final ModelEtcd etcd;
    private final RestoreOracle oracle;
    private final Random random;
    private int writes;

    enum Event {
        WRITE,
        SMALL_DELETION,
        WORKERS_REGISTER,
        LEASE_ENDS,
        QUEUE_DRAINS,
        MASS_DELETION,
        DISKS_DIE,
        EMPTIED,
        ROLLED_BACK,
        OVERTAKEN,
        SNAPSHOT,
        RETENTION,
        RESTART,
        NEW_BOT,
        OVERTAKEN_WITHOUT_BOT,
        ASK,
        RESTORE_ADVISED,
        RESTORE_EARLIER,
        RESTORE_AFTER_BREAK,
        ACCEPT_LOSS
    }

    RestoreHistory(long seed, Path folder) {
        random = new Random(new SplittableRandom(seed).nextLong());
        bot = new RecordingBot(folder, random.nextInt(2, 4));
        etcd = bot.etcd;
        oracle = new RestoreOracle(bot);
        put("/settings/", SETTINGS);
        settle();
        write(3);
        settle();
    }

    /// Leaves out the events that cannot happen when their turn comes.
    void play(List<Event> events) {
        for (var event : events) {
            if (isPossible(event)) {
                story.add(bot.clock.now() + ", " + etcd.data + ": " + event);
                played.add(event);
                bot.clock.advance(Duration.ofSeconds(1));
                apply(event);
                settle();
                oracle.checkRoom();
            }
        }
        ask();
    }

    private boolean isPossible(Event event) {
        var isIntact = !oracle.hasOpenLoss();
        return switch (event) {
            case WRITE, SMALL_DELETION, LEASE_ENDS, QUEUE_DRAINS, DISKS_DIE, WORKERS_REGISTER -> etcd.isUp;
            case MASS_DELETION -> etcd.isUp && etcd.data.listKeys("/settings/").size() > SETTINGS / 2;
            case EMPTIED -> !etcd.data.keys.isEmpty();
            case ROLLED_BACK, OVERTAKEN -> !listRollbacks().isEmpty();
            case OVERTAKEN_WITHOUT_BOT -> etcd.isUp && isIntact && etcd.data.revision < 100;
            case RESTORE_ADVISED -> !etcd.isUp || !isIntact;
            case RESTORE_EARLIER -> isIntact && !listEarlierMoments().isEmpty();
            case RESTORE_AFTER_BREAK -> bot.knowsOfBreak() && etcd.isUp;
            case ACCEPT_LOSS -> etcd.isUp && !isIntact && (bot.knowsOfBreak() || !oracle.hasOpenBreak());
            case SNAPSHOT, RETENTION, RESTART, NEW_BOT, ASK -> true;
        };
    }

    private void apply(Event event) {
        switch (event) {
            case WRITE -> write(random.nextInt(1, 12));
            case SMALL_DELETION -> delete("/settings/" + random.nextInt(SETTINGS / 2, SETTINGS));
            case WORKERS_REGISTER -> {
                delete(ModelData.LEASED);
                bot.after(Duration.ofSeconds(random.nextInt(1, 20)));
                put(ModelData.LEASED, TRANSIENT_KEYS);
            }
            case LEASE_ENDS -> delete(ModelData.LEASED);
            case QUEUE_DRAINS -> {
                put("/queue/", TRANSIENT_KEYS);
                delete("/queue/");
            }
            case MASS_DELETION -> deleteAll();
            case DISKS_DIE -> etcd.isUp = false;
            case EMPTIED -> comeBackWith(etcd.data.past.getFirst(), random.nextInt(3));
            case ROLLED_BACK -> comeBackWith(pick(listRollbacks()), 0);
            case OVERTAKEN -> {
                var older = pick(listRollbacks());
                comeBackWith(older, etcd.data.revision - older.revision + 2);
            }
            case SNAPSHOT -> awaitSnapshots(1);
            case RETENTION -> awaitSnapshots(4);
            case RESTART -> bot.restart();
            case NEW_BOT -> {
                bot.reinstall();
                oracle.noteNewBot();
            }
            case OVERTAKEN_WITHOUT_BOT -> overtakeWithoutBot();
            case ASK -> ask();
            case RESTORE_ADVISED -> restore(oracle.checkAdvice(), true);
            case RESTORE_EARLIER -> restore(pick(listEarlierMoments()).at().toString(), true);
            case RESTORE_AFTER_BREAK -> {
                write(1);
                awaitSnapshots(1);
                restore(etcd.folder.snapshots().getFirst().fileName(), false);
            }
            case ACCEPT_LOSS -> {
                bot.acceptLoss();
                oracle.noteAcceptance();
            }
        }
    }

    private void ask() {
        oracle.checkEarlierAdvice();
        oracle.checkAdvice();
        oracle.checkLatest();
        var promised = oracle.listPromised();
        if (!promised.isEmpty()) {
            List.of(promised.getFirst(), pick(promised)).forEach(oracle::checkPromise);
        }
    }

    /// Gives the log the time to reach the off-site storage.
    private void settle() {
        for (var seconds : List.of(1, 1, 61, 2)) {
            bot.after(Duration.ofSeconds(seconds));
            if (etcd.isUp) {
                oracle.noteMoment();
            }
        }
    }

    private void awaitSnapshots(int count) {
        IntStream.range(0, count).forEach(_ -> bot.after(RecordingBot.EVERY));
    }

    private void write(long revisions) {
        LongStream.range(0, revisions).forEach(_ -> put("/orders/" + writes % ORDERS, 1));
    }

    private void put(String prefix, int keys) {
        writes++;
        etcd.data = etcd.data.put(
                IntStream.range(0, keys).mapToObj(at -> prefix + at).toList(), "write " + writes);
    }

    private void delete(String prefix) {
        etcd.data = etcd.data.deletePrefix(prefix);
    }

    /// The bot does not guess at a deletion before a snapshot of that history has shown it.
    private void deleteAll() {
        var before = etcd.data;
        delete("/");
        var start = etcd.starts;
        var earlier = etcd.saved.size();
        oracle.noteLoss(before, false, () -> etcd.saved.lastIndexOf(start) >= earlier);
    }

    /// Clients write before the bot connects again. They use a new key, because the bot compares no values.
    private void comeBackWith(ModelData older, long unseenWrites) {
        oracle.noteLoss(etcd.data, true, () -> true);
        etcd.isUp = false;
        bot.after(Duration.ofSeconds(random.nextInt(5, 120)));
        etcd.startWith(older);
        LongStream.range(0, unseenWrites).forEach(_ -> put("/returned/" + played.size(), 1));
        bot.noticeBreak(older.revision + 1);
    }

    /// The new bot finds a higher revision, and as many keys.
    private void overtakeWithoutBot() {
        write(1);
        settle();
        bot.close();
        var lost = etcd.data;
        oracle.noteLoss(lost, true, () -> true);
        etcd.startWith(lost.past.getFirst());
        LongStream.rangeClosed(0, lost.revision).forEach(_ -> put("/other/" + played.size() + "/", SETTINGS));
        bot.clock.advance(Duration.ofMinutes(2));
        apply(Event.NEW_BOT);
    }

    private void restore(String word, boolean closesBreak) {
        var bumpsRevision = random.nextBoolean();
        story.add("  from " + word + (bumpsRevision ? ", with a bump" : ""));
        bot.restore(bot.sourceOf(bot.plan(word)), bumpsRevision, closesBreak);
        oracle.noteRestore(closesBreak);
    }

    /// A disk goes back neither across a bump or a mass deletion, nor into the instant in which the queue is full.
    private List<ModelData> listRollbacks() {
        return etcd.data.past.stream()
                .filter(one -> one.revision < etcd.data.revision && etcd.data.revision - one.revision < 100)
                .filter(one -> one.listKeys("/queue/").isEmpty())
                .filter(one -> one.listKeys("/settings/").isEmpty()
                        || !etcd.data.listKeys("/settings/").isEmpty())
                .toList();
    }

    private List<RestoreOracle.Moment> listEarlierMoments() {
        return oracle.listPromised().stream()
                .filter(one ->
                        etcd.data.hasWritesOf(one.data()) && !one.data().keys.isEmpty())
                .toList();
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    @Override
    public void close() {
        bot.close();
    }
}
