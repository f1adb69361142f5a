package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.CureCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.text.Sha256;
import java.util.ArrayList;
import java.util.List;

/// General-purpose steps that work on one host.
public final class HostSteps {
    private HostSteps() {}

    public static Step stopAndMask(EtcdHost place, Risk risk, Check before) {
        return stopAndMask(place, risk, before, restartUndo(place));
    }

    /// Like `stopAndMask`, but an undo leaves etcd stopped: next to the others it would lose the data that only it
    /// has.
    public static Step holdStopped(EtcdHost place, Risk risk, Check before) {
        return stopAndMask(place, risk, before, place.hasParkedManifest() ? restartUndo(place) : unmaskOnlyUndo(place));
    }

    private static Step stopAndMask(EtcdHost place, Risk risk, Check before, Undo undo) {
        var at = place.address();
        var unit = place.unit().name();
        return new Step(
                place.launcher().stopTitle(),
                risk,
                at.value(),
                before,
                new Action.Fence(at, unit),
                new HostCheck.Fenced(at, unit),
                undo,
                30);
    }

    /// Restarts an etcd that still runs with removed settings, so that it uses its current ones. Its log then begins
    /// at a snapshot, so that joining members get its database instead of its log.
    public static List<Step> restartWithCurrentSettings(EtcdHost place, Check serves) {
        var at = place.address();
        var unit = place.unit().name();
        var startAgain =
                new Undo.By("start etcd on " + at + " again", List.of(new Action.UnmaskAndStart(at, unit)), serves);
        return List.of(
                new Step(
                        "Stop " + unit + " on " + at + " to drop its temporary settings",
                        Risk.DISASTER,
                        at.value(),
                        serves,
                        new Action.Fence(at, unit),
                        new HostCheck.Fenced(at, unit),
                        startAgain,
                        60),
                new Step(
                        "Start " + unit + " on " + at + " with its usual settings",
                        Risk.DISASTER,
                        at.value(),
                        new Check.Anything(),
                        new Action.UnmaskAndStart(at, unit),
                        serves,
                        new Undo.NotNeeded(),
                        120));
    }

    /// Stops and masks the unit of a member that is still voting.
    public static Step stopVoter(EtcdHost place, Member member, Check before) {
        return stopVoter(place, member, before, Risk.CHANGING);
    }

    public static Step stopVoter(EtcdHost place, Member member, Check before, Risk risk) {
        var at = place.address();
        var unit = place.unit().name();
        return new Step(
                "Stop and mask " + unit + " on " + at,
                risk,
                at.value(),
                before,
                new Action.StopMember(at, unit, member.id()),
                new HostCheck.Fenced(at, unit),
                restartUndo(place),
                30);
    }

    /// Locks the start of a masked etcd. The undo of its stop lifts the lock if it starts etcd.
    public static Step lockStart(EtcdHost place, StartLock.Reason reason, Risk risk) {
        var at = place.address();
        var unit = place.unit().name();
        return new Step(
                "Lock the start of etcd on " + at,
                risk,
                at.value(),
                new HostCheck.Fenced(at, unit),
                new Action.LockStart(at, unit, reason),
                new HostCheck.StartLocked(at, unit),
                place.launcher().undoLock(reason),
                30);
    }

    public static Step startEtcd(EtcdHost place, Url peerUrl, Risk risk, Check before, Check after, int waitSeconds) {
        var at = place.address();
        var unit = place.unit().name();
        return new Step(
                "Start " + unit + " on " + at,
                risk,
                at.value(),
                before,
                new Action.Start(at, unit, peerUrl),
                after,
                new Undo.NotNeeded(),
                waitSeconds);
    }

    /// An observation at undo time decides whether etcd is really started: never next to a cluster that lacks its
    /// data.
    private static Undo restartUndo(EtcdHost place) {
        var at = place.address();
        var unit = place.unit().name();
        var hasLog = place.wal().isPresent();
        return place.restartsOnUndo() || place.hasParkedManifest()
                ? new Undo.By(
                        hasLog ? "start etcd on " + at + " again, if that is safe" : "start etcd on " + at + " again",
                        List.of(new Action.UnmaskAndStart(at, unit)),
                        new HostCheck.Unmasked(at, unit))
                : unmaskOnlyUndo(place);
    }

    private static Undo unmaskOnlyUndo(EtcdHost place) {
        var at = place.address();
        var unit = place.unit().name();
        return new Undo.By(
                "unmask " + unit + " on " + at + " and leave it stopped",
                List.of(new Action.UnmaskAndReload(at, unit)),
                new HostCheck.Unmasked(at, unit));
    }

    public static Step moveDataAside(EtcdHost place, String suffix, Risk risk) {
        return moveDataAside(place.launcher(), suffix, risk);
    }

