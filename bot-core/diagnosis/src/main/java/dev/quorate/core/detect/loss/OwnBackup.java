package dev.quorate.core.detect.loss;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.assessment.backups.V2Backups;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.detect.data.DataMove;
import dev.quorate.core.detect.survey.RebuildCommands;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// How a snapshot file that another tool has made gets to the bot, which then restores it as one of its own. A backup
/// of etcd 2 stays on a host, and a recovery starts from it there.
public final class OwnBackup {
    private static final String V2_RESTORE_BY_HAND =
            "If you have one from `etcdctl backup`, stop etcd on one host, and move its `member` directory aside. Put"
                    + " the backup's `member` directory there, with the same owner. Then ask `recover cluster from`,"
                    + " followed by the address of that host.";

    private OwnBackup() {}

    /// Returns a paragraph to put before the advice of a restore, if that would lack the cluster's v2 keys.
    public static String warnOfV2Keys(ClusterState seen) {
        return new V2Backups(seen).areMissingFromSnapshots()
                ? "No snapshot has the v2 keys, so they need a backup of their own, which has no v3 keys. "
                        + V2_RESTORE_BY_HAND + "\n"
                : "";
    }

    /// Says how to go back to the newest backup of etcd 2. `lead` says why, in whole sentences.
    public static List<Cure> adviseV2Restore(String lead, ClusterState seen) {
        var newest = new V2Backups(seen).listOwn().stream().findFirst().orElse(null);
        var focus = Optional.ofNullable(newest)
                .flatMap(backup -> DataMove.findFocus(backup.host(), seen))
                .orElse(null);
        if (newest == null || focus == null) {
            return List.of(
                    new Cure.ByHand((lead + " I see no backup of mine on the hosts. " + V2_RESTORE_BY_HAND).strip()));
        }
        var host = newest.host();
        var lines = new ArrayList<String>();
        if (seen.data(host).filter(HostView.DataDirectory::hasMember).isPresent()) {
            lines.add(focus.moveAside(DataMove.findFreeLabel("before-backup", host, seen)));
        }
        lines.add(command("cp -anT", newest.path() + "/member", focus.dataDirectory() + "/member"));
        var why = (lead + " My newest backup is " + newest.words() + ", from " + Utc.day(newest.at()) + ".").strip();
        var cures = new ArrayList<>(new StopAdvice(host, seen)
                .before(why, "copy the backup into place, but do not start etcd. This deletes nothing.", lines));
        cures.add(RebuildCommands.offer(
                "Then rebuild the cluster from it. All writes since that backup will be lost.",
                new RebuildCommands(seen).recover(host)));
        return cures;
    }

    /// `lead` says why, in whole sentences. The advisor cannot check the file, so a person does.
    public static List<Cure> adviseRestore(String lead, ClusterState seen) {
        if (seen.lacks(Capability.SNAPSHOTS)) {
            return adviseV2Restore(lead, seen);
        }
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
                RebuildCommands.offer(
                        "Then restore it. All writes since that snapshot will be lost.",
                        new RebuildCommands(seen).withLostHosts(restore)));
    }
}
