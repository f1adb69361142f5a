package dev.quorate.core.detect.host;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.detect.data.MisplacedWalCause;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.members.JoinAdvice;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.Optional;
import java.util.TreeSet;

/// The unit's user may not write to the data. A unit without a user runs as root, who may write everywhere.

public final class WrongOwnerCause implements HostCause {
    private static final LogPattern DENIED_LINE = LogPattern.of("permission denied", "^error listing data dir");

    /// The write bits for group and others.
    private static final int SHARED_WRITE_BITS = 022;

    private static final Code CODE = new Code("wrong-owner", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var user = host.etcdUser();
        if (user.equals("root") || user.chars().allMatch(Character::isDigit)) {
            return Optional.empty();
        }
        if (isLeftToPlan(host) || host.lookups().hasUser().equals(Optional.of(false))) {
            return Optional.empty();
        }
        return host.data().flatMap(data -> {
            var owners = new TreeSet<>(host.symptoms().owners());
            if (data.exists() && isOwnerOnly(data.mode())) {
                owners.add(data.owner());
            }
            owners.remove(user);
            return owners.isEmpty()
                    ? Optional.empty()
                    : Optional.of(toFinding(host, data, String.join(" and ", owners)));
        });
    }

    /// Without a member's log the owner is not why etcd is down, and the plan that brings new data corrects it.
    static boolean isLeftToPlan(ObservedHost host) {
        return !host.view().facts().wrongDataOwners().isEmpty()
                && (!host.isMember()
                        || !host.hasWal()
                        || MisplacedWalCause.hasOldWal(host)
                        || (host.quorum().isEmpty() && new RestoredData(host.seen()).holdsUnusedRestore(host.address()))
                        || JoinAdvice.at(host.address(), host.seen()).isPresent());
    }

    private static Finding toFinding(ObservedHost host, DataDirectory data, String strangers) {
        var at = host.address();
        var user = host.etcdUser();
        var summary = data.path() + " on " + at + " belongs to " + strangers + ", but etcd runs as the user " + user
                + " and cannot write there.";
        var finding = CODE.on(at, summary).shownBy(host.lastStart().findEvidence(DENIED_LINE));
        if (host.isMember() && host.hasWal()) {
            var words = "Change the owner back to the user " + user + ". I then start the member, if that is safe.";
            return finding.meaning("A wrong owner is no reason to replace the member.")
                    .curedBy(new Cure.Command(words, BotCommand.fixOwner(at)));
        }
        var chown = command("chown -R", user + ":", data.path());
        return finding.curedBy(new HostCures(host).repairByHand("change the owner of the directory to " + user, chown));
    }

    private static boolean isOwnerOnly(String mode) {
        return mode.matches("[0-7]{1,4}") && (Integer.parseInt(mode, 8) & SHARED_WRITE_BITS) == 0;
    }
}
