package dev.quorate.host;

import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.text.Sha256;
import dev.quorate.host.reading.SystemdWarnings;
import dev.quorate.host.script.ActionOutput;
import dev.quorate.host.script.CertificateScript;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptArguments;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;
import dev.quorate.host.ssh.ScriptRunner;
import dev.quorate.host.wal.WalCache;
import dev.quorate.host.wal.WalHeader;
import dev.quorate.host.wal.WalReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Runs actions on a host or on the volume of a pod: picks the script and its arguments, and interprets the result.
/// `walDirectory` is empty if the log is in the data directory.
public record HostActionRunner(Redactor redaction, String walDirectory, boolean isInPod, WalCache walCache) {
    /// What each of our scripts prints first.
    private static final String START_MARKER = "begun\n";

    /// Exit statuses of our scripts.
    private static final int EXIT_UNCHANGED = 3;

    private static final int EXIT_HALF_DONE = 4;

    /// Runs the action, and then the observation in the same SSH command.
    Result run(Action.OnHost action, Optional<ScriptCommand> observation, ScriptRunner connection, Deadline deadline) {
        var fault = validate(action).or(() -> walDirectory.isEmpty() ? Optional.empty() : validateWalDirectory());
        if (fault.isPresent()) {
            return withoutObservation(refuseToSend(action, fault.get()));
        }
        var alone = action.as(Action.CommitLog.class)
                .map(commit -> new WalReader(
                                redaction, connection, commit.dataDirectory(), walDirectory, deadline, walCache)
                        .prepareCommit(commit.host())
                        .map(tail -> tail.buildCommitCommand(commit.dataDirectory())))
                .orElseGet(() -> Optional.of(buildCommand(action)));
        if (alone.isEmpty()) {
            return withoutObservation(new CallOutcome.NotNow(
                    "The end of the write-ahead log on " + action.host() + " cannot be read; nothing was changed."));
        }
        return send(action, observation.map(alone.get()::thenObserve).orElse(alone.get()), connection, deadline);
    }

    private static CallOutcome refuseToSend(Action.OnHost action, String fault) {
        return new CallOutcome.Refused(fault + "; nothing was sent to " + action.host() + ".");
    }

    private Result send(Action.OnHost action, ScriptCommand command, ScriptRunner connection, Deadline deadline) {
        return switch (connection.run(command.withWalDirectory(walDirectory), deadline)) {
            case ScriptOutcome.NotSent(_, var why, var instead) ->
                withoutObservation(new CallOutcome.Refused(
                        action.host() + ": " + why + "; this attempt changed nothing. " + instead));
            case ScriptOutcome.Lost(var obstacle, var why) ->
                withoutObservation(new CallOutcome.Unknown(
                        action.host() + ": " + why + (obstacle == Obstacle.TIMEOUT ? "" : " before the answer came")));
            case ScriptOutcome.Exited exited -> {
                var split = ActionOutput.of(exited);
                yield new Result(toOutcome(action, connection, split.act()), split.observation(), exited.took());
            }
        };
    }

    private static Result withoutObservation(CallOutcome outcome) {
        return new Result(outcome, "", Duration.ZERO);
    }

    /// The outcome of an action, and the output of the observation after it.
    record Result(CallOutcome outcome, String observation, Duration took) {}

