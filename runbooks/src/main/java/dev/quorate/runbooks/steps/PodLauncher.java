package dev.quorate.runbooks.steps;

import dev.quorate.core.assessment.hosts.MemberQuota;
import dev.quorate.core.assessment.hosts.RaftLogReplay;
import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StatefulSetPod;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.pod.JoinSettings;
import dev.quorate.core.detect.pod.NewStatefulSet;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.PodRepairs;
import dev.quorate.core.detect.pod.RebuildObstacles;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodCheck;
import dev.quorate.core.plan.PodTarget;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The steps for a pod of a StatefulSet. They change that one pod, and never the StatefulSet. Ask for steps only after
/// the guards have accepted the pod.
public record PodLauncher(ObservedPod pod) implements Launcher {
    /// Enough to pull the helper's image, or for etcd's grace period.
    private static final int CONTAINER_SECONDS = 120;

    /// Enough to schedule a pod, and to provide and attach its volume.
    private static final int POD_SECONDS = 300;

    /// What a rebuild requires of an image with a tag such as `latest`, while no member answers. The run tries the
    /// restore tool, or reads the survivor's version from its volume, before it moves any data.
    private static final Version REQUIRED_VERSION = new Version(3, 6, 0);

    @Override
    public HostView.Reached host() {
        return pod.host().view();
    }

    @Override
    public HostFocus focus() {
        return new HostFocus(
                address(),
                target().helper(),
                pod.dataDirectory(),
                pod.facts().template().walDirectory());
    }

    @Override
    public String memberName() {
        return pod.memberName();
    }

    PodTarget target() {
        var facts = pod.facts();
        return new PodTarget(
                address(),
                facts.set().name().namespace(),
                facts.name(),
                facts.template().container(),
                PodRepairFacts.HELPER_PREFIX + stamp());
    }

    /// The name of a container has no capitals.
    String stamp() {
        return FileTimestamp.of(pod.host().seen()).toLowerCase(Locale.ROOT);
    }

    @Override
    public boolean abandonsData() {
        return pod.isStranded();
    }

    @Override
    public List<Step> stop(Check before) {
        if (!abandonsData()) {
            return List.of(addHelper(Optional.of(uid()), before), hold(Optional.empty(), before));
        }
        var claim = pod.facts().claim().orElseThrow();
        var volume = claim.volume().orElseThrow();
        var abandon = newStep(
                "Delete the claim " + claim.name() + " and the pod " + pod.name() + ", and keep the volume " + volume,
                before,
                new PodAction.AbandonVolume(target(), uid(), claim.name(), claim.uid(), volume),
                new PodCheck.Abandoned(target(), uid(), claim.uid()),
                30);
        var await = VerifySteps.waitUntil(
                address().value(),
                "Wait until " + pod.name() + " has a new volume",
                new PodCheck.HasNewVolume(target(), claim.uid()),
                POD_SECONDS);
        return List.of(abandon, await, addHelper(Optional.empty(), before), hold(Optional.empty(), before));
    }

    @Override
    public List<Step> stopForRestart(Member member, Check before) {
        return List.of(addHelper(Optional.of(uid()), before), hold(Optional.of(member.id()), before));
    }

    /// It comes before the hold, because without it the gate could not read the data, and would allow no start.
    private Step addHelper(Optional<String> uid, Check before) {
        var image = pod.facts().repair().helperImage().orElseThrow();
        return newStep(
                "Add a helper container (" + image + ") to " + pod.name(),
                before,
                new PodAction.AddShellContainer(target(), uid, image),
                new PodCheck.ShellContainerRuns(target()),
                CONTAINER_SECONDS);
    }

    private Step hold(Optional<MemberId> voter, Check before) {
        var release = release("delete the held pod " + pod.name() + ", so that etcd starts again, if that is safe");
        var hold = new PodAction.HoldPod(target(), voter);
        return newStep("Stop etcd and hold the pod " + pod.name(), before, hold, stoppedCheck(), CONTAINER_SECONDS)
                .withUndo(release);
    }

    Undo release(String words) {
        return new Undo.By(words, List.of(new PodAction.ReleasePod(target())), new PodCheck.Released(target()));
    }

    /// A rebuild adds all helpers before its first hold, so that an image that cannot be pulled costs no outage.
    public Step addHelperForRebuild() {
        return forRebuild(addHelper(Optional.of(uid()), new Check.Anything()));
    }

    /// A pod that was held before stays so.
    @Override
    public Step stopForRebuild(Check before) {
        var hold = forRebuild(hold(Optional.empty(), before));
        if (pod.isHeld()) {
            return hold.forGood();
        }
        return pod.host().isUp()
                ? hold
                : hold.withUndo(release("release " + pod.name() + " only if a quorum has all of its data"));
    }

