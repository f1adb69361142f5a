package dev.quorate.contract;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// A report with every style of row, every kind of subject and every kind of cure.
public final class Reports {
    private static final Instant AT = Instant.parse("2026-11-22T02:11:40Z");
    private static final Code CODE = new Code("disk-full", Layer.HOST, Severity.WARNING);

    private Reports() {}

    /// `logged` stands wherever a host's text can.
    public static Report quoting(String logged) {
        var finding = CODE.on(new Address("10.0.1.2"), "10.0.1.2 is down because its disk is full.")
                .shownBy(new Clue(AT, logged, true), Clue.read(AT, "0 of 20 GiB are free."))
                .meaning("Its data is intact.")
                .curedBy(
                        new Cure.ByHand("Free space there.", "journalctl --vacuum-size=1G"),
                        new Cure.Command("Then start etcd.", BotCommand.start(new Address("10.0.1.2"))));
        var rows = new ArrayList<>(List.of(Report.Row.headline("prod-eu is degraded."), Report.Row.GAP));
        rows.addAll(FindingText.whole(finding));
        rows.add(Report.Row.columns("DOWN  10.0.1.2  " + logged));
        return Report.of(rows)
                .judging(false)
                .about(List.of(
                        finding, CODE.inCluster("All disks are full."), CODE.at(new Subject.Bot(), "My disk is full.")))
                .offering(finding.commands());
    }
}
