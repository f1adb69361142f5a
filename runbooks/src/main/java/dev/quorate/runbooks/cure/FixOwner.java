package dev.quorate.runbooks.cure;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.StartSafety;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.CureCheck;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Runbook;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
/// Gives the data back to the user that the unit runs as, as after a copy or a start by root, and starts the member.

public final class FixOwner implements Runbook {

    @Override
    public String name() {
        return "fix-owner";
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("fix owner on X:MEMBER");
    }

    @Override
    public String summary() {
        return "give a member's data back to the user that etcd runs as, compare it, start etcd";
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {

        return Patient.of(
                ask,
                seen,
                "change the owner",
                patient -> patient.unmounted()
                        .or(() -> needless(patient))
                        .<Planned>map(refusal -> refusal)
                        .orElseGet(() -> plan(patient)));
    }

    private static Optional<Refusal> needless(Patient patient) {
        var at = patient.at();
        if (patient.strangeOwners().isEmpty()) {
            return Optional.of(patient.refusals()
                    .no(
                            "I see no file in " + patient.place().data() + " on " + at
                                    + " whose owner keeps etcd from it.",
                            "Ask `diagnose " + at + "`."));
        }
        return Optional.of(patient.place().unit().user())
                .filter(_ -> patient.serves())
                .map(user -> patient.refusals()
                        .no(
                                "etcd on " + at + " serves clients, and this plan would stop it.",
                                "It needs no stop for this. On " + at + ": `chown -hR " + user + ": "
                                        + patient.place().data() + "`."));
    }

    /// Data that must not be started still gets its owner: a new member could not write there either.
    private static Plan plan(Patient patient) {
        var at = patient.at();
        var user = patient.place().unit().user();
        var data = patient.place().data();
        var steps = new ArrayList<>(List.of(
                patient.hold(),
                patient.repair(
                        "Give " + data + " on " + at + " to " + user,
                        new Action.ChangeOwner(at, data, user),
                        new CureCheck.OwnedBy(at, user))));
        var remarks = new ArrayList<>(
                List.of("Files in " + data + " belong to " + String.join(" and ", patient.strangeOwners())
                        + ", and etcd runs as " + user + ". `abort` does not change the owner back."));
        var danger = patient.danger().filter(StartSafety.Danger::lasts);
        steps.addAll(danger.isPresent() ? List.of(patient.release()) : patient.compareAndStart());
        danger.ifPresent(found -> remarks.add(found.why() + " " + found.instead() + " This plan leaves etcd stopped."));
        return patient.plan("fix owner on " + at, remarks, steps);
    }
}
