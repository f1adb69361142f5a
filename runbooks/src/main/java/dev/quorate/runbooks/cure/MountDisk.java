package dev.quorate.runbooks.cure;

import dev.quorate.core.cluster.BesideDisk;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Lineage;
import dev.quorate.core.cluster.Symptoms;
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
import java.util.TreeMap;
/// Mounts the data disk as the host itself has it configured, and starts the member from it. What is on the disk is
/// only known after the mount, so the run compares it then.

public final class MountDisk implements Runbook {

    @Override
    public String name() {
        return "mount-disk";
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("mount disk on X:MEMBER");
    }

    @Override
    public String summary() {
        return "mount a member's data disk as its host has it configured, compare the data, start etcd";
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {

        return Patient.of(
                ask,
                seen,
                "mount a disk",
                patient -> nothingToMount(patient)
                        .or(() -> detached(patient))
                        .or(() -> majorityBesideDisks(patient))
                        .or(() -> usedFolder(patient))
                        .<Planned>map(refusal -> refusal)
                        .orElseGet(() -> plan(patient)));
    }

    /// An outer mount would hide an inner one, so it comes first.
    private static List<Symptoms.AbsentMount> mounts(Patient patient) {
        var byDirectory = new TreeMap<String, Symptoms.AbsentMount>();
        patient.facts().symptoms().absentMounts().forEach(mount -> byDirectory.put(mount.directory(), mount));
        return List.copyOf(byDirectory.values());
    }

    private static Optional<Refusal> nothingToMount(Patient patient) {
        return Optional.of(patient.at())
                .filter(_ -> mounts(patient).isEmpty())
                .map(at -> patient.refusals()
                        .no(
                                "Neither /etc/fstab nor a mount unit on " + at + " has an unmounted disk for "
                                        + patient.place().data() + ".",
                                "Ask `diagnose " + at + "`."));
    }

    private static Optional<Refusal> detached(Patient patient) {
        return mounts(patient).stream()
                .filter(mount -> !mount.present())
                .findFirst()
                .map(mount -> patient.refusals()
                        .no(
                                mount.source() + " puts " + mount.device() + " at " + mount.directory() + ", and "
                                        + patient.at() + " has no such device.",
                                "Attach or unlock the disk, then ask again. If it is lost for good, correct "
                                        + mount.source() + " and ask `diagnose " + patient.at() + "`."));
    }

    private static Optional<Refusal> majorityBesideDisks(Patient patient) {
        return patient.seen().health() instanceof ClusterHealth.Clear health
                ? Optional.of(BesideDisk.in(patient.seen(), health))
                        .filter(BesideDisk::isMajority)
                        .map(found -> patient.refusals()
                                .no(
                                        "The majority runs without its disks, on " + found.addresses()
                                                + ". It may have begun empty, and would overwrite the data on"
                                                + " this disk.",
                                        "Mount nothing while etcd runs. If the disks hold the data that you"
                                                + " need, stop etcd on every host and ask `diagnose`."))
                : Optional.empty();
    }

    /// A member that has taken writes in the folder has acknowledged more than its disk knows.
    private static Optional<Refusal> usedFolder(Patient patient) {
        var at = patient.at();
        var mount = mounts(patient).getFirst();
        var hasKeys = patient.facts()
                        .data()
                        .flatMap(HostView.DataDirectory::database)
                        .filter(stored -> stored.revision() > 1)
                        .isPresent()
                || patient.seen().answered().stream()
                        .anyMatch(view -> view.endpoint().address().equals(at)
                                && view.status().revision() > 1);
        var isOurs = Lineage.logOn(patient.place().host())
                .filter(patient.cluster()::equals)
                .isPresent();
        return Optional.of(mount)
                .filter(_ -> patient.serves() || (hasKeys && isOurs))
                .map(_ -> patient.refusals()
                        .no(
                                "etcd on " + at + " has data of this cluster in the folder below " + mount.directory()
                                        + ". The mount would hide it, and the disk may lack those writes.",
                                "If the disk is not used any more, take it out of " + mount.source()
                                        + ". To use it, run `"
                                        + patient.place().unit().stopCommand() + "` on " + at
                                        + " when the cluster can spare it, then `" + mount.command()
                                        + "`. Do not start etcd; ask `diagnose " + at + "`."));
    }

    private static Plan plan(Patient patient) {
        var at = patient.at();
        var steps = new ArrayList<>(List.of(patient.hold()));
        var remarks = new ArrayList<String>();
        for (var mount : mounts(patient)) {
            steps.add(patient.repair(
                    "Mount " + mount.directory() + " on " + at,
                    new Action.Mount(at, mount.directory(), !mount.unit().isEmpty()),
                    new CureCheck.Mounted(at, mount.directory())));
            remarks.add(mount.source() + " puts " + mount.device() + " at " + mount.directory()
                    + ". The mount hides what is in that folder now, and `abort` leaves it mounted.");
        }
        steps.addAll(patient.compareAndStart());
        remarks.add(
                "etcd stays stopped if the disk is empty, is another member's, or has data that the cluster lacks.");
        return patient.plan("mount disk on " + at, remarks, steps);
    }
}
