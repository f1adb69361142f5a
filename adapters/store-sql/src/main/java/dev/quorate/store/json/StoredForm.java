package dev.quorate.store.json;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.run.RunEvent;
import java.util.Optional;

/// Returns a value as it reads back from the store: without the codes of refusals and halts. Bots of earlier releases
/// may share the store, and they refuse a field that they do not know.
public final class StoredForm {
    private StoredForm() {}

    static RunEvent of(RunEvent event) {
        return event instanceof RunEvent.VoteRefused(var person, var account, var refusal)
                ? new RunEvent.VoteRefused(person, account, of(refusal))
                : event;
    }

    public static Notice of(Notice notice) {
        return switch (notice) {
            case Notice.Refused(var refusal, var audience, var findings) ->
                new Notice.Refused(of(refusal), audience, findings);
            case Notice.VoteCast(var run, var plan, var person, var counted, var text, var audience, _) ->
                new Notice.VoteCast(run, plan, person, counted, text, audience, RefusalCode.UNSPECIFIED);
            case Notice.RunChanged line -> line.withHalt(Optional.empty());
            case Notice.Abridged(var whole, var brief) -> new Notice.Abridged(of(whole), brief);
            case Notice.Timed(var answer, var times) -> new Notice.Timed(of(answer), times);
            case Notice.CardShown _,
                    Notice.PlanPreviewed _,
                    Notice.PlanAttached _,
                    Notice.StepChanged _,
                    Notice.HostLines _,
                    Notice.HostSpill _,
                    Notice.HealthSeen _,
                    Notice.Reported _,
                    Notice.Incident _,
                    Notice.Answered _,
                    Notice.QuorumShown _,
                    Notice.Offered _,
                    Notice.AlreadyAsked _,
                    Notice.Broken _ -> notice;
        };
    }

    private static Refusal of(Refusal refusal) {
        return new Refusal(RefusalCode.UNSPECIFIED, refusal.what(), refusal.why(), refusal.remedy());
    }
}
