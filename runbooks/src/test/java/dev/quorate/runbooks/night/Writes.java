package dev.quorate.runbooks.night;

import java.util.BitSet;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/// An immutable set of the client's writes, which are numbered in the order in which they were sent.
public final class Writes {
    public static final Writes NONE = new Writes(new BitSet());

    private final BitSet numbers;

    private Writes(BitSet numbers) {
        this.numbers = numbers;
    }

    public static Writes of(IntStream numbers) {
        return new Writes(numbers.collect(BitSet::new, BitSet::set, BitSet::or));
    }

    public Writes plus(Writes other) {
        return combine(other, BitSet::or);
    }

    Writes minus(Writes other) {
        return combine(other, BitSet::andNot);
    }

    public Writes within(Writes other) {
        return combine(other, BitSet::and);
    }

    int count() {
        return numbers.cardinality();
    }

    boolean isEmpty() {
        return numbers.isEmpty();
    }

    /// Whether this set has the earliest of the writes that only one of the two has.
    boolean hasFirstDifference(Writes other) {
        var first = combine(other, BitSet::xor).numbers.nextSetBit(0);
        return first >= 0 && numbers.get(first);
    }

    private Writes combine(Writes other, BiConsumer<BitSet, BitSet> operation) {
        var result = (BitSet) numbers.clone();
        operation.accept(result, other.numbers);
        return new Writes(result);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Writes writes && numbers.equals(writes.numbers);
    }

    @Override
    public int hashCode() {
        return numbers.hashCode();
    }

    /// As ranges: `1-40,52`.
    @Override
    public String toString() {
        var ranges = new StringJoiner(",").setEmptyValue("none");
        var first = numbers.nextSetBit(0);
        while (first >= 0) {
            var last = numbers.nextClearBit(first) - 1;
            ranges.add(first == last ? String.valueOf(first) : first + "-" + last);
            first = numbers.nextSetBit(last + 1);
        }
        return ranges.toString();
    }
}
