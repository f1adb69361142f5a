package dev.quorate.core.detect.loss;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.finding.Cure;
import java.util.List;

/// How a snapshot file that another tool has made gets to the bot, which then restores it as one of its own.
public final class OwnBackup {
    private OwnBackup() {}

    /// `lead` says why, in whole sentences. The advisor cannot check the file, so a person does.
    public static List<Cure> adviseRestore(String lead, ClusterState seen) {
        var folder = seen.schedule().describeFolder(seen.name());
        var file = seen.schedule().handedOver().orElse(null);
        if (file == null) {
            return List.of(new Cure.ByHand((lead + " Copy the snapshot's file into " + folder
                            + ", so that my user can read it. I then give you the `restore cluster` command for it.")
                    .strip()));
        }
        var restore = new BotCommand(BotCommand.Verb.RESTORE_CLUSTER, file, "");
        return List.of(
                new Cure.ByHand((lead + " I found " + file + " in " + folder
                                + ". Check that it is the right snapshot, and that its copy has finished.")
                        .strip()),
                RebuildSource.offer(
                        "Then restore it. All writes since that snapshot will be lost.",
                        restore.losing(new RebuildSource(seen).unreachableHosts())));
    }
}
