package dev.quorate.core.plan;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.remedy.Remedy;

/// An expected refusal: what was not done and why, in whole sentences, and what the reader can do next.
@Copyable
public record Refusal(RefusalCode code, String what, String why, Remedy remedy)
        implements Planned, RefusalBuilder.With {
    /// For a remedy that holds no command which asks for a plan.
    public Refusal(RefusalCode code, String what, String why, String instead) {
        this(code, what, why, Remedy.byHand(instead));
    }

    /// Advice for words that were no command. Nothing was asked for, so `what` is empty.
    public static Refusal hint(RefusalCode code, String why, String instead) {
        return new Refusal(code, "", why, instead);
    }

    public boolean isHint() {
        return what.isEmpty();
    }

    /// The remedy as it is printed.
    public String instead() {
        return remedy.text();
    }

    public String text() {
        return (isHint() ? "" : what + " ") + why + " " + instead();
    }
}
