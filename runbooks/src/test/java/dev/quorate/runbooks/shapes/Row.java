package dev.quorate.runbooks.shapes;

import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.rehearsal.ClusterShape;
import dev.quorate.core.rehearsal.ClusterShape.Omission;
import dev.quorate.core.rehearsal.ClusterShape.Runner;
import dev.quorate.core.rehearsal.ClusterShape.Tls;
import java.util.List;
import java.util.stream.Collectors;

/// One value from each column of the table. The values of a column have a class of their own.
record Row(List<Object> values) {
    static final List<Integer> SIZES = List.of(1, 2, 3, 5);
    static final List<List<?>> COLUMNS = List.of(
            List.of(Occasion.values()),
            SIZES,
            List.of(Runner.values()),
            List.of(Circumstance.values()),
            List.of(Omission.values()),
            List.of(Tls.values()),
            List.of(new Version(3, 3, 27), new Version(3, 4, 23), new Version(3, 5, 26), new Version(3, 6, 17)),
            List.of(Load.values()),
            List.of(Past.values()));

    enum Load {
        IDLE,
        /// A client writes and compacts before each action.
        BUSY
    }

    /// Whether the bot has seen the cluster while it was healthy.
    enum Past {
        SEEN,
        UNSEEN
    }

    static Row of(Object... values) {
        return new Row(List.of(values));
    }

    <T> T get(Class<T> column) {
        return values.stream()
                .filter(column::isInstance)
                .map(column::cast)
                .findFirst()
                .orElseThrow();
    }

    ClusterShape shape() {
        return new ClusterShape(
                get(Integer.class), get(Runner.class), get(Tls.class), get(Omission.class), get(Version.class));
    }

    /// Whether one row can have both values.
    static boolean fit(Object one, Object other) {
        return !excludes(one, other) && !excludes(other, one);
    }

    private static boolean excludes(Object one, Object other) {
        return one instanceof Circumstance circumstance
                && other instanceof Runner runner
                && !circumstance.occursWith(runner);
    }

    @Override
    public String toString() {
        return values.stream().map(Object::toString).collect(Collectors.joining(" "));
    }
}