    /// Validates the values once more just before sending, although they are typed and come from our own
    /// observations.
    private Optional<String> validate(Action.OnHost action) {
        return switch (action) {
            case Action.Fence(_, var unit) -> validateUnit(unit);
            case Action.StopMember(_, var unit, _) -> validateUnit(unit);
            case Action.UnmaskAndStart(_, var unit) -> validateUnit(unit);
            case Action.UnmaskAndReload(_, var unit) -> validateUnit(unit);
            case Action.Reload(_, var unit) -> validateUnit(unit);
            case Action.Starts start -> validateUnit(start.unit());
            case Action.StartDependents(_, var units, _) ->
                faultUnless(
                        units.stream().allMatch(ScriptArguments::isAnyUnit),
                        "The name of a unit contains characters that I do not allow in a command");
            case Action.LockStart(_, var unit, _) -> validateUnit(unit);
            case Action.Disable(_, var unit) -> validateUnit(unit);
            case Action.Enable(_, var unit) -> validateUnit(unit);
            case Action.CopyData(_, var directory, var suffix) -> validateDataPath(directory, suffix);
            case Action.BackUpData(_, var directory, var suffix) -> validateDataPath(directory, suffix);
            case Action.CommitLog(_, var directory) -> validateDataPath(directory, "member");
            case Action.Mount(_, var directory, _) ->
                faultUnless(
                        ScriptArguments.isPath(directory),
                        "The mount point contains characters that I do not allow in a command");
            case Action.ChangeOwner(_, var directory, var owner) ->
                ScriptArguments.isUser(owner)
                        ? validateDataPath(directory, "member")
                        : Optional.of("The user's name contains characters that I do not allow in a command");
            case Action.WriteSettings(_, var path, var owner, _) -> validateSettingsFile(path, owner);
            case Action.RemoveSettings(_, var path) -> validateSettingsFile(path, "root");
            case Action.MoveManifest(_, var from, var to) ->
                faultUnless(
                        ScriptArguments.isManifestMove(from, to) || ScriptArguments.isManifestMove(to, from),
                        "I only move a duplicate manifest out of kubelet's directory, or back into it");
            case Action.OnCertificates certificates -> CertificateScript.validate(certificates);
            case Action.SendSnapshot sent -> validateSnapshot(sent);
            case PodAction.DiscardSnapshot(_, var restore) when isInPod -> validateRestore(restore);
            case PodAction.LockVolume lock when isInPod -> validateDataPath(lock.dataDirectory(), "member");
            case PodAction _ -> Optional.of("this host is not a pod");
            case Action.RestoreData restore -> validateRestore(restore);
            case Action.SetAside(_, var directory, var suffix) -> validateDataPath(directory, suffix);
            case Action.PutBack(_, var directory, var suffix) -> validateDataPath(directory, suffix);
            case Action.WriteDropIn(_, var unit, var path, _) -> validateDropIn(unit, path);
            case Action.RemoveDropIn(_, var unit, var path) -> validateDropIn(unit, path);
        };
    }

    private static ScriptCommand buildCommand(Action.OnHost action) {
        return switch (action) {
            case Action.Fence(_, var unit) -> ScriptCommand.of(HostScript.FENCE, unit);
            case Action.StopMember(_, var unit, _) -> ScriptCommand.of(HostScript.FENCE, unit);
            case Action.UnmaskAndStart(_, var unit) -> ScriptCommand.of(HostScript.START, unit, "lift");
            case Action.Starts start -> ScriptCommand.of(HostScript.START, start.unit(), "leave");
            case Action.StartDependents(_, var units, _) ->
                ScriptCommand.of(HostScript.START_DEPENDENTS, String.join(" ", units));
            case Action.LockStart locking ->
                ScriptCommand.of(HostScript.LOCK, locking.unit(), locking.lock().dropIn());
            case Action.Disable(_, var unit) -> ScriptCommand.of(HostScript.ENABLE, unit, "disable");
            case Action.Enable(_, var unit) -> ScriptCommand.of(HostScript.ENABLE, unit, "enable");
            case Action.CopyData(_, var directory, var suffix) ->
                ScriptCommand.of(HostScript.COPY_DATA, directory, suffix);
            case Action.BackUpData(_, var directory, var suffix) ->
                ScriptCommand.of(HostScript.BACK_UP_DATA, directory, suffix, "etcdctl");
            case Action.WriteSettings(_, var path, var owner, var content) ->
                ScriptCommand.of(HostScript.WRITE_SETTINGS, path, Sha256.of(content), owner)
                        .withInput(new ScriptCommand.TextInput(content));
            case Action.Mount(_, var directory, var byUnit) ->
                ScriptCommand.of(HostScript.MOUNT, directory, byUnit ? "unit" : "fstab");
            case Action.ChangeOwner(_, var directory, var owner) ->
                ScriptCommand.of(HostScript.CHANGE_OWNER, directory, owner);
            case Action.RemoveSettings(_, var path) -> ScriptCommand.of(HostScript.REMOVE_DROP_IN, path);
            case Action.MoveManifest(_, var from, var to) -> ScriptCommand.of(HostScript.MOVE_MANIFEST, from, to);
            case Action.SendSnapshot(_, var file, var sha256, var directory, var name) ->
                ScriptCommand.of(HostScript.RECEIVE_SNAPSHOT, directory, name, sha256)
                        .withInput(new ScriptCommand.FileInput(Path.of(file)));
            case Action.OnCertificates certificates -> CertificateScript.buildCommand(certificates);
            case PodAction.DiscardSnapshot(_, var restore) ->
                ScriptCommand.of(
                        HostScript.DISCARD_SNAPSHOT, restore.dataDirectory(), restore.snapshotName(), restore.token());
            case PodAction.LockVolume(_, var directory, var isLocked) ->
                ScriptCommand.of(HostScript.LOCK_VOLUME, directory, isLocked ? "lock" : "unlock");
            case PodAction _ -> throw new IllegalArgumentException("a pod is not reached over SSH");
            case Action.CommitLog _ -> throw new IllegalArgumentException("its command is made from the log");
            case Action.RestoreData restore -> ScriptCommand.of(HostScript.RESTORE_DATA, restoreArguments(restore));
            case Action.UnmaskAndReload(_, var unit) -> ScriptCommand.of(HostScript.RELOAD, unit, "lift");
            case Action.Reload(_, var unit) -> ScriptCommand.of(HostScript.RELOAD, unit, "leave");
            case Action.SetAside(_, var directory, var suffix) ->
                ScriptCommand.of(HostScript.RENAME_DATA, directory, suffix, "aside");
            case Action.PutBack(_, var directory, var suffix) ->
                ScriptCommand.of(HostScript.RENAME_DATA, directory, suffix, "back");
            case Action.WriteDropIn(_, _, var path, var content) ->
                ScriptCommand.of(HostScript.WRITE_DROP_IN, path, Sha256.of(content))
                        .withInput(new ScriptCommand.TextInput(content));
            case Action.RemoveDropIn(_, _, var path) -> ScriptCommand.of(HostScript.REMOVE_DROP_IN, path);
        };
    }

