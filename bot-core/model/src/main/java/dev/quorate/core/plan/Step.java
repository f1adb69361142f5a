package dev.quorate.core.plan;

import com.google.common.collect.Comparators;
import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.cluster.versions.Version;

/// One step of a plan, as data.
///
/// - `target`: the host or member it works on, for cards
/// - `before`: must hold immediately before; `after`: proves that it is done, also after a crash or a lost answer
/// - `waitSeconds`: how long `after` may take to hold; for a step that receives data, the longest allowed stall
@Copyable
public record Step(
        String title, Risk risk, String target, Check before, Action action, Check after, Undo undo, int waitSeconds)
        implements StepBuilder.With {
    public Effects effects() {
        return action.effects();
    }

    /// Whether a rollback ends at this step. People are told what [Plan#isIrreversible] and [Plan#onlyLimitsAbort] say.
    public boolean pointOfNoReturn() {
        return undo instanceof Undo.Impossible;
    }

    /// Returns a copy that stays done even if later steps are undone.
    public Step forGood() {
        return withUndo(new Undo.NotNeeded());
    }

    /// Returns a copy that is a point of no return: once it is done, no step up to this one is undone.
    public Step sealing(String why) {
        return withUndo(new Undo.Impossible(why));
    }

    /// Returns this start as the one that ends an upgrade to `version`.
    public Step finishingUpgrade(Version version) {
        var why = "the cluster is then on etcd " + VersionStep.line(version) + ", and the old version no longer starts";
        return withRisk(Comparators.max(risk, Risk.DESTRUCTIVE)).sealing(why);
    }

    /// Whether the step has to wait for the transfer of a database.
    public boolean getsData() {
        return switch (effects().pace()) {
            case DOWNLOADS_DATA -> true;
            case RECEIVES_DATA -> after instanceof ClusterCheck.Answers || after instanceof PodCheck.HasClusterData;
            case PROMPT, COPIES_DATA, BLOCKS_MEMBER, LOADS_DATA -> false;
        };
    }

    public boolean changes() {
        return !(effects().via() instanceof Effects.Via.Nowhere);
    }
}
