package dev.quorate.core.run;

/// Names one request and the run that may come of it: `20261122-021140-7f3a91c2`, the time of the plan and
/// its digest.
public record RunId(String value) implements Comparable<RunId> {
    public RunId {
        if (value.isEmpty() || !value.chars().allMatch(RunId::isAllowed)) {
            throw new IllegalArgumentException("not an id of a run: " + value);
        }
    }

    /// Allows only ASCII: no ASCII letter or digit comes after z.
    private static boolean isAllowed(int c) {
        return c == '-' || (c <= 'z' && Character.isLetterOrDigit(c));
    }

    @Override
    public int compareTo(RunId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
