package dev.quorate.chat.console;

import dev.quorate.core.finding.Finding;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;

/// What the readers of a room get in place of a notice. Only a listed person who has asked gets it whole.
final class NoticeForms {
    /// It is a refusal, so that a script fails if it has lost the connection from which it asked.
    private static final Notice WITHHELD = new Notice.Refused(new Refusal(
            RefusalCode.WRONG_ROOM,
            "This answer is private.",
            "Only the connection that has asked gets it.",
            "To get it, ask me yourself."));

    private NoticeForms() {}

    /// For a reader who is listed under `people`. The reports of a run are for all who follow it.
    static Notice forListed(Notice notice) {
        return switch (notice) {
            case Notice _ when notice.audience() == Notice.Audience.CONFIDENTIAL -> WITHHELD;
            case Notice.Reported(var run, var report, var audience)
            when run.isEmpty() -> new Notice.Reported(run, report.forRoom(), audience);
            case Notice.Refused(var refusal, var audience, var findings) ->
                new Notice.Refused(
                        refusal,
                        audience,
                        findings.stream().map(Finding::forRoom).toList());
            case Notice _ -> notice;
        };
    }

    static Notice forStranger(Notice notice) {
        return switch (notice) {
            case Notice _ when notice.audience() == Notice.Audience.CONFIDENTIAL -> WITHHELD;
            case Notice.Reported(var run, var report, var audience) ->
                new Notice.Reported(run, report.withoutLogs(), audience);
            case Notice.Abridged(Notice.Reported whole, _) -> forStranger(whole);
            case Notice.Incident incident ->
                incident.withReport(incident.report().withoutLogs());
            case Notice.Refused(var refusal, var audience, var findings) ->
                new Notice.Refused(
                        refusal,
                        audience,
                        findings.stream().map(Finding::withoutLogs).toList());
            case Notice _ -> notice;
        };
    }
}
