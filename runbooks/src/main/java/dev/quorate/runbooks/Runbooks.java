package dev.quorate.runbooks;

import dev.quorate.core.plan.Runbook;
import dev.quorate.runbooks.care.Defragment;
import dev.quorate.runbooks.care.DefragmentMember;
import dev.quorate.runbooks.care.FreeSpace;
import dev.quorate.runbooks.care.RestartMember;
import dev.quorate.runbooks.care.RestartMembers;
import dev.quorate.runbooks.care.SaveBackup;
import dev.quorate.runbooks.care.StopMember;
import dev.quorate.runbooks.cure.FixOwner;
import dev.quorate.runbooks.cure.FixPeerUrl;
import dev.quorate.runbooks.cure.MountDisk;
import dev.quorate.runbooks.cure.MoveLeader;
import dev.quorate.runbooks.cure.StartMember;
import dev.quorate.runbooks.grow.AddMember;
import dev.quorate.runbooks.grow.AddMembers;
import dev.quorate.runbooks.grow.PromoteMember;
import dev.quorate.runbooks.grow.PromoteProxy;
import dev.quorate.runbooks.keys.RestoreKeys;
import dev.quorate.runbooks.keys.RevertKeys;
import dev.quorate.runbooks.move.MoveMember;
import dev.quorate.runbooks.recover.AcceptDataLoss;
import dev.quorate.runbooks.recover.RecoverCluster;
import dev.quorate.runbooks.recover.RestoreCluster;
import dev.quorate.runbooks.renew.RenewCertificates;
import dev.quorate.runbooks.replace.ReplaceMember;
import dev.quorate.runbooks.replace.ReplaceMembers;
import dev.quorate.runbooks.shrink.RemoveMember;
import java.util.List;

/// All operations, in the order in which help lists them.
public final class Runbooks {
    private Runbooks() {}

    public static List<Runbook> all() {
        return List.of(
                new ReplaceMember(),
                new ReplaceMembers(),
                new AddMember(),
                new AddMembers(),
                new PromoteMember(),
                new PromoteProxy(),
                new RemoveMember(),
                new MoveMember(),
                new RecoverCluster(),
                new RestoreCluster(),
                new RestoreKeys(),
                new RevertKeys(),
                new RestartMember(),
                new RestartMembers(),
                new SaveBackup(),
                new Defragment(),
                new DefragmentMember(),
                new FreeSpace(),
                new RenewCertificates(),
                new StartMember(),
                new StopMember(),
                new MountDisk(),
                new FixOwner(),
                new FixPeerUrl(),
                new MoveLeader(),
                new AcceptDataLoss());
    }
}
