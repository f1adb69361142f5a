package dev.quorate.runbooks.steps;

import dev.quorate.core.assessment.hosts.MemberQuota;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.pod.JoinSettings;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.PodCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The start as a new member in a held pod. Nothing can stop an ephemeral container, so no step here has an undo: a
/// rollback removes the learner, whose etcd then exits.
///
/// - `revision`: that of the cluster when the plan was made
/// - `quota`: present if a replay of the Raft log could outgrow it
record PodJoin(PodLauncher launcher, JoinSettings settings, Url peerUrl, long revision, Optional<Long> quota)
        implements JoinStart {
    @Override
    public Step moveDataAside(String suffix) {
        var data = launcher.focus().dataDirectory();
        return launcher.newStep(
                "Move the data in " + data + " aside in " + name(),
                launcher.stoppedCheck(),
                new Action.SetAside(launcher.address(), data, suffix),
                noData(),
                30);
    }

    /// The pod stays held, because the next one would only crash.
    @Override
    public Undo leaveWithoutMember() {
        return new Undo.NotNeeded();
    }

    @Override
    public List<Step> makeStartable() {
        return List.of();
    }

    @Override
    public List<Step> prepare() {
        return List.of();
    }

    @Override
    public Step start(Risk risk, String suffix) {
        var changes = settings.changes(liftsQuota() ? Map.of(MemberQuota.QUOTA_VARIABLE, "-1") : Map.of());
        var start = launcher.startOnce(peerUrl, changes);
        var title = "Start etcd as a new member in a temporary container of " + name();
        return launcher.newStep(title, noData(), start, hasClusterData(Optional.empty()), 120);
    }

    /// The learner cannot be defragmented here. So one that has outgrown its quota halts the run, before its usual
    /// settings would raise NOSPACE for all.
    @Override
    public List<Step> settleLearner(Step catchUp) {
        return List.of(launcher.recreate(peerUrl, hasClusterData(liftsQuota() ? quota : Optional.empty())), catchUp);
    }

    @Override
    public List<Step> cleanUp(ClusterId cluster, boolean wasLearner) {
        return launcher.awaitClients();
    }

    @Override
    public List<String> remarks() {
        var remarks = new ArrayList<String>();
        if (settings.replacesScripts()) {
            remarks.add("A new member joins without Bitnami's scripts, which get its volume only afterwards. If they"
                    + " ever delete its data directory, the old data in it goes too.");
        }
        quota.ifPresent(
                bytes -> remarks.add("While " + name() + " catches up, its database could grow past the quota of "
                        + Amounts.bytes(bytes) + " and raise the NOSPACE alarm, which blocks all writes. "
                        + (liftsQuota()
                                ? "So it joins with its quota turned off, and I halt if it has grown too large."
                                : "I cannot turn the quota off, because it is set in the text of a shell.")));
        return remarks;
    }

    private boolean liftsQuota() {
        return quota.isPresent() && settings.canSet(MemberQuota.QUOTA_VARIABLE);
    }

    private Check hasClusterData(Optional<Long> limit) {
        return new PodCheck.HasClusterData(launcher.target(), peerUrl, revision, limit);
    }

    private Check noData() {
        return new HostCheck.NoData(launcher.address(), launcher.focus().dataDirectory());
    }

    private String name() {
        return launcher.pod().name();
    }
}
