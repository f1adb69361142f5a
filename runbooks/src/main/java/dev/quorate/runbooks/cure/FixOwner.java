package dev.quorate.runbooks.cure;

import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.HostSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Gives the data back to the user that the unit runs as, as after a copy or a start by root, and starts the member.
public final class FixOwner extends BuiltInRunbook {
    public FixOwner() {
        super("fix-owner", "fix owner on X:MEMBER", "give the data back to etcd's user, and start etcd");
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {

        return HostRepair.planOnTargetHost(ask, seen, "change the owner", host -> {
            var refusal = host.refuseIfUnmounted().or(() -> refuseIfNeedless(host));
            return refusal.isPresent() ? refusal.get() : plan(host);
        });
    }

    private static Optional<Refusal> refuseIfNeedless(HostRepair host) {
        var at = host.address();
        var refusals = host.refusals();
        var data = host.place().dataDirectory();
        if (host.place().wrongDataOwners().isEmpty()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.NOTHING_TO_DO,
                    "I found no file with a wrong owner in " + data + " on " + at + ".",
                    Remedy.diagnose(at)));
        }
        var user = host.place().unit().user();
        return refusals.refuseIf(
                host.servesClients(),
                RefusalCode.MEMBER_RUNNING,
                "etcd on " + at + " serves clients, and this plan would stop it.",
                "The owner can be changed while etcd runs. On " + at + ": `chown -hR " + user + ": " + data + "`.");
    }

    /// Data that must not be started still gets its owner: a new member could not write there either.
    private static Plan plan(HostRepair host) {
        var at = host.address();
        var user = host.place().unit().user();
        var data = host.place().dataDirectory();
        var steps = new ArrayList<>(List.of(host.holdStoppedStep()));
        steps.addAll(HostSteps.changeOwnerIfWrong(host.place(), Risk.CHANGING));
        var fault = "Files in " + data + " belong to "
                + String.join(" and ", host.place().wrongDataOwners()) + ", but etcd runs as the user " + user + ".";
        var remarks = new ArrayList<>(List.of(
                Remark.aboutHost(at.value(), Remark.Kind.MEMBER_DOWN, fault),
                Remark.note("`abort` does not change the owner back.")));
        if (host.startVerdict() instanceof StartVerdict.Unsafe unsafe) {
            steps.add(host.unmaskStep());
            remarks.add(Remark.note("This plan leaves etcd stopped. " + unsafe.why() + " " + unsafe.instead()));
        } else {
            steps.addAll(host.compareAndStartSteps());
        }
        return host.plan("fix owner on " + at, remarks, steps);
    }
}