    public static String[] restoreArguments(Action.RestoreData restore) {
        return new String[] {
            restore.dataDirectory(),
            restore.snapshotName(),
            restore.program(),
            restore.owner(),
            restore.memberName(),
            restore.initialCluster(),
            restore.token(),
            restore.peerUrl().toString(),
            Long.toString(restore.bump()),
            WalHeader.encodeMetadata(RestoredIdCalculator.computeIds(restore).orElseThrow()),
        };
    }

    private CallOutcome toOutcome(Action.OnHost action, ScriptRunner connection, ScriptOutcome.Exited exited) {
        // The login shell may have printed something before us.
        var begun = exited.out().indexOf(START_MARKER);
        if (begun < 0) {
            return new CallOutcome.Refused(action.host() + ": " + connection.explainNoStart()
                    + redaction.quoteInParens(exited.err()) + "; nothing was changed. " + connection.adviseOnNoStart());
        }
        var rest = exited.out().substring(begun + START_MARKER.length()).lines().toList();
        return switch (exited.status()) {
            case 0 -> toSuccess(action, rest);
            case EXIT_HALF_DONE ->
                new CallOutcome.Unknown(
                        action.host() + ": the command only partly succeeded" + redaction.quoteInParens(exited.err()));
            case ScriptCommand.EXIT_TIMED_OUT, ScriptCommand.EXIT_KILLED ->
                new CallOutcome.Unknown(action.host() + ": the command timed out");
            case EXIT_UNCHANGED ->
                new CallOutcome.Refused(action.host() + " refused: " + exited.describeFailure(redaction) + ".");
            // A signal on the host, for example at shutdown, can end a script at any point.
            default ->
                new CallOutcome.Unknown(action.host() + ": the command ended with status " + exited.status()
                        + ", so I cannot tell whether it changed anything"
                        + redaction.quoteInParens(exited.err()));
        };
    }

    private CallOutcome toSuccess(Action.OnHost action, List<String> lines) {
        return switch (action) {
            case Action.UnmaskAndReload(_, var unit) -> toReloadOutcome(action, unit, lines);
            case Action.Reload(_, var unit) -> toReloadOutcome(action, unit, lines);
            case Action.Fence _,
                    Action.StopMember _,
                    Action.UnmaskAndStart _,
                    Action.SetAside _,
                    Action.PutBack _,
                    Action.WriteDropIn _,
                    Action.RemoveDropIn _,
                    Action.WriteSettings _,
                    Action.RemoveSettings _,
                    Action.MoveManifest _,
                    Action.Mount _,
                    Action.ChangeOwner _,
                    PodAction _,
                    Action.OnCertificates _,
                    Action.LockStart _,
                    Action.Disable _,
                    Action.Enable _,
                    Action.CopyData _,
                    Action.CommitLog _,
                    Action.BackUpData _,
                    Action.SendSnapshot _,
                    Action.RestoreData _,
                    Action.StartDependents _,
                    Action.Starts _ ->
                new CallOutcome.Done(redaction.redactLines(lines.stream()).toList());
        };
    }

