package dev.quorate.runbooks.night;

/// A night of any kind. `toString` describes it in full.
public sealed interface Scenario permits Night, DataNight {
    long seed();

    /// Describes it in a part of a line.
    String summarize();

    static Scenario draw(long seed) {
        return seed >= DataNight.FIRST_SEED ? DataNight.draw(seed) : Night.draw(seed);
    }
}
