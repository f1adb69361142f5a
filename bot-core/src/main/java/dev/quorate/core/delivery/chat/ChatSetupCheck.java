package dev.quorate.core.delivery.chat;

import dev.quorate.core.delivery.chat.SetupCheckResult.Grade;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The base of the checks that `quorate check` makes in a chat. It collects their results.
public abstract class ChatSetupCheck {
    /// More rooms would take longer than people wait, and could use up a running bot's lookups for that minute.
    private static final int MAX_ROOMS = 20;

    private final List<SetupCheckResult> results = new ArrayList<>();

    protected final List<SetupCheckResult> results() {
        return List.copyOf(results);
    }

    /// `adviceForOthers` is reported if there are too many rooms to check.
    protected final void checkRooms(List<String> channels, Consumer<String> check, String adviceForOthers) {
        channels.stream().limit(MAX_ROOMS).forEach(check);
        if (channels.size() > MAX_ROOMS) {
            reportWarning(
                    "rooms: only the first " + MAX_ROOMS + " of " + channels.size() + " were tried", adviceForOthers);
        }
    }

    protected final void reportOk(String what) {
        results.add(new SetupCheckResult(Grade.GOOD, what, ""));
    }

    protected final void reportWarning(String what, String instead) {
        results.add(new SetupCheckResult(Grade.POOR, what, instead));
    }

    protected final void reportFailure(String what, String instead) {
        results.add(new SetupCheckResult(Grade.BAD, what, instead));
    }
}