    public static Step moveDataAside(Launcher place, String suffix, Risk risk) {
        var at = place.address();
        var data = place.dataDirectory();
        var putBack = new Undo.By(
                "move the data on " + at + " back",
                List.of(new Action.PutBack(at, data, suffix)),
                new HostCheck.NothingAside(at, data, suffix));

        return new Step(
                "Move the data in " + data + " aside on " + at,
                risk,
                at.value(),
                place.stoppedCheck(),
                new Action.SetAside(at, data, suffix),
                new HostCheck.NoData(at, data),
                putBack,
                30);
    }

    /// Gives the data directory of a stopped etcd to its user, as is needed after a copy or a restore by root.
    public static List<Step> changeOwnerIfWrong(EtcdHost place, Risk risk) {
        return place.wrongDataOwners().isEmpty() ? List.of() : changeOwner(place, risk);
    }

    /// Like `changeOwnerIfWrong`, for files that are not in place yet. An etcd that runs as root needs no such step.
    public static List<Step> changeOwner(EtcdHost place, Risk risk) {
        var at = place.address();
        var user = place.unit().user();
        if (user.isEmpty() || user.equals("root")) {
            return List.of();
        }
        return List.of(new Step(
                "Change the owner of " + place.dataDirectory() + " on " + at + " to " + user,
                risk,
                at.value(),
                new HostCheck.Fenced(at, place.unit().name()),
                new Action.ChangeOwner(at, place.dataDirectory(), user),
                new CureCheck.OwnedBy(at, user),
                new Undo.NotNeeded(),
                120));
    }

    /// A copy changes nothing that is there, so there is nothing to undo; it stays until somebody deletes it.
    public static Step copyData(Launcher place, String suffix, Risk risk) {
        var at = place.address();
        var data = place.dataDirectory();
        return new Step(
                "Back up " + data + "/member on " + at,
                risk,
                at.value(),
                place.stoppedCheck(),
                new Action.CopyData(at, data, suffix),
                copyExists(place, suffix),
                new Undo.NotNeeded(),
                1800);
    }

    /// The file of checksums gets its name last, when the copy is verified and on disk.
    public static Check copyExists(Launcher place, String suffix) {
        return new HostCheck.DataEntry(place.address(), place.dataDirectory(), "member." + suffix + ".cksum");
    }

    /// Makes an etcd 2 backup. Like a copy, it changes no existing data.
    public static Step backUpV2Data(EtcdHost place, String suffix, Check before, Risk risk) {
        var at = place.address();
        var data = place.dataDirectory();
        return new Step(
                "Back up the v2 data on " + at + " with etcdctl backup",
                risk,
                at.value(),
                before,
                new Action.BackUpData(at, data, suffix),
                new HostCheck.DataEntry(at, data, "backup." + suffix + ".sha256"),
                new Undo.NotNeeded(),
                1800);
    }

    private static Step writeSettings(EtcdHost place, UnitOverrides.SettingsFile file, Risk risk) {
        var at = place.address();
        return new Step(
                "Write a temporary settings file on " + at,
                risk,
                at.value(),
                new HostCheck.Fenced(at, place.unit().name()),
                new Action.WriteSettings(at, file.path(), file.owner(), file.content()),
                new HostCheck.DropInOnDisk(at, file.path(), Sha256.of(file.content())),
                new Undo.By(
                        "delete the settings file on " + at,
                        List.of(new Action.RemoveSettings(at, file.path())),
                        new HostCheck.DropInGone(at, file.path())),
                30);
    }

    private static Step writeDropIn(EtcdHost place, UnitOverrides overrides, Risk risk) {
        var at = place.address();
        var unit = place.unit().name();
        return new Step(
                "Write a temporary drop-in on " + at,
                risk,
                at.value(),
                new HostCheck.Fenced(at, unit),
                new Action.WriteDropIn(at, unit, overrides.path(), overrides.content()),
                new HostCheck.DropInOnDisk(at, overrides.path(), Sha256.of(overrides.content())),
                new Undo.By(
                        "delete the drop-in on " + at,
                        // If the undo of the start was skipped, nothing else makes systemd forget these settings.
                        List.of(new Action.RemoveDropIn(at, unit, overrides.path()), new Action.Reload(at, unit)),
                        new HostCheck.DropInGone(at, overrides.path())),
                30);
    }

    private static Step unmask(EtcdHost place, String titleEnd, Check before, Check after, Risk risk) {
        var at = place.address();
        var unit = place.unit().name();
        return new Step(
                "Unmask " + unit + " on " + at + titleEnd,
                risk,
                at.value(),
                before,
                new Action.UnmaskAndReload(at, unit),
                after,
                new Undo.By(
                        "mask " + unit + " on " + at + " again",
                        List.of(new Action.Fence(at, unit)),
                        new HostCheck.Fenced(at, unit)),
                30);
    }

    /// Installs the override and verifies what systemd computes from it. `before` is checked before the mask is
    /// lifted.
    public static List<Step> installOverride(EtcdHost place, UnitOverrides overrides, Check before, Risk risk) {
        var steps = new ArrayList<Step>();
        overrides.companion().ifPresent(file -> steps.add(writeSettings(place, file, risk)));
        steps.add(writeDropIn(place, overrides, risk));
        steps.add(unmask(place, " and check its settings", before, overrides.computed(), risk));
        return steps;
    }

