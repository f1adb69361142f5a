package dev.quorate.core.shell;

import static dev.quorate.core.plan.HostShell.asRoot;
import static dev.quorate.core.plan.HostShell.command;
import static dev.quorate.core.plan.HostShell.sudo;
import static dev.quorate.core.plan.HostShell.withInput;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.hosts.UnitCommands;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.ExecStartEdit;
import dev.quorate.core.plan.HostShell;
import dev.quorate.core.plan.Mask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.SettingsRedactor;
import dev.quorate.core.plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The commands and file contents that a person would type for an action. They are used for the full plan, for
/// `--json`, and for a [PlanScript]. Quorate never runs these lines: it calls etcd's API and sends fixed
/// scripts.
public final class Commands {

    private Commands() {}

    /// Returns the step's commands, plus those for a start lock and for a WAL directory of its own. Another member
    /// takes the place of `via` while that one does not serve.
    public static List<String> of(Plan plan, Step step, Url via) {
        var number = Math.max(1, plan.steps().indexOf(step) + 1);
        var ports = PublishedPorts.of(plan);
        var first = plan.start().seats().stream()
                .findFirst()
                .flatMap(ports::findEndpoint)
                .orElse(via);
        var endpoints = StepEndpoints.at(
                plan,
                number,
                first,
                seat -> ports.findEndpoint(seat).orElse(StepEndpoints.like(via).apply(seat)));
        var pod = step.effects().host().flatMap(plan::podOn);
        var onHost = step.action().as(Action.OnHost.class);
        if (pod.isEmpty() || onHost.isEmpty()) {
            return withCheck(forAction(plan, step, endpoints.via()), step, endpoints, plan.generation()).stream()
                    .map(line -> ports.replaceClusterFlag(line, plan.membersAfter(number)))
                    .toList();
        }
        var inPod = PodCommands.inPlan(plan, pod.get(), false);
        var own = inPod.of(onHost.get());
        var ssh = sudo(onHost.get().host(), "");
        return withCheck(
                        own.isEmpty() ? commandsOnHost(onHost.get(), "", plan.steps()) : own,
                        step,
                        endpoints,
                        plan.generation())
                .stream()
                .map(line -> line.startsWith(ssh) ? inPod.inHelper(line.substring(ssh.length()), "") : line)
                .toList();
    }

    /// Returns an action on a pod as lines of the script that Quorate prints when it may not change the pods. They call
    /// that script's functions. Empty if no tool can do the action.
    public static List<String> forPodScript(Plan plan, Action.OnHost action) {
        return plan.podOn(action.host())
                .map(pod -> PodCommands.inPlan(plan, pod, true).of(action))
                .orElse(List.of());
    }

    /// Returns the commands that change something, for a step on the cluster or on a machine.
    static List<String> forAction(Plan plan, Step step, Url via) {
        var onHost = step.action().as(Action.OnHost.class);
        if (onHost.isPresent()) {
            return forHostAction(plan, step, onHost.get());
        }
        return step.changes()
                ? commandsForAction(step.action(), new EtcdctlCommands(via, plan.generation()), plan.steps())
                : List.of();
    }

    static List<String> forHostAction(Plan plan, Step step, Action.OnHost action) {
        var commands = new ArrayList<String>();
        action.as(Action.Starts.class)
                .filter(start -> plan.fingerprint().isLockedOn(start.host()))
                .ifPresent(
                        start -> commands.addAll(asRoot(start.host(), StartLock.liftCommandsIfLocked(start.unit()))));
        commands.addAll(commandsOnHost(
                action, plan.focusOf(step).map(HostFocus::walDirectory).orElse(""), plan.steps()));
        return commands;
    }

    private static List<String> withCheck(
            List<String> action, Step step, StepEndpoints endpoints, Generation generation) {
        var readings = new CheckCommands(endpoints, generation).of(step.after());
        return Stream.concat(action.stream(), readings.stream().map(CheckCommands.Reading::command))
                .toList();
    }

