package dev.quorate.core.plan;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Container;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.StartLock;
import dev.quorate.core.cluster.UnitCommands;
import dev.quorate.core.cluster.Url;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The exact commands and file contents that a person would type for an action. They are used for the full plan, for
/// `--json`, and to compare Quorate with manual work. Quorate never runs these lines: it calls etcd's API and sends
/// fixed scripts. `NEW_ID` stands for the id that the added member gets.
public final class Commands {
    private Commands() {}

    /// Returns the commands of a whole step: the action, then the check that proves it, with its wait. `via` is a
    /// healthy endpoint for etcdctl, and `generation` is that of the members.
    public static List<String> of(Step step, Url via, Generation generation) {
        var etcdctl = new EtcdctlCommands(via, generation);
        var commands = new ArrayList<>(step.changes() ? commandsForAction(step.action(), etcdctl) : List.<String>of());
        commands.addAll(commandsForCheck(step.after(), etcdctl));
        return commands;
    }

    /// Returns the step's commands, plus those for a start lock and for a WAL directory of its own.
    public static List<String> of(Plan plan, Step step, Url via) {
        var pod = step.effects().host().flatMap(plan::podOn);
        var onHost = step.action().as(Action.OnHost.class);
        if (pod.isPresent() && onHost.isPresent()) {
            var etcdctl = new EtcdctlCommands(via, plan.generation());
            return commandsInPod(PodCommands.inPlan(plan, pod.get(), false), onHost.get(), step.after(), etcdctl);
        }
        var commands = new ArrayList<String>();
        step.action()
                .as(Action.Starts.class)
                .filter(start -> plan.fingerprint().isLockedOn(start.host()))
                .ifPresent(start -> StartLock.liftCommands(start.unit())
                        .forEach(command -> commands.add(sudoOverSsh(start.host(), command))));
        for (var command : of(step, via, plan.generation())) {
            plan.focusOf(step)
                    .filter(focus -> !focus.walDirectory().isEmpty()
                            && command.matches("ssh \\S+ sudo ((mv|cp) .*/member .*|chown -hR .*/member)"))
                    .ifPresent(focus -> commands.add(command.replace("/restored/member ", "/restored/member/wal ")
                            .replace(focus.dataDirectory() + "/member", focus.walDirectory())));
            commands.add(command);
        }
        return commands;
    }

    /// Returns an action on a pod as lines of the script that Quorate prints when it may not change the pods. They call
    /// that script's functions. Empty if no tool can do the action.
    public static List<String> forPodScript(Plan plan, Action.OnHost action) {
        return plan.podOn(action.host())
                .map(pod -> PodCommands.inPlan(plan, pod, true).of(action))
                .orElse(List.of());
    }

    private static List<String> commandsInPod(
            PodCommands pod, Action.OnHost action, Check after, EtcdctlCommands etcdctl) {
        var own = pod.of(action);
        var ssh = sudoOverSsh(action.host(), "");
        return Stream.concat(
                        (own.isEmpty() ? commandsOnHost(action) : own).stream(),
                        commandsForCheck(after, etcdctl).stream())
                .map(line -> line.startsWith(ssh) ? pod.inHelper(line.substring(ssh.length()), "") : line)
                .toList();
    }

