package dev.quorate.runbooks.promise;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.PlanCheck;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A chat where cards come late and are deleted.
final class LossyChat implements ChatPort.Queued {
    private final Set<RunId> shown = ConcurrentHashMap.newKeySet();
    private final Set<RunId> gone = ConcurrentHashMap.newKeySet();

    @Override
    public String chat() {
        return "slack";
    }

    @Override
    public void tellUnstored(Place place, Notice notice) {
        throw new AssertionError("the outbox has refused " + notice);
    }

    @Override
    public void wakeSender() {}

    void shows(RunId run) {
        shown.add(run);
        gone.remove(run);
    }

    void loses(RunId run) {
        gone.add(run);
    }

    @Override
    public boolean showsWholePlan(RunId run) {
        return shown.contains(run);
    }

    @Override
    public PlanCheck checkPlanShown(RunId run, boolean isFromCard) {
        return gone.contains(run)
                ? new PlanCheck.NotShown("its card was deleted")
                : ChatPort.Queued.super.checkPlanShown(run, isFromCard);
    }
}
