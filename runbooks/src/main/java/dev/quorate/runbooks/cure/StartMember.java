package dev.quorate.runbooks.cure;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.Step;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
/// Starts a member that is stopped, or that systemd has given up. Unlike `restart member` it stops no running member,
/// so it also works without a quorum.

public final class StartMember implements Runbook {

    @Override
    public String name() {
        return "start-member";
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("start member X:MEMBER");
    }

    @Override
    public String summary() {
        return "start a stopped member with the data that it has, also without a quorum";
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {

        return Patient.of(
                ask,
                seen,
                "start etcd",
                patient -> running(patient)
                        .or(patient::unmounted)
                        .or(() -> owner(patient))
                        .or(() -> patient.danger()
                                .map(danger -> patient.refusals().no(danger.why(), danger.instead())))
                        .<Planned>map(refusal -> refusal)
                        .orElseGet(() -> patient.plan("start member " + patient.at(), List.of(), steps(patient))));
    }

    private static Optional<Refusal> running(Patient patient) {
        return Optional.of(patient.at())
                .filter(_ -> patient.place().unit().running() || patient.serves())
                .map(at -> patient.refusals()
                        .no(
                                "etcd runs on " + at + " already.",
                                patient.serves()
                                        ? "To restart it, ask `restart member " + at + "`."
                                        : "Ask `diagnose " + at + "` to see why it does not serve."));
    }

    private static Optional<Refusal> owner(Patient patient) {
        return Optional.of(patient.strangeOwners())
                .filter(owners -> !owners.isEmpty())
                .map(owners -> patient.refusals()
                        .no(
                                "The data on " + patient.at() + " belongs to " + String.join(" and ", owners)
                                        + ", and etcd runs as "
                                        + patient.place().unit().user() + ".",
                                "Ask `fix owner on " + patient.at() + "`."));
    }

    /// A unit that waits for its next restart is stopped first, so that it cannot start before the comparison.
    private static List<Step> steps(Patient patient) {
        return patient.place().unit().stopped()
                ? List.of(patient.start())
                : Stream.concat(Stream.of(patient.hold()), patient.compareAndStart().stream())
                        .toList();
    }
}