    private static List<String> commandsForCheck(Check check, EtcdctlCommands etcdctl) {
        return switch (check) {
            case Check.Anything _ -> List.of();
            case ClusterCheck.SnapshotSince _, DataCheck.HoldsMost _, DataCheck.NotOverruled _, DataCheck.Covered _ ->
                List.of();
            case PodCheck onPod ->
                List.of("kubectl -n " + onPod.pod().namespace() + " get pod "
                        + onPod.pod().name());
            case ClusterCheck.StillDown _,
                    DataCheck.DownWithoutMore _,
                    DataCheck.LossAccepted _,
                    ClusterCheck.Leads _,
                    ClusterCheck.LedByAnother _,
                    ClusterCheck.CaughtUp _ -> List.of(etcdctl.statusCommand());
            case ClusterCheck.Absent _, ClusterCheck.Joined _, ClusterCheck.Listed _, ClusterCheck.NobodyAt _ ->
                List.of(etcdctl.memberListCommand());
            case ClusterCheck.StandsAlone _, DataCheck.WritesAlone _, ClusterCheck.PeerUrlIs _ ->
                List.of(etcdctl.memberListCommand());
            case RecoveryCheck.DownWithMore _, RecoveryCheck.MayServe _, RecoveryCheck.ServesOrDenies _ ->
                List.of(etcdctl.statusCommand());
            case RecoveryCheck.StartedWith(var settings) -> commandsForCheck(settings, etcdctl);
            case CureCheck.ServesNobody _, CureCheck.SafeToStart _, CureCheck.NotAhead _, CureCheck.NeverJoined _ ->
                List.of(etcdctl.statusCommand());
            case CureCheck.Mounted(var host, var directory) -> List.of("ssh " + host + " findmnt " + directory);
            case SpaceCheck.MayBlock _,
                    SpaceCheck.Shrunk _,
                    SpaceCheck.BelowQuota _,
                    SpaceCheck.Replayed _,
                    SpaceCheck.FitsQuota _ -> List.of(etcdctl.statusCommand());
            case SpaceCheck.Compacted _ -> List.of();
            case SpaceCheck.Disarmed _ -> List.of(etcdctl.command("alarm list"));
            case SpaceCheck.TakesWrites _ -> List.of(etcdctl.command("lease grant 60"));
            case RestartCheck.ComesBack _, RestartCheck.Steady _ -> List.of(etcdctl.statusCommand());
            case RestartCheck.Resumed(var host, var unit) ->
                List.of(systemctlShow(host, unit, "LoadState,ActiveState"));
            case RestartCheck.DependentsRun run ->
                run.units().stream()
                        .map(unit -> systemctlShow(run.host(), escapeForSshShell(unit), "ActiveState"))
                        .toList();
            case CureCheck.OwnedBy _, CertificateCheck _, VolumeCheck _ -> List.of();
            case ClusterCheck.NoneAnswers _ -> List.of(etcdctl.pingCommand());
            case HostCheck.Enabled(var host, var unit, _) ->
                List.of("ssh " + host + " systemctl is-enabled " + unit);
            case HostCheck.DataEntry(var host, var directory, _) -> asRoot(host, "ls -A " + directory);
            case HostCheck.Runs(var host, var unit) -> List.of(systemctlShow(host, unit, "ActiveState,MainPID"));
            case HostCheck.HoldsLog(var host, var directory, _) ->
                asRoot(host, "ls -A " + directory + "/member/wal");
            case ClusterCheck.AllHealthy _,
                    RecoveryCheck.AllBack _,
                    RecoveryCheck.Reached _,
                    ClusterCheck.HealthyVoters _ -> List.of(etcdctl.healthCommand());
            case DataCheck.SameData _, DataCheck.OutsideMajority _ -> List.of(etcdctl.hashCommand());
            case DataCheck.LogCommitted _,
                    RecoveryCheck.Reproducible _,
                    RecoveryCheck.SelfPromoted _,
                    RecoveryCheck.FurthestOfSide _ -> List.of();
            case DataCheck.NotCorrupt _, RecoveryCheck.NoOldAlarm _ -> List.of(etcdctl.command("alarm list"));
            case HostCheck.Fenced(var host, var unit) ->
                List.of(systemctlShow(host, unit, "LoadState,ActiveState,MainPID"));
            case HostCheck.Unmasked(var host, var unit) -> List.of(systemctlShow(host, unit, "LoadState"));
            case HostCheck.Cleared(var host, var unit) -> List.of(systemctlShow(host, unit, "LoadState,DropInPaths"));
            case HostCheck.NoData(var host, var directory) -> asRoot(host, "ls -A " + directory);
            case HostCheck.NothingAside(var host, var directory, _) -> asRoot(host, "ls -A " + directory);
            case HostCheck.DropInOnDisk(var host, var path, _) -> List.of("ssh " + host + " sha256sum " + path);
            case HostCheck.StartLocked(var host, var unit) -> List.of("ssh " + host + " cat " + StartLock.path(unit));
            case HostCheck.RivalManifest(var host, _, _) -> asRoot(host, "ls " + Container.MANIFESTS);
            case HostCheck.DropInGone(var host, var path) -> List.of("ssh " + host + " test ! -e " + path);
            case HostCheck.Computed(var host, var unit, _, _, _, _) -> showUnitSettings(host, unit);
            case ClusterCheck.Answers(var host, _, _) ->
                List.of("until curl -fsm 2 " + etcdctl.via().scheme() + "://" + host + ":"
                        + etcdctl.via().port() + "/health; do sleep 0.05; done");
            case HostCheck.RestartsFromLog(var host, _, _, var settings) ->
                List.of(
                        sudoOverSsh(host, "systemctl cat " + settings.unit()),
                        systemctlShow(host, settings.unit(), "DropInPaths,NeedDaemonReload,Environment,ExecStart"));
        };
    }

