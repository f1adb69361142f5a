package dev.quorate.core.detect.host;

import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.settings.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// An etcd that somebody started by hand holds the ports of the unit. It may serve as the member, and nothing would
/// start it again.
public final class StrayEtcdCause implements HostCause {

    private static final Code OUTSIDE_UNIT = new Code("etcd-outside-unit", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var unit = host.unit().orElse(null);
        var pid = host.symptoms().strayPid().orElse(null);
        if (unit == null || pid == null) {
            return Optional.empty();
        }
        var at = host.address();
        var code = host.isUp() ? OUTSIDE_UNIT : PortOrLockCause.PORT_TAKEN;
        var summary = "etcd on " + at + " runs outside " + unit.name() + ": process " + pid
                + " holds its ports, so the unit cannot start.";
        return Optional.of(code.on(at, summary)
                .shownBy(new StartLog(host.logLines()).findEvidence(PortOrLockCause.PORT_TAKEN_LINE))
                .meaning("It was probably started by hand. " + describeEffect(host))
                .curedBy(host.hasWal() ? adviseEnd(host, unit, pid) : List.of(adviseSettings(host, pid)))
                .curedBy(adviseStart(host)));
    }

    private static String describeEffect(ObservedHost host) {
        if (!host.isUp()) {
            return "Nothing stops or restarts that process.";
        }
        var canLoseIt = host.quorum()
                .filter(clear -> clear.quorum().failureTolerance() > 0)
                .isPresent();
        return "It serves as the member, but the unit does not restart it when it ends. "
                + (canLoseIt
                        ? "The other members keep the quorum while it is away, if they stay up and reach each other."
                        : "WARNING: Reads and writes fail from its end until the unit runs.");
    }

    /// A unit that keeps trying would take over at once, perhaps with other data than that process has used.
    private static List<Cure> adviseEnd(ObservedHost host, UnitFacts unit, long pid) {
        var cures = new ArrayList<Cure>();
        if (!unit.stopped()) {
            new StopAdvice(host.address(), host.seen())
                    .byHand("The unit must not start before I have checked its data.")
                    .ifPresent(cures::add);
        }
        var directory = host.data().orElseThrow().path();
        cures.add(new Cure.ByHand(
                "On " + host.address() + ", end that process. These commands show its database, and end it only if that"
                        + " is the one in " + directory
                        + ". Otherwise the unit would serve other data: leave the process"
                        + " running, and first correct the unit's data directory.",
                showDatabase(pid),
                "find -L /proc/" + pid + "/fd -maxdepth 1 -samefile " + ShellWords.quote(directory + "/member/snap/db")
                        + " | grep -q . && kill " + pid));
        return cures;
    }

    private static Cure adviseSettings(ObservedHost host, long pid) {
        return new Cure.ByHand(
                "Leave that process running, because the unit has no data to serve. On " + host.address()
                        + ", give the unit the same data directory and settings. These commands show them.",
                showDatabase(pid),
                "ps -ww -o args= -p " + pid);
    }

    private static String showDatabase(long pid) {
        return "ls -l /proc/" + pid + "/fd | grep /snap/db";
    }

    /// A process of root may leave files that the unit's user cannot write. It removes some at its end.
    private static List<Cure> adviseStart(ObservedHost host) {
        if (!host.isMember() || !host.hasWal()) {
            return List.of();
        }
        return List.of(
                host.view().facts().wrongDataOwners().isEmpty()
                        ? new HostCures(host).startMember("Then let me check the data and start the unit.")
                        : new Cure.Command(
                                "Then let me see whether it has left files that " + host.etcdUser() + " cannot write.",
                                BotCommand.diagnose(host.address())));
    }
}
