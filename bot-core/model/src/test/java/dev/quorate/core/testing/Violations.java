package dev.quorate.core.testing;

import java.util.ArrayList;
import java.util.List;

/// Sentences about what is wrong, each with its place.
public final class Violations {
    private final String place;
    private final List<String> found;

    public Violations(String place) {
        this(place, new ArrayList<>());
    }

    private Violations(String place, List<String> found) {
        this.place = place;
        this.found = found;
    }

    /// Returns a view of the same list for a nested place.
    public Violations in(String deeper) {
        return new Violations(place + "." + deeper, found);
    }

    public void say(String what, String why) {
        found.add(place + (what.isEmpty() ? "" : "." + what) + ": " + why);
    }

    public void when(boolean wrong, String what, String why) {
        if (wrong) {
            say(what, why);
        }
    }

    public void most(String what, int has, int most) {
        when(has > most, what, has + " of at most " + most);
    }

    public List<String> all() {
        return List.copyOf(found);
    }
}
