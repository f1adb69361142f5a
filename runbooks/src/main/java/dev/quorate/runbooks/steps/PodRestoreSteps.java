package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodCheck;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.List;

/// The steps of a restore that only a pod needs. Its helper has no etcdutl, and ends with the pod.
public record PodRestoreSteps(PodLauncher launcher, Action.RestoreData restore) {
    private static final int RESTORE_SECONDS = 1800;

    public Step runTool(Check before) {
        var run = new PodAction.RunRestoreTool(
                launcher.target(), "restore-" + launcher.stamp(), launcher.usualImage(), restore);
        var title = "Run " + restore.program() + " in a temporary container of " + name();
        var completed = new PodCheck.Completed(launcher.target(), run.container());
        return PodLauncher.forRebuild(launcher.newStep(title, before, run, completed, RESTORE_SECONDS));
    }

    public Undo discardSnapshot() {
        return new Undo.By(
                "delete the snapshot that was sent to " + name(),
                List.of(new PodAction.DiscardSnapshot(launcher.target(), restore)),
                new PodCheck.Discarded(launcher.target(), restore.snapshotName()));
    }

    /// Holds a pod that has the snapshot already. Its next pod could not delete that.
    public Step stopWithSnapshot() {
        var target = launcher.target();
        return launcher.stopForRebuild(new Check.Anything())
                .withUndo(new Undo.By(
                        "delete the snapshot and the held pod " + name()
                                + ", so that etcd starts again, if that is safe",
                        List.of(new PodAction.DiscardSnapshot(target, restore), new PodAction.ReleasePod(target)),
                        new PodCheck.Released(target)));
    }

    /// The new pod has no helper, so nothing could take this start back.
    public Step start(WalIdentity log, Check serves) {
        var usual = launcher.recreate(restore.peerUrl(), launcher.holdsLog(log));
        var start = launcher.newStep(usual.title(), usual.before(), usual.action(), serves, usual.waitSeconds());
        return PodLauncher.forRebuild(start).sealing("clients may write to the restored cluster at once");
    }

    private String name() {
        return launcher.pod().name();
    }
}
