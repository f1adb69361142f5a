package dev.quorate.runbooks.night;

import dev.quorate.runbooks.snapshot.ModelCluster;
import dev.quorate.runbooks.snapshot.ModelData;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/// The clients of a [DataNight]. They tell the judge each write that they mean, and never write a value twice.
final class DataClients {
    static final String ALL = "/app/";
    static final String SETTINGS = ALL + "config/";
    static final String IMPORTED = ALL + "staging/";

    /// Far more than there are ever orders, so that their deletion is one of most keys.
    private static final int SETTING_COUNT = 120;

    private static final int SETTINGS_PER_WRITE = 10;

    /// So many transactions of 64 keys have more changes than the bot reads at once.
    private static final int LARGE_TRANSACTIONS = 18;

    private static final int KEYS_PER_TRANSACTION = 64;

    private final ModelCluster etcd;
    private final DataJudge judge;
    private final RandomGenerator random;
    private int writes;
    private boolean hasDeletedByMistake;

    DataClients(ModelCluster etcd, DataJudge judge, long seed) {
        this.etcd = etcd;
        this.judge = judge;
        random = new SplittableRandom(seed).split();
    }

    static Map<String, String> valuesOf(ModelData data) {
        return data.readValues(ALL);
    }

    void install() {
        for (var first = 0; first < SETTING_COUNT; first += SETTINGS_PER_WRITE) {
            put(IntStream.range(first, first + SETTINGS_PER_WRITE)
                    .mapToObj(number -> SETTINGS + number)
                    .toList());
        }
    }

    void order() {
        IntStream.range(0, random.nextInt(1, 5)).forEach(_ -> put(List.of(ALL + "orders/" + writes)));
    }

    void write() {
        IntStream.range(0, random.nextInt(4)).forEach(_ -> pickKey(SETTINGS).ifPresent(key -> put(List.of(key))));
        if (random.nextInt(3) == 0) {
            pickKey(ALL + "orders/").ifPresent(key -> delete(List.of(key)));
        }
        order();
    }

    void writeWrongValue() {
        var value = "wrong " + ++writes;
        pickKey(SETTINGS).ifPresent(key -> etcd.write(data -> data.put(List.of(key), value)));
    }

    void deleteByMistake(String prefix) {
        hasDeletedByMistake |= etcd.write(data -> data.deletePrefix(prefix));
    }

    /// Every deletion by mistake takes the settings. People see that, and the bot cannot know it.
    boolean haveSettings() {
        return !listKeys(SETTINGS).isEmpty();
    }

    boolean hasDeletedByMistake() {
        return hasDeletedByMistake;
    }

    void forgetMistake() {
        hasDeletedByMistake = false;
    }

    void writeLargeTransactions() {
        var settings = new ArrayList<>(listKeys(SETTINGS));
        for (var count = 0; count < LARGE_TRANSACTIONS && !settings.isEmpty(); count++) {
            Collections.shuffle(settings, random);
            put(settings.stream().limit(KEYS_PER_TRANSACTION).toList());
        }
    }

    /// Creates so many times the present number of keys under a new prefix, and returns them.
    List<String> fill(String prefix, int factor) {
        var keys = nameKeys(prefix, factor);
        judge.noteShortLived(keys);
        keys.stream().gather(Gatherers.windowFixed(KEYS_PER_TRANSACTION)).forEach(this::put);
        return keys;
    }

    void importByMistake() {
        var keys = nameKeys(IMPORTED, 2);
        var value = "wrong " + ++writes;
        judge.noteShortLived(keys);
        keys.forEach(key -> judge.noteWrite(key, Optional.empty()));
        keys.stream()
                .gather(Gatherers.windowFixed(SETTINGS_PER_WRITE))
                .forEach(some -> etcd.write(data -> data.put(some, value)));
    }

    private List<String> nameKeys(String prefix, int factor) {
        var folder = prefix + ++writes + "/";
        return IntStream.range(0, factor * listKeys(ALL).size())
                .mapToObj(number -> folder + number)
                .toList();
    }

    private List<String> listKeys(String prefix) {
        return etcd.served()
                .map(data -> List.copyOf(data.readValues(prefix).keySet()))
                .orElse(List.of());
    }

    private Optional<String> pickKey(String prefix) {
        return Optional.of(listKeys(prefix)).filter(keys -> !keys.isEmpty()).map(keys -> Night.pick(random, keys));
    }

    private void put(List<String> keys) {
        var value = "write " + ++writes;
        if (etcd.write(data -> data.put(keys, value))) {
            keys.forEach(key -> judge.noteWrite(key, Optional.of(value)));
        }
    }

    void delete(List<String> keys) {
        if (etcd.write(data -> data.delete(keys))) {
            keys.forEach(key -> judge.noteWrite(key, Optional.empty()));
        }
    }
}
