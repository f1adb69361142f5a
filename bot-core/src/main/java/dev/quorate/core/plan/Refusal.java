package dev.quorate.core.plan;

import dev.quorate.core.cluster.Remedy;

/// An expected refusal: what was not done and why, in whole sentences, and what the reader can do next.
public record Refusal(String what, String why, Remedy remedy) implements Planned {
    /// For a remedy that holds no command which asks for a plan.
    public Refusal(String what, String why, String instead) {
        this(what, why, Remedy.byHand(instead));
    }

    /// The remedy as it is printed.
    public String instead() {
        return remedy.text();
    }

    public String text() {
        return what + " " + why + " " + instead();
    }
}
