package dev.quorate.core.detect.pod;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.data.DataLossCures;
import dev.quorate.core.detect.facts.AbsentHostCures;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.shell.PlanScript;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a person does with a plan for pods that the bot may not run.
///
/// - `seen`: the real observation, without the Role that the plan has supposed
public record PlanByHand(Plan plan, ClusterState seen) {

    /// What may stand in jq's program and in the shell's quotes as it is.
    private static final Pattern PLAIN = Pattern.compile("[\\w./:@+=-]*");

    /// Whether the request is refused only as a plan, and so is still worth asking.
    public static boolean isOfferedBy(Refusal refusal, ClusterState seen) {
        return refusal.code() == RefusalCode.UNSUPPORTED_INSTALLATION
                && refusal.remedy().use() == Remedy.Use.INSTEAD
                && refusal.remedy().cures().stream()
                        .anyMatch(cure -> !cure.lines().isEmpty())
                && ObservedPod.all(seen)
                        .anyMatch(pod ->
                                !pod.mayBeChanged() && pod.leaveToOperator().isEmpty());
    }

    /// `caution` says what the plan gives up.
    public Remedy toRemedy(String caution) {
        var via = findSeed().or(this::findUntouchedPod);
        if (via.isEmpty()) {
            return Remedy.diagnose();
        }
        return findObstacle().orElseGet(() -> {
            var lines = PlanScript.write(
                    plan,
                    StoredJson.digestOfNew(plan),
                    seen,
                    new PodShell(plan, seen),
                    KubectlScript.findUser(via.get()));
            if (lines.isEmpty()) {
                return adviseRole("no common tool can do a step of the plan");
            }
            var first = plan.actions(PodAction.class).findFirst().orElseThrow().pod();
            var commands = PodWork.RUN_PLAN.on(List.of(first.name())).advise(describe(), lines.get());
            // The plan takes an unread hook for harmless. That matters if a rebuild stops a quorum.
            var remedy = listPods()
                    .filter(pod -> findSeed().isPresent() && pod.host().isUp())
                    .findFirst()
                    .map(pod -> new PreStopHook(pod).readBefore(commands))
                    .orElseGet(() -> Remedy.of(List.of(commands)));
            return remedy.withCaution((caution + " " + remedy.caution()).strip())
                    .asScriptOfPlan();
        });
    }

    private Optional<Remedy> findObstacle() {
        // The diagnosis of such a pod has the commands that give it a new volume.
        var stranded = plan.actions(PodAction.AbandonVolume.class).findFirst();
        if (stranded.isPresent()) {
            return Optional.of(Remedy.diagnose(stranded.get().host()));
        }
        if (findSeed().isEmpty() && listPods().anyMatch(PlanByHand::mayHaveLostWrites)) {
            return Optional.of(
                    Remedy.diagnose().withCaution("The other members may not have all of the cluster's data."));
        }
        if (plan.actions(Action.SendSnapshot.class).findAny().isPresent()
                && findSnapshot().isEmpty()) {
            var request =
                    new BotCommand(BotCommand.Verb.RESTORE_CLUSTER, plan.ask().word("SNAPSHOT"), "");
            return Optional.of(Remedy.of(
                    PodWork.LOOK.advise("Ask " + request + ". I then prepare the file, and print the commands.")));
        }
        return findMisfit().map(PlanByHand::adviseRole);
    }

    private static Remedy adviseRole(String why) {
        return Remedy.of(PodWork.CONFIGURE_BOT.advise("I have no safe commands, because " + why + ". Apply that Role."))
                .thenAskAgain();
    }

    private Optional<String> findMisfit() {
        var values = listPods()
                .flatMap(pod -> Stream.of(
                        pod.dataDirectory(),
                        pod.template().walDirectory(),
                        pod.facts().repair().usualImage().orElse("")));
        if (!values.allMatch(PLAIN.asMatchPredicate())) {
            return Optional.of("etcd's image or paths have unusual characters");
        }
        return plan.survivor()
                .filter(host ->
                        TrustedMemberList.of(seen).members().stream().anyMatch(one -> one.isAt(host) && one.learner()))
                .map(host -> host + " is a learner, which cannot start a cluster");
    }

    /// A run would read the volume before it removes the member.
    private static boolean mayHaveLostWrites(ObservedPod pod) {
        var host = pod.host();
        return !AbsentHostCures.isAnswering(host.address(), pod.seen())
                && host.quorum().filter(new DataLossCures(host)::isDataInDoubt).isPresent();
    }

    private String describe() {
        var words = new StringJoiner(" ");
        var names = Amounts.list(listPods().map(ObservedPod::name).toList());
        words.add("Apply that Role and ask again, or run the plan's steps yourself.");
        words.add(findSeed()
                .map(seed -> "These commands stop " + names + ", and rebuild the cluster in " + seed.name()
                        + ". They ask before they give up an unread volume whose database is newer, but cannot"
                        + " compare the write-ahead logs.")
                .orElse("These commands replace the member in " + names + ", and restart no other pod."));
        words.add("They save no snapshot, but old data stays on its volume under another name.");
        findSnapshot()
                .ifPresent(file -> words.add("They read " + file.path() + " (" + file.describeAge(seen.at())
                        + ", revision " + file.revision()
                        + ") on my machine. To run them elsewhere, copy that file into your current directory."));
        if (plan.makesItAnew()) {
            words.add("The cluster gets a new id, so ask " + BotCommand.DIAGNOSE + " afterwards.");
        }
        plan.remarks().forAfterwards().map(Remark::words).forEach(words::add);
        words.add("They need jq. If they fail, delete no pod. Paste them again to continue, or ask "
                + BotCommand.DIAGNOSE + ".");
        words.add("No second person approves them, so show them to somebody first.");
        return words.add("Paste all of these lines into bash or zsh at once:").toString();
    }

    /// Returns the first member of a cluster that is rebuilt.
    private Optional<ObservedPod> findSeed() {
        return plan.survivor()
                .or(() -> plan.founders().stream().findFirst())
                .flatMap(host -> ObservedPod.at(host, seen));
    }

    private Optional<ObservedPod> findUntouchedPod() {
        return ObservedPod.all(seen)
                .filter(pod -> pod.host().isUp() && !pod.isHeld() && !isChanged(pod))
                .findFirst();
    }

    /// A request has fetched or replayed its file, but advice has not.
    private Optional<Snapshot> findSnapshot() {
        return plan.actions(Action.SendSnapshot.class)
                .findFirst()
                .flatMap(send -> SnapshotCatalog.of(seen).all().stream()
                        .filter(one -> one.path().equals(send.fileName()))
                        .findFirst())
                .filter(file -> file.isReplayed() || !plan.remarks().has(Remark.Kind.MOMENT))
                .filter(SnapshotCatalog.of(seen)::isOnDisk);
    }

    private Stream<ObservedPod> listPods() {
        return ObservedPod.all(seen).filter(this::isChanged);
    }

    private boolean isChanged(ObservedPod pod) {
        return plan.podOn(pod.host().address()).isPresent();
    }
}
