package dev.quorate.runbooks.stage;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;

/// A chat that never collects its outbox entries.
public class AwayChat implements ChatPort.Queued {
    private final String name;
    private final boolean hasShownPlans;

    public AwayChat(String name, boolean hasShownPlans) {
        this.name = name;
        this.hasShownPlans = hasShownPlans;
    }

    @Override
    public String chat() {
        return name;
    }

    @Override
    public void tellUnstored(Place place, Notice notice) {
        throw new AssertionError("the outbox has refused " + notice);
    }

    @Override
    public void wakeSender() {
        // Tests read the outbox themselves.
    }

    @Override
    public boolean showsWholePlan(RunId run) {
        return hasShownPlans;
    }
}
