package dev.quorate.core.plan;

/// The result of a check: it holds, with the evidence, or does not hold yet, or could not be made. All texts are whole
/// clauses for people. `hopeless` means that waiting longer will not help.
public sealed interface Verdict {
    record Holds(String proof) implements Verdict {}

    record Not(String why, boolean hopeless) implements Verdict {}

    /// Nothing contradicts the condition, and nothing proves it. A run goes on, but gives no assurance.
    record Unchecked(String why) implements Verdict {}

    static Verdict unchecked(String why) {
        return new Unchecked(why);
    }

    static Verdict holds(String proof) {
        return new Holds(proof);
    }

    static Verdict not(String why) {
        return new Not(why, false);
    }

    static Verdict never(String why) {
        return new Not(why, true);
    }
}