    private CallOutcome toReloadOutcome(Action.OnHost action, String unit, List<String> lines) {
        var complaints = redaction
                .redactLines(SystemdWarnings.findForUnit(unit, lines).stream())
                .toList();
        return complaints.isEmpty()
                ? new CallOutcome.Done(List.of("systemd was reloaded, and reports no problem with " + unit))
                : new CallOutcome.Refused(action.host() + ": systemd was reloaded, and reports a problem: "
                        + String.join("; ", complaints) + ".");
    }

    private static Optional<String> validateUnit(String unit) {
        return faultUnless(
                ScriptArguments.isUnit(unit),
                "The name of the unit contains characters that I do not allow in a command");
    }

    /// The log is renamed and copied within its parent, which cannot be the root.
    private Optional<String> validateWalDirectory() {
        return validateDataPath(walDirectory, "member")
                .or(() -> faultUnless(walDirectory.indexOf('/', 1) > 0, "I cannot move the log in " + walDirectory));
    }

    /// In a container, the data directory may be directly below the root.
    private Optional<String> validateDataPath(String directory, String suffix) {
        var isValid = ScriptArguments.isPath(directory)
                && (isInPod || directory.indexOf('/', 1) > 0)
                && ScriptArguments.isBackupSuffix(suffix);
        return faultUnless(
                isValid, "The data directory or the suffix contains characters that I do not allow in a command");
    }

    private static Optional<String> validateSettingsFile(String path, String owner) {
        var isValid = ScriptArguments.isOurSettingsFile(path) && ScriptArguments.isUser(owner);
        return faultUnless(isValid, "I only write and remove /run/quorate-settings/zz-quorate-* for a plain user");
    }

    private Optional<String> validateSnapshot(Action.SendSnapshot sent) {
        if (!ScriptArguments.isSnapshotName(sent.name()) || !ScriptArguments.isSha256(sent.sha256())) {
            return Optional.of("The name or the checksum of the snapshot is not valid");
        }
        return Files.isRegularFile(Path.of(sent.fileName()))
                ? validateDataPath(sent.dataDirectory(), sent.name())
                : Optional.of("The snapshot " + sent.fileName() + " no longer exists");
    }

    /// etcd's names, lists and tokens contain no blank and nothing that starts an option. In a pod, the token names
    /// a directory that is deleted, and the owner is not used.
    private Optional<String> validateRestore(Action.RestoreData restore) {
        var isValid =
                (isInPod ? ScriptArguments.isNameSuffix(restore.token()) : ScriptArguments.isUser(restore.owner()))
                        && ScriptArguments.isEtcdTool(restore.program())
                        && ScriptArguments.isEtcdFlagValue(restore.memberName())
                        && ScriptArguments.isEtcdFlagValue(restore.initialCluster())
                        && ScriptArguments.isEtcdFlagValue(restore.token())
                        && (restore.fromAside().isPresent() || ScriptArguments.isSnapshotName(restore.snapshotName()))
                        && restore.bump() >= 0
                        && RestoredIdCalculator.computeIds(restore).isPresent();
        return isValid
                ? validateDataPath(restore.dataDirectory(), restore.fromAside().orElse(restore.snapshotName()))
                : Optional.of("The member name, the member list or the cluster token of the restore is not valid");
    }

    private static Optional<String> validateDropIn(String unit, String path) {
        var isValid = ScriptArguments.isUnit(unit) && ScriptArguments.isOurDropIn(path, unit);
        return faultUnless(isValid, "I only write and remove /run/systemd/system/UNIT.d/zz-quorate-*.conf");
    }

    private static Optional<String> faultUnless(boolean isValid, String fault) {
        return isValid ? Optional.empty() : Optional.of(fault);
    }
}