    /// An undo releases such a pod only beside a quorum that has all its data.
    @Override
    public Step stopWithUniqueData(Check before) {
        return stopForRebuild(before);
    }

    /// Keeps etcd from starting in a pod that takes the place of the held one, with old data or with none. A pod
    /// that was down keeps the lock for as long as its hold.
    public Step lockVolume() {
        var unlock = new Undo.By(
                "lift the start lock on the volume of " + pod.name(),
                List.of(new PodAction.LockVolume(target(), pod.dataDirectory(), false)),
                new PodCheck.VolumeLocked(target(), false));
        var lock = new PodAction.LockVolume(target(), pod.dataDirectory(), true);
        return forRebuild(newStep(
                        "Lock the start of etcd on " + address(),
                        stoppedCheck(),
                        lock,
                        new PodCheck.VolumeLocked(target(), true),
                        30))
                .withUndo(pod.host().isUp() ? unlock : new Undo.NotNeeded());
    }

    /// Lets the undo of this step work after a reboot of the node, and in a new pod on the same volume. Neither has a
    /// running helper, and a new pod is not held.
    public Step withVolumeAccessForUndo(Step step) {
        if (!(step.undo() instanceof Undo.By(var words, var actions, var undone))) {
            return step;
        }
        var all = new ArrayList<>(actions);
        var first = actions.getFirst();
        if (first.replacesData() || first instanceof PodAction.LockVolume) {
            if (step.action() instanceof PodAction.StartInPod) {
                // The start has lifted the lock.
                all.addFirst(new PodAction.LockVolume(target(), pod.dataDirectory(), true));
            }
            all.addFirst(new PodAction.HoldPod(target(), Optional.empty()));
        } else if (!(first instanceof PodAction.DiscardSnapshot
                || (first instanceof PodAction.ReleasePod && !pod.host().isUp()))) {
            return step;
        }
        all.addFirst(new PodAction.AddShellContainer(
                target(), Optional.empty(), pod.facts().repair().helperImage().orElseThrow()));
        return step.withUndo(new Undo.By(words, all, undone));
    }

    public Step holdAsLost() {
        var title = "Hold the lost pod " + pod.name();
        var hold = new PodAction.HoldLostPod(target(), uid());
        return forRebuild(newStep(title, new Check.Anything(), hold, new PodCheck.HoldSet(target()), 30));
    }

    /// The guards allow work on a cluster without quorum only under the risk DISASTER.
    static Step forRebuild(Step step) {
        return step.withRisk(Risk.DISASTER);
    }

    @Override
    public List<Step> startAsUsual(Url peerUrl, WalIdentity log, Check before) {
        var start = recreate(peerUrl, holdsLog(log));
        return before instanceof Check.Anything
                ? List.of(start)
                : List.of(VerifySteps.waitUntil(address().value(), "Verify that " + before.words(), before, 30), start);
    }

    /// A chart may probe a new pod only after a minute, so a quicker restart of all would leave a Service without any.
    /// While no pod is ready, as under the NOSPACE alarm, this one would not become so either.
    @Override
    public List<Step> awaitClients() {
        var template = pod.facts().template();
        var checks = new ArrayList<Check>();
        if (template.isStartedByBitnami()) {
            checks.add(new PodCheck.ScriptEnded(target()));
        }
        if (template.findProbe(PodTemplate.KubeletProbe.Kind.READINESS).isPresent()
                && !new ClientAccess(pod.host().seen()).hasNoReadyPod()) {
            checks.add(new PodCheck.Ready(target()));
        }
        return checks.stream()
                .map(check ->
                        VerifySteps.waitUntil(address().value(), "Wait until " + check.words(), check, POD_SECONDS))
                .toList();
    }

    Step recreate(Url peerUrl, Check before) {
        return newStep(
                "Delete the pod " + pod.name() + ", so that etcd starts from the template",
                before,
                new PodAction.RecreatePod(target(), peerUrl),
                new PodCheck.Recreated(target(), peerUrl),
                POD_SECONDS);
    }

    @Override
    public Planned planJoin(
            PlanContext now, RefusalFactory refusals, BootstrapSettings bootstrap, Function<JoinStart, Planned> plan) {
        var peerUrl = bootstrap.own().getFirst();
        var settings = new JoinSettings(pod, bootstrap.initialCluster());
        var misfit = settings.findMisfit();
        if (settings.replacesScripts() && pod.host().isUp()) {
            // A running member is removed before its pod is held.
            misfit = Optional.of("Bitnami's scripts could delete its data as soon as its member is removed");
        }
        if (misfit.isPresent()) {
            return refusals.refuse(
                    RefusalCode.UNSUPPORTED_INSTALLATION,
                    "I do not change " + pod.name() + " myself, because " + misfit.get() + ".",
                    settings.findMisfit().isEmpty()
                            ? new PodRepairs(pod).holdBeforeReplacing()
                            : new NewStatefulSet(now.seen()).toRemedy());
        }
        var quota = quota();
        var mayOutgrow = RaftLogReplay.estimateForJoiner(address(), now.seen()).canExceedQuota(quota);
        return plan.apply(new PodJoin(
                this, settings, peerUrl, now.health().revision(), mayOutgrow ? Optional.of(quota) : Optional.empty()));
    }

