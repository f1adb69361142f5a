package dev.quorate.core.testing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// How many cases a random or exhaustive test plays: a few in `deploy/test`, and many in the suite that it is tagged
/// with. The small sample is the same in each run.
public final class Sample {
    private static final boolean IS_LARGE =
            System.getProperty("test.sample", "small").equals("large");
    private static final long SEED = 1;

    private Sample() {}

    public static int size(int small, int large) {
        return IS_LARGE ? large : small;
    }

    /// The system property overrides both.
    public static int size(String property, int small, int large) {
        return Integer.getInteger(property, size(small, large));
    }

    /// Returns so many of the cases, or all of them in a large sample.
    public static <T> List<T> of(int small, Stream<T> cases) {
        var all = new ArrayList<>(cases.toList());
        if (IS_LARGE || all.size() <= small) {
            return all;
        }
        Collections.shuffle(all, new Random(SEED));
        return all.subList(0, small);
    }
}
