package dev.quorate.core.detect.bot;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;

/// A run of the bot's own has stopped half way, or is still at work.
public final class OpenRunDetector implements Detector {
    public static final Code RUN_HALTED = new Code("own-run-halted", Layer.BOT, Severity.CRITICAL);
    public static final Code RUN_UNDER_WAY = new Code("own-run", Layer.BOT, Severity.WARNING);
    static final Code LEFT_MASKED = new Code("left-masked", Layer.PROCESS, Severity.WARNING);

    @Override
    public List<Finding> in(ClusterState seen) {
        return seen.exam()
                .underWay()
                .map(run -> toFinding(run).stream())
                .orElseGet(() -> ObservedHost.all(seen)
                        .filter(host -> host.isMember() && host.isMaskedByRun())
                        .map(OpenRunDetector::leftMaskedFinding))
                .toList();
    }

    private static Finding leftMaskedFinding(ObservedHost host) {
        return LEFT_MASKED
                .on(
                        host.address(),
                        "etcd on " + host.address()
                                + " is stopped and masked, because an earlier plan left it that way.")
                .curedBy(new Cure.Command(
                        "If `status` shows no open plan, let me check the data, unmask the unit and start etcd:",
                        BotCommand.start(host.address())));
    }

    private static Optional<Finding> toFinding(OpenRun run) {
        var plan = "My plan " + run.plan() + ", \"" + run.title() + "\",";
        var subject = run.rollsBack() ? plan + " was aborted, and its rollback" : plan;
        return switch (run.state()) {
            case WAITING -> Optional.empty();
            case RUNNING ->
                Optional.of(RUN_UNDER_WAY
                        .at(new Subject.Bot(), subject + " is running and has reached " + run.where() + ".")
                        .as(run.hosts().isEmpty() ? Severity.NOTE : Severity.WARNING)
                        .meaning("If it cannot continue safely, it will halt and tell you so in its thread."));
            case STOPPED -> Optional.of(haltedFinding(run, subject + " was stopped"));
            case HALTED, HALTED_AGAIN, STUCK -> Optional.of(haltedFinding(run, subject + " has halted"));
        };
    }

    /// Its cures depend on the other findings, so `HaltedRunCures` adds them.
    private static Finding haltedFinding(OpenRun run, String what) {
        var hosts = run.hosts().stream().map(Address::value).sorted().toList();
        var changes = (run.rollsBack() ? "Before the abort, the plan made" : "So far, the plan has made")
                + " changes on " + Amounts.list(hosts) + ".";
        var end = run.rollsBack() ? "the rollback has ended" : "this one is finished or aborted";
        return RUN_HALTED
                .at(new Subject.Bot(), what + " at " + run.where() + ".")
                .as(hosts.isEmpty() ? Severity.WARNING : Severity.CRITICAL)
                .shownBy(run.failure().isEmpty() ? List.of() : List.of(new Clue(run.since(), run.failure(), true)))
                .shownBy(hosts.isEmpty() ? List.of() : List.of(Clue.read(run.since(), changes)))
                .meaning(("No other plan can run until " + end + ". " + run.abort()).strip());
    }
}