    /// The only member has restarted after a snapshot, so it sends its database, and no log is replayed.
    @Override
    public Planned planRejoin(
            ClusterState seen,
            RefusalFactory refusals,
            BootstrapSettings bootstrap,
            Version version,
            RaftLogReplay replay,
            Function<JoinStart, Planned> plan) {
        var settings = new JoinSettings(pod, bootstrap.initialCluster());
        var misfit =
                version.hasLearners() ? settings.findMisfit() : Optional.of("etcd " + version + " has no learners");
        return misfit.isPresent()
                ? refuseRebuild(refusals, misfit.get())
                : plan.apply(new PodJoin(this, settings, bootstrap.own().getFirst(), 1, Optional.empty()));
    }

    @Override
    public Planned planLoneStart(
            ClusterState seen,
            RefusalFactory refusals,
            Url peerUrl,
            boolean withSnapshot,
            Function<LoneStart, Planned> plan) {
        var settings = new JoinSettings(pod, "");
        var forced = BootstrapSettings.forceNewCluster(withSnapshot);
        return forced.keySet().stream().allMatch(settings::canSet)
                ? plan.apply(new PodLoneStart(this, settings.override(forced), peerUrl))
                : refuseRebuild(refusals, "snapshot-count or force-new-cluster is set in the text of a shell");
    }

    private Refusal refuseRebuild(RefusalFactory refusals, String misfit) {
        return refusals.refuse(
                RefusalCode.UNSUPPORTED_INSTALLATION,
                "I do not change " + pod.name() + " myself, because " + misfit + ".",
                new RebuildObstacles(pod.host().seen()).leaveToNewSet());
    }

    Action startOnce(Url peerUrl, JoinSettings.Changes changes) {
        return new PodAction.StartInPod(
                target(),
                PodRepairFacts.JOIN_PREFIX + stamp(),
                usualImage(),
                peerUrl,
                changes.variables(),
                changes.flags(),
                changes.rewritesState(),
                changes.command());
    }

    String usualImage() {
        return pod.facts().repair().usualImage().orElseThrow();
    }

    @Override
    public long quota() {
        return MemberQuota.forHost(address(), pod.host().seen(), Set.of()).bytes();
    }

    @Override
    public Optional<Version> rebuildVersion(ClusterState seen) {
        var known = StartingVersion.on(address(), seen);
        var older = known.minor().filter(stored -> !stored.hasEtcdutl());
        return Optional.of(known.release().or(() -> older).orElse(REQUIRED_VERSION));
    }

    @Override
    public Optional<String> restoreTool() {
        return rebuildVersion(pod.host().seen()).map(version -> version.hasEtcdutl() ? "etcdutl" : "etcdctl");
    }

    @Override
    public Optional<WalIdentity> identity() {
        var answer = pod.host().seen().answered().stream()
                .filter(view -> view.endpoint().address().equals(address()))
                .map(EndpointView.Answered::status)
                .findFirst();
        return host().wal().or(() -> answer.map(own -> new WalIdentity(own.memberId(), own.clusterId())));
    }

    @Override
    public String describeFailure() {
        return pod.isNodeLost()
                ? "Its node " + pod.node().orElse("") + " does not report to Kubernetes."
                : "The pod " + new StatefulSetPod(pod.facts()).describeState() + ".";
    }

    @Override
    public Remarks remarks() {
        var remarks = new Remarks.Builder();
        if (abandonsData()) {
            remarks.add(
                    Remark.Kind.DATA_RISK,
                    "I cannot stop the old etcd or read its data. I remove its member first, so the others reject it"
                            + " if its node comes back. The volume "
                            + pod.facts()
                                    .claim()
                                    .flatMap(PodFacts.Claim::volume)
                                    .orElseThrow()
                            + " is kept, and " + pod.name() + " needs a new one on another node.");
        }
        remarks.add("I change only pods, and not the StatefulSet. Do not deploy it or drain its nodes during the run."
                + " A held pod has the image " + PodTemplate.HELD_IMAGE + ", so kubectl shows InvalidImageName.");
        return remarks.build();
    }

    @Override
    public Check stoppedCheck() {
        return new PodCheck.Held(target());
    }

    Step newStep(String title, Check before, Action action, Check after, int waitSeconds) {
        return new Step(
                title, Risk.CHANGING, address().value(), before, action, after, new Undo.NotNeeded(), waitSeconds);
    }

    private String uid() {
        return pod.facts().status().orElseThrow().uid();
    }
}