    private static List<String> showUnitSettings(Address host, String unit) {
        return List.of(
                "ssh " + host + " journalctl -q _PID=1 -u " + unit + " -n 20",
                systemctlShow(host, unit, "DropInPaths,NeedDaemonReload,Environment,ExecStart"));
    }

    private static String systemctlShow(Address host, String unit, String properties) {
        return "ssh " + host + " systemctl show " + unit + " -p " + properties;
    }

    private static List<String> commandsForAction(Action action, EtcdctlCommands etcdctl) {
        return switch (action) {
            case Action.Look _ -> List.of(etcdctl.statusCommand());
            case Action.SaveSnapshot(var from, var file) ->
                List.of(new EtcdctlCommands(from, etcdctl.generation()).command("snapshot save " + file));
            case Action.MoveLeader(_, var to) -> List.of(etcdctl.command("move-leader " + to));
            case Action.RemoveMember(var id) -> List.of(etcdctl.command("member remove " + id));
            case Action.AddLearner(var url) -> List.of(etcdctl.command("member add --learner NEW --peer-urls=" + url));
            case Action.AddVoter(var url) -> List.of(etcdctl.memberAddCommand("NEW", url));
            case Action.UpdatePeerUrl(var id, var url) -> List.of(etcdctl.memberUpdateCommand(id, url));
            case Action.Promote _ -> List.of(etcdctl.command("member promote NEW_ID"));
            case Action.Compact(var at, var revision) ->
                List.of(new EtcdctlCommands(at, etcdctl.generation())
                        .command("--command-timeout=30m compaction --physical " + revision));
            case Action.Defragment one ->
                List.of(new EtcdctlCommands(one.endpoint(), etcdctl.generation())
                        .command("--command-timeout=30m defrag"));
            case Action.DisarmCorrupt _, Action.DisarmAlarms _, Action.DisarmNoSpace _ ->
                List.of(etcdctl.command("alarm disarm"));
            case Action.RemoveAdded _ -> List.of(etcdctl.command("member remove NEW_ID"));
            case Action.OnHost onHost -> commandsOnHost(onHost);
        };
    }

