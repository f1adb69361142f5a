package dev.quorate.runbooks.night;

import dev.quorate.runbooks.snapshot.ModelCluster;
import dev.quorate.runbooks.snapshot.ModelData;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// The clients of a [DataNight]. They tell the judge each write that they mean, and never write a value twice.
final class DataClients {
    static final String ALL = "/app/";
    static final String SETTINGS = ALL + "config/";

    /// Far more than there are ever orders, so that their deletion is one of most keys.
    private static final int SETTING_COUNT = 120;

    private static final int SETTINGS_PER_WRITE = 10;

    private final ModelCluster etcd;
    private final DataJudge judge;
    private final RandomGenerator random;
    private int writes;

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
            pickKey(ALL + "orders/").ifPresent(this::delete);
        }
        order();
    }

    void writeWrongValue() {
        var value = "wrong " + ++writes;
        pickKey(SETTINGS).ifPresent(key -> etcd.write(data -> data.put(List.of(key), value)));
    }

    void deleteByMistake(String prefix) {
        etcd.write(data -> data.deletePrefix(prefix));
    }

    private Optional<String> pickKey(String prefix) {
        return etcd.served()
                .map(data -> List.copyOf(data.readValues(prefix).keySet()))
                .filter(keys -> !keys.isEmpty())
                .map(keys -> Night.pick(random, keys));
    }

    private void put(List<String> keys) {
        var value = "write " + ++writes;
        if (etcd.write(data -> data.put(keys, value))) {
            keys.forEach(key -> judge.noteWrite(key, Optional.of(value)));
        }
    }

    private void delete(String key) {
        if (etcd.write(data -> data.delete(List.of(key)))) {
            judge.noteWrite(key, Optional.empty());
        }
    }
}
