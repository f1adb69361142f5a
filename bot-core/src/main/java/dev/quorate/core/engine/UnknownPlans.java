package dev.quorate.core.engine;

import dev.quorate.core.plan.Refusal;

/// What somebody is told whose digest names no open plan, or several.
final class UnknownPlans {
    private static final int WHOLE = 64;
    private static final int BRIEF = 8;

    private UnknownPlans() {}

    static Refusal refusal(String what, String digest, int found) {
        return found == 0
                ? new Refusal(
                        what,
                        "No open plan in this room begins with " + shown(digest) + ".",
                        "Ask `status` to see the open plans.")
                : new Refusal(what, "Several plans begin with " + digest + ".", "Type more of it.");
    }

    /// A button says all of the digest. People know the plan by its beginning.
    static String shown(String digest) {
        return digest.length() == WHOLE ? digest.substring(0, BRIEF) : digest;
    }
}