    private static List<String> commandsOnHost(Action.OnHost action) {
        var at = action.host();
        return switch (action) {
            case Action.Disable(_, var unit)
            when Container.isKubelet(unit) ->
                asRoot(at, "mv -T --backup=numbered " + Container.MANIFEST + " " + Container.PARKED);
            case Action.Enable(_, var unit)
            when Container.isKubelet(unit) -> asRoot(at, "mv -nT " + Container.PARKED + " " + Container.MANIFEST);
            case Action.RemoveDropIn(_, var unit, var path)
            when Container.isKubelet(unit) -> asRoot(at, "umount " + Container.MANIFEST, "rm -f " + path);
            case Action.Fence(_, var unit) -> stopCommands(at, unit);
            case Action.StopMember(_, var unit, _) -> stopCommands(at, unit);
            case Action.UnmaskAndStart(_, var unit) ->
                asRoot(at, Mask.unmaskCommand(unit), "systemctl daemon-reload", "systemctl start --no-block " + unit);
            case Action.SetAside(_, var directory, var suffix) ->
                asRoot(
                        at,
                        "mv -T " + directory + "/member " + directory + "/member." + suffix,
                        "mv -T " + directory + "/proxy " + directory + "/proxy." + suffix);
            case Action.PutBack(_, var directory, var suffix) ->
                asRoot(
                        at,
                        "mv -T " + directory + "/member." + suffix + " " + directory + "/member",
                        "mv -T " + directory + "/proxy." + suffix + " " + directory + "/proxy");
            case Action.WriteDropIn(_, _, var path, var content) ->
                List.of(sudoOverSsh(at, "install -D -m 0644 /dev/stdin " + path) + " <<'END'\n" + content + "END");
            case Action.RemoveDropIn(_, _, var path) -> asRoot(at, "rm -f " + path);
            case Action.UnmaskAndReload(_, var unit) ->
                asRoot(
                        at,
                        Mask.unmaskCommand(unit),
                        "systemctl daemon-reload",
                        "systemd-analyze verify --man=no " + unit);
            case Action.Mount(_, var directory, var byUnit) ->
                asRoot(at, (byUnit ? "systemctl start " : "mount ") + directory);
            case Action.ChangeOwner(_, var directory, var owner) ->
                asRoot(at, "chown -h " + owner + ": " + directory, "chown -hR " + owner + ": " + directory + "/member");
            case Action.StartDependents(_, var units, _) ->
                units.stream()
                        .map(unit -> sudoOverSsh(
                                at,
                                "systemctl start --no-block " + UnitCommands.ONLY_THIS_UNIT + " "
                                        + escapeForSshShell(unit)))
                        .toList();
            case Action.Reload _ -> asRoot(at, "systemctl daemon-reload");
            case Action.Starts start -> asRoot(at, "systemctl start --no-block " + start.unit());
            case Action.WriteSettings(_, var path, var owner, var content) ->
                List.of(sudoOverSsh(at, "install -D -m 0600 -o " + owner + " /dev/stdin " + path) + " <<'END'\n"
                        + SettingsRedactor.redact(content) + "END");
            case Action.MoveManifest(_, var from, var to) ->
                asRoot(at, "mv -nT " + escapeForSshShell(from) + " " + escapeForSshShell(to));
            case Action.RemoveSettings(_, var path) -> asRoot(at, "rm -f " + path);
            case Action.LockStart locking ->
                List.of(sudoOverSsh(at, "sh") + " <<'END'\n"
                        + String.join("\n", locking.lock().commands()) + "\nEND");
            case Action.Disable(_, var unit) -> asRoot(at, "systemctl disable " + unit);
            case Action.Enable(_, var unit) -> asRoot(at, "systemctl enable " + unit);
            case Action.CopyData(_, var directory, var suffix) ->
                asRoot(
                        at,
                        "cp -aT " + directory + "/member " + directory + "/member." + suffix,
                        "find " + directory + "/member." + suffix + " -type f -exec cksum {} +");
            case Action.CommitLog(_, var directory) ->
                List.of("# no tool of etcd does this: append one HardState record, with the last index as its commit,"
                        + " to the last file in "
                        + directory + "/member/wal on " + at);
            case Action.BackUpData(_, var directory, var suffix) ->
                asRoot(
                        at,
                        "etcdctl backup --data-dir " + directory + " --backup-dir " + directory + "/backup." + suffix,
                        "find " + directory + "/backup." + suffix + " -type f -exec sha256sum {} +");
            case Action.SendSnapshot(_, var file, _, var directory, var name) ->
                List.of("ssh " + at + " sudo install -m 0600 /dev/stdin " + directory + "/" + name + " < " + file);
            case Action.RestoreData made -> restoreCommands(made);
            case PodAction onPod -> new PodCommands(onPod.pod(), Optional.empty(), false).of(onPod);
            case Action.OnCertificates certificates -> CertificateCommands.of(certificates);
        };
    }

    private static List<String> restoreCommands(Action.RestoreData made) {
        var data = made.dataDirectory();
        var fresh = data + "/restored";
        var restore = restoreProgram(made) + " " + String.join(" ", made.arguments(fresh));
        var chown = "chown -R " + made.owner() + " " + fresh;
        return asRoot(made.host(), restore, chown, "mv -T " + fresh + "/member " + data + "/member");
    }

    private static List<String> stopCommands(Address at, String unit) {
        var commands = new ArrayList<>(List.of(Mask.maskCommand(unit), UnitCommands.RELOAD));
        commands.addAll(UnitCommands.stop(unit));
        return commands.stream().map(command -> sudoOverSsh(at, command)).toList();
    }

    /// Escapes what the local shell, or the one behind ssh, would interpret.
    private static String escapeForSshShell(String path) {
        return path.replaceAll("[\\p{Punct} &&[^/._+:@-]]", "\\\\\\\\\\\\$0");
    }

    private static String sudoOverSsh(Address at, String command) {
        return "ssh " + at + " sudo " + command;
    }

    private static List<String> asRoot(Address at, String... commands) {
        return Stream.of(commands).map(command -> sudoOverSsh(at, command)).toList();
    }

    /// `program` is either a program on the host or `ENGINE:IMAGE#TOOL`.
    private static String restoreProgram(Action.RestoreData made) {
        var parts = made.program().replaceFirst(":", "#").split("#", -1);
        var data = made.dataDirectory();
        if (parts.length < 3) {
            return "env ETCDCTL_API=3 " + made.program();
        }
        return parts[0].equals("ctr")
                ? "ctr -n k8s.io run --rm --mount type=bind,src=" + data + ",dst=" + data + ",options=rbind:rw "
                        + parts[1] + " restore " + parts[2]
                : parts[0] + " run --rm --network=none -v " + data + ":" + data + " --entrypoint=" + parts[2] + " "
                        + parts[1];
    }
}
