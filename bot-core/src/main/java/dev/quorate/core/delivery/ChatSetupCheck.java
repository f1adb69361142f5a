package dev.quorate.core.delivery;

import dev.quorate.core.delivery.CheckResult.Grade;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The base of the checks that `quorate check` makes in a chat. It collects their results.
public abstract class ChatSetupCheck {
    /// More rooms would take longer than people wait, and could use up a running bot's lookups for that minute.
    private static final int MOST_ROOMS = 20;

    private final List<CheckResult> results = new ArrayList<>();

    protected final List<CheckResult> results() {
        return List.copyOf(results);
    }

    /// `adviceForOthers` is reported if there are too many rooms to check.
    protected final void checkRooms(List<String> channels, Consumer<String> check, String adviceForOthers) {
        channels.stream().limit(MOST_ROOMS).forEach(check);
        if (channels.size() > MOST_ROOMS) {
            poor("rooms: only the first " + MOST_ROOMS + " of " + channels.size() + " were tried", adviceForOthers);
        }
    }

    protected final void good(String what) {
        results.add(new CheckResult(Grade.GOOD, what, ""));
    }

    protected final void poor(String what, String instead) {
        results.add(new CheckResult(Grade.POOR, what, instead));
    }

    protected final void bad(String what, String instead) {
        results.add(new CheckResult(Grade.BAD, what, instead));
    }
}