    private static List<String> commandsForAction(Action action, EtcdctlCommands etcdctl, List<Step> steps) {
        return switch (action) {
            case Action.Look _ -> List.of(etcdctl.statusCommand());
            case Action.SaveSnapshot(var from, var file) ->
                List.of(new EtcdctlCommands(from, etcdctl.generation()).command(command("snapshot save", file)));
            case Action.MoveLeader(_, var to) -> List.of(etcdctl.command("move-leader " + to));
            case Action.RemoveMember(var id) -> List.of(etcdctl.command("member remove " + id));
            case Action.AddLearner(var url) -> List.of(etcdctl.command("member add --learner NEW --peer-urls=" + url));
            case Action.AddVoter(var url) -> List.of(etcdctl.memberAddCommand("NEW", url));
            case Action.UpdatePeerUrl(var id, var url) -> List.of(etcdctl.memberUpdateCommand(id, url));
            case Action.Promote(var url) -> List.of(etcdctl.command("member promote " + etcdctl.lookUpId(url)));
            case Action.RestoreKeys(var path, var sha256, _) ->
                List.of(
                        "# for each key in " + path + " (sha256 " + sha256 + "), in a transaction:",
                        "# if mod(KEY) = 0, then put KEY VALUE");
            case Action.RemoveRestoredKeys _ ->
                List.of("# for each key that was written: if mod(KEY) is still that write, then del KEY,"
                        + " unless it holds a Kubernetes object");
            case Action.RevertKeys(var path, var sha256, _) ->
                List.of(
                        "# for each key in " + path + " (sha256 " + sha256 + "), in a transaction:",
                        "# if mod(KEY) is still the one in the file, then put KEY VALUE, or del KEY");
            case Action.UndoRevertedKeys _ ->
                List.of("# for each key that was changed: if mod(KEY) is still that change, then put back what it"
                        + " replaced");
            case Action.Compact(var at, var revision) ->
                List.of(new EtcdctlCommands(at, etcdctl.generation())
                        .command("--command-timeout=30m compaction --physical " + revision));
            case Action.Defragment one ->
                List.of(new EtcdctlCommands(one.endpoint(), etcdctl.generation())
                        .command("--command-timeout=30m defrag"));
            case Action.DisarmCorrupt _, Action.DisarmAlarms _, Action.DisarmNoSpace _ ->
                List.of(etcdctl.command("alarm disarm"));
            case Action.RemoveAdded(var url) -> List.of(etcdctl.command("member remove " + etcdctl.lookUpId(url)));
            case Action.OnHost onHost -> commandsOnHost(onHost, "", steps);
        };
    }

    /// `wal` is the directory of the log, or empty if the log is in the data directory. `steps` are the plan's.
    private static List<String> commandsOnHost(Action.OnHost action, String wal, List<Step> steps) {
        var at = action.host();
        return switch (action) {
            case Action.Disable(_, var unit)
            when Container.isKubelet(unit) -> asRoot(at, UnitCommands.PARK_MANIFEST);
            case Action.Enable(_, var unit)
            when Container.isKubelet(unit) -> asRoot(at, StartLock.liftCommandsIfLocked(unit));
            case Action.RemoveDropIn(_, var unit, var path)
            when Container.isKubelet(unit) ->
                asRoot(
                        at,
                        command("while grep -q", " " + Container.MANIFEST + " ") + " /proc/self/mountinfo; do umount "
                                + Container.MANIFEST + "; done",
                        command("rm -f", path));
            case Action.Fence(_, var unit) -> stopCommands(at, unit);
            case Action.StopMember(_, var unit, _) -> stopCommands(at, unit);
            case Action.UnmaskAndStart(_, var unit) ->
                asRoot(at, Mask.unmaskCommand(unit), UnitCommands.RELOAD, "systemctl start --no-block " + unit);
            case Action.SetAside(_, var directory, var suffix) ->
                asRoot(at, rename(directory, wal, "", "." + suffix));
            case Action.PutBack(_, var directory, var suffix) ->
                asRoot(at, rename(directory, wal, "." + suffix, ""));
            case Action.WriteDropIn write ->
                List.of(withInput(
                        at,
                        command("install -D -m 0644 /dev/stdin", write.path()),
                        ExecStartEdit.of(write, steps)
                                .map(ExecStartEdit::describeDropIn)
                                .orElse(write.content())));
            case Action.RemoveDropIn(_, _, var path) -> asRoot(at, command("rm -f", path));
            case Action.UnmaskAndReload(_, var unit) ->
                List.of(
                        sudo(at, Mask.unmaskCommand(unit)),
                        sudo(at, UnitCommands.RELOAD),
                        sudo(at, "systemd-analyze verify --man=no " + unit) + " || true");
            case Action.Mount(_, var directory, var byUnit) ->
                asRoot(at, command(byUnit ? "systemctl start" : "mount", directory));
            case Action.ChangeOwner(_, var directory, var owner) ->
                asRoot(
                        at,
                        Stream.concat(
                                        Stream.of(command("chown -h", owner + ":", directory)),
                                        listData(directory, wal)
                                                .map(path -> ifExists(path, "chown -hR", owner + ":", path)))
                                .toList());
            case Action.StartDependents(_, var units, _) ->
                units.stream()
                        .map(unit -> sudo(at, command("systemctl start --no-block", UnitCommands.ONLY_THIS_UNIT, unit)))
                        .toList();
            case Action.Reload _ -> asRoot(at, UnitCommands.RELOAD);
            // After a crash loop, systemd would refuse the start. It cannot reset a unit that it has not loaded.
            case Action.Starts start ->
                List.of(
                        sudo(at, "systemctl reset-failed " + start.unit()) + " || true",
                        sudo(at, "systemctl start --no-block " + start.unit()));
            case Action.WriteSettings(_, var path, var owner, var content) ->
                List.of(withInput(
                        at,
                        command("install -D -m 0600 -o", owner, "/dev/stdin", path),
                        SettingsRedactor.redact(content)));
            case Action.MoveManifest(_, var from, var to) -> asRoot(at, command("mv -nT", from, to));
            case Action.RemoveSettings(_, var path) -> asRoot(at, command("rm -f", path));
            case Action.LockStart locking -> asRoot(at, locking.lock().commands());
            case Action.Disable(_, var unit) -> asRoot(at, "systemctl disable " + unit);
            case Action.Enable(_, var unit) -> asRoot(at, "systemctl enable " + unit);
            case Action.CopyData(_, var directory, var suffix) -> asRoot(at, copyData(directory, wal, suffix));
            case Action.CommitLog(_, var directory) ->
                List.of("# no tool of etcd does this: append one HardState record, with the last index as its commit,"
                        + " to the last file in "
                        + directory + "/member/wal on " + at);
            case Action.BackUpData(_, var directory, var suffix) ->
                asRoot(
                        at,
                        command(
                                "etcdctl backup --data-dir",
                                directory,
                                "--backup-dir",
                                directory + "/backup." + suffix),
                        command("find", directory + "/backup." + suffix)
                                + command(
                                        " -type f -exec sha256sum {} + >",
                                        directory + "/backup." + suffix + ".sha256"));
            case Action.SendSnapshot send -> List.of(sudo(at, receive(send)) + command(" <", send.fileName()));
            case Action.RestoreData made ->
                asRoot(at, restore(made, wal, HostShell.tool(made.program(), List.of(made.dataDirectory()), false)));
            case PodAction onPod -> new PodCommands(onPod.pod(), Optional.empty(), Optional.empty(), false).of(onPod);
            case Action.OnCertificates certificates -> CertificateCommands.of(certificates);
        };
    }