    /// Unmasks the unit without any override, and verifies that systemd computes the original settings.
    public static Step unmaskUnchanged(EtcdHost place, Check before, Risk risk) {
        return unmask(place, "", before, originalSettings(place), risk);
    }

    /// Like `unmaskUnchanged`, but the unit stays unmasked if later steps are undone.
    public static Step unmaskWithoutUndo(EtcdHost place, Check before, Risk risk) {
        return unmaskUnchanged(place, before, risk).forGood();
    }

    /// Removes the override and verifies that systemd computes the original settings. `before` is checked first.
    public static List<Step> removeOverride(EtcdHost place, UnitOverrides overrides, Check before, Risk risk) {
        var steps = new ArrayList<Step>();
        steps.add(removeDropIn(place, overrides, before, risk));
        overrides.companion().ifPresent(file -> steps.add(removeSettings(place, file, risk)));
        steps.add(reloadSystemd(place, new HostCheck.DropInGone(place.address(), overrides.path()), risk));
        return steps;
    }

    /// Stops an etcd that `serves`, removes the override, and ends with `start`. None of these steps has an undo.
    static List<Step> restartWithoutOverride(EtcdHost place, UnitOverrides overrides, Check serves, Step start) {
        var at = place.address();
        var risk = start.risk();
        var steps = new ArrayList<>(List.of(stopAndMask(place, risk, serves).forGood()));
        steps.add(removeDropIn(
                place, overrides, new HostCheck.Fenced(at, place.unit().name()), risk));
        overrides.companion().ifPresent(file -> steps.add(removeSettings(place, file, risk)));
        steps.add(unmaskWithoutUndo(place, new HostCheck.DropInGone(at, overrides.path()), risk));
        steps.add(start);
        return steps;
    }

    /// Starts an etcd that the same plan has started and stopped before.
    static Step startAgain(EtcdHost place, String title, Url peerUrl, Check serves, Risk risk) {
        var at = place.address();
        var start = new Action.Start(at, place.unit().name(), peerUrl);
        return new Step(title, risk, at.value(), new Check.Anything(), start, serves, new Undo.NotNeeded(), 250);
    }

    private static Step removeDropIn(EtcdHost place, UnitOverrides overrides, Check before, Risk risk) {
        var at = place.address();
        return new Step(
                "Remove the drop-in on " + at,
                risk,
                at.value(),
                before,
                new Action.RemoveDropIn(at, place.unit().name(), overrides.path()),
                new HostCheck.DropInGone(at, overrides.path()),
                new Undo.NotNeeded(),
                30);
    }

    private static Step removeSettings(EtcdHost place, UnitOverrides.SettingsFile file, Risk risk) {
        var at = place.address();
        return new Step(
                "Remove the settings file on " + at,
                risk,
                at.value(),
                new Check.Anything(),
                new Action.RemoveSettings(at, file.path()),
                new HostCheck.DropInGone(at, file.path()),
                new Undo.NotNeeded(),
                30);
    }

    private static Step reloadSystemd(EtcdHost place, Check before, Risk risk) {
        var at = place.address();
        return new Step(
                "Reload systemd on " + at,
                risk,
                at.value(),
                before,
                new Action.Reload(at, place.unit().name()),
                originalSettings(place),
                new Undo.NotNeeded(),
                30);
    }

    public static Step verifyNextStart(EtcdHost place, Url peerUrl, ClusterId cluster) {
        var at = place.address();
        var rejoins = new HostCheck.RestartsFromLog(at, peerUrl, cluster, originalSettings(place));
        return VerifySteps.waitUntil(at.value(), "Verify that " + at + " will rejoin after a restart", rejoins, 30);
    }

    public static Step enableUnit(EtcdHost place) {
        return setEnabled(place, true, Risk.CHANGING);
    }

    /// Keeps a boot from bringing back a removed member. It must come before the mask, which hides whether a
    /// boot would start the unit.
    public static Step disableUnit(EtcdHost place, Risk risk) {
        return setEnabled(place, false, risk);
    }

    private static Step setEnabled(EtcdHost place, boolean enabled, Risk risk) {
        var at = place.address();
        var unit = place.unit().name();
        Action enable = new Action.Enable(at, unit);
        Action disable = new Action.Disable(at, unit);
        return new Step(
                place.launcher().bootTitle(enabled),
                risk,
                at.value(),
                new Check.Anything(),
                enabled ? enable : disable,
                new HostCheck.Enabled(at, unit, enabled),
                new Undo.By(
                        (enabled ? "disable" : "enable") + " etcd on " + at,
                        List.of(enabled ? disable : enable),
                        new HostCheck.Enabled(at, unit, !enabled)),
                30);
    }

    /// The settings as they were before anything was touched.
    private static HostCheck.Computed originalSettings(EtcdHost place) {
        return HostCheck.Computed.asIs(place.address(), place.unit());
    }
}
