package dev.quorate.core.notice;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/// A file or directory that a run has left on a host, and that only a person deletes.
///
/// - `what`: such as `the old data`
public record KeptFile(Address host, String path, String what) {

    /// Returns what the plan leaves if all its steps run.
    public static List<KeptFile> plannedBy(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> madeBy(plan, step.action()))
                .toList();
    }

    /// A step that was already done has left nothing, and neither has one whose undo put the files back.
    static List<KeptFile> leftBy(Plan plan, List<RunEntry> entries) {
        var kept = new LinkedHashSet<KeptFile>();
        for (var entry : entries) {
            if (entry.event() instanceof RunEvent.Verified verified) {
                var step = plan.step(verified.mark().step());
                if (!verified.mark().isUndo() && !verified.already()) {
                    madeBy(plan, step.action()).forEach(kept::add);
                } else if (verified.mark().isUndo() && step.undo() instanceof Undo.By(_, var actions, var check)) {
                    if (actions.stream().anyMatch(KeptFile::putsBack)) {
                        madeBy(plan, step.action()).forEach(kept::remove);
                    } else if (!verified.already() && check instanceof HostCheck.NoData) {
                        actions.stream().flatMap(action -> madeBy(plan, action)).forEach(kept::add);
                    }
                }
            }
        }
        return List.copyOf(kept);
    }

    private static boolean putsBack(Action action) {
        return action.as(Action.PutBack.class).isPresent()
                || action.as(Action.RestoreCertificates.class).isPresent();
    }

    private static Stream<KeptFile> madeBy(Plan plan, Action action) {
        var moved = plan.ask().runbook().equals("promote-proxy") ? "/proxy." : "/member.";
        return switch (action) {
            case Action.SetAside(var host, var directory, var suffix) ->
                Stream.of(new KeptFile(host, directory + moved + suffix, "the old data"));
            case Action.CopyData(var host, var directory, var suffix) ->
                Stream.of(new KeptFile(host, directory + "/member." + suffix, "a copy of the old data"));
            case Action.BackUpData(var host, var directory, var suffix) ->
                Stream.of(new KeptFile(host, directory + "/backup." + suffix, "a backup of the v2 data"));
            case Action.SendSnapshot(var host, _, _, var directory, var name) ->
                Stream.of(new KeptFile(host, directory + "/" + name, "the uploaded snapshot"));
            case Action.InstallCertificates(var host, _, var suffix, _) ->
                Stream.of(new KeptFile(host, "FILE." + suffix, "each old certificate and key"));
            default -> Stream.empty();
        };
    }

    public String describe() {
        return what + " in `" + path + "`";
    }
}