    private static Stream<String> listData(String directory, String wal) {
        return Stream.of(wal, directory + "/member").filter(path -> !path.isEmpty());
    }

    static List<String> rename(String directory, String wal, String from, String to) {
        return Stream.concat(listData(directory, wal), Stream.of(directory + "/proxy"))
                .map(path -> ifExists(path + from, "mv -T", path + from, path + to))
                .toList();
    }

    private static String ifExists(String path, String start, String... arguments) {
        return command("test ! -e", path) + " || " + command(start, arguments);
    }

    static List<String> copyData(String directory, String wal, String suffix) {
        return listData(directory, wal)
                .flatMap(path -> copy(path, path + "." + suffix))
                .toList();
    }

    /// The command reads the snapshot from its standard input.
    static String receive(Action.SendSnapshot send) {
        return command("install -D -m 0600 /dev/stdin", send.dataDirectory() + "/" + send.name());
    }

    /// The checksums come last, and say that the copy is whole.
    private static Stream<String> copy(String from, String to) {
        return Stream.of(
                command("cp -aT", from, to),
                command("cd", to),
                command(
                        "find . -type f ! -name '[01].tmp' -print0 | LC_ALL=C sort -z | xargs -0 cksum >",
                        to + ".cksum"));
    }

    /// `tool` is the words that run etcdutl.
    static List<String> restore(Action.RestoreData made, String wal, String tool) {
        var data = made.dataDirectory();
        var fresh = made.stagingDirectory();
        var commands = new ArrayList<>(List.of(
                command("rm -rf", fresh),
                command(tool, made.arguments(fresh).toArray(String[]::new)) + " </dev/null",
                command("chown -R", made.owner() + ":", fresh)));
        if (!wal.isEmpty()) {
            commands.add(command("mv -T", fresh + "/member/wal", wal));
        }
        commands.add(command("mv -T", fresh + "/member", data + "/member"));
        commands.add(command("rmdir", fresh));
        if (!made.owner().equals("root")) {
            commands.add(command("chown", made.owner() + ":", data));
        }
        return commands;
    }

    private static List<String> stopCommands(Address at, String unit) {
        var commands = new ArrayList<>(List.of(Mask.maskCommand(unit), UnitCommands.RELOAD));
        commands.addAll(UnitCommands.stopAndWait(unit));
        return asRoot(at, commands);
    }
}
