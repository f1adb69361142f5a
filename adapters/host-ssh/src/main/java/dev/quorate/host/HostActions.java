package dev.quorate.host;

import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.cluster.HostView.Obstacle;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.redaction.Redactor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Runs actions on a host: picks the script and its arguments, and interprets the result.
/// `walDirectory` is empty if the log is in the data directory.
record HostActions(Redactor redaction, String walDirectory) {
    /// What each of our scripts prints first.
    private static final String BEGUN = "begun\n";

    /// Exit statuses of our scripts.
    private static final int NOTHING_CHANGED = 3;

    private static final int HALF_DONE = 4;

    /// Runs the action, and then the observation in the same SSH command.
    Visited act(Action.OnHost action, Optional<Command> look, SshConnection link, Deadline deadline) {
        var fault =
                fault(action).or(() -> walDirectory.isEmpty() ? Optional.empty() : notAData(walDirectory, "member"));
        if (fault.isPresent()) {
            return withoutLook(new CallOutcome.Refused(fault.get() + "; nothing was sent to " + action.host() + "."));
        }
        var alone = action.as(Action.CommitLog.class)
                .map(commit -> new Logs(redaction, link, commit.dataDirectory(), walDirectory, deadline)
                        .tail(commit.host())
                        .map(tail -> tail.commit(commit.dataDirectory())))
                .orElseGet(() -> Optional.of(command(action)));
        if (alone.isEmpty()) {
            return withoutLook(new CallOutcome.NotNow(
                    "The end of the log on " + action.host() + " cannot be read; nothing was changed."));
        }
        var command = look.map(alone.get()::thenLook).orElse(alone.get());
        return switch (link.run(command.withLogIn(walDirectory), deadline)) {
            case Answer.NotSent(_, var why, var instead) ->
                withoutLook(new CallOutcome.Refused(action.host() + ": " + why + "; nothing was changed. " + instead));
            case Answer.Lost(var obstacle, var why) ->
                withoutLook(new CallOutcome.Unknown(
                        action.host() + ": " + why + (obstacle == Obstacle.TIMEOUT ? "" : " before the answer came")));
            case Answer.Exited exited -> {
                var split = SplitOutput.of(exited);
                yield new Visited(outcome(action, link, split.act()), split.observation(), exited.took());
            }
        };
    }

    private static Visited withoutLook(CallOutcome outcome) {
        return new Visited(outcome, "", Duration.ZERO);
    }

    /// The outcome of an action, and the output of the observation after it.
    record Visited(CallOutcome outcome, String observation, Duration took) {}

    /// Validates the values once more just before sending, although they are typed and come from our own
    /// observations.
    private static Optional<String> fault(Action.OnHost action) {
        return switch (action) {
            case Action.Fence(_, var unit) -> notAUnit(unit);
            case Action.StopMember(_, var unit, _) -> notAUnit(unit);
            case Action.UnmaskAndStart(_, var unit) -> notAUnit(unit);
            case Action.UnmaskAndReload(_, var unit) -> notAUnit(unit);
            case Action.Reload(_, var unit) -> notAUnit(unit);
            case Action.Starts start -> notAUnit(start.unit());
            case Action.StartDependents(_, var units, _) ->
                units.stream().allMatch(ScriptArguments::isDependent)
                        ? Optional.empty()
                        : Optional.of("The name of a unit has characters that I do not allow");
            case Action.Disable(_, var unit) -> notAUnit(unit);
            case Action.Enable(_, var unit) -> notAUnit(unit);
            case Action.CopyData(_, var directory, var suffix) -> notAData(directory, suffix);
            case Action.BackUpData(_, var directory, var suffix) -> notAData(directory, suffix);
            case Action.CommitLog(_, var directory) -> notAData(directory, "member");
            case Action.Mount(_, var directory, _) ->
                ScriptArguments.isPath(directory)
                        ? Optional.empty()
                        : Optional.of("The mount point has characters that I do not allow");
            case Action.ChangeOwner(_, var directory, var owner) ->
                ScriptArguments.isUser(owner)
                        ? notAData(directory, "member")
                        : Optional.of("The user's name has characters that I do not allow");
            case Action.WriteSettings(_, var path, var owner, _) -> notOurSettings(path, owner);
            case Action.RemoveSettings(_, var path) -> notOurSettings(path, "root");
            case Action.MoveManifest(_, var from, var to) ->
                ScriptArguments.isSetAside(from, to) || ScriptArguments.isSetAside(to, from)
                        ? Optional.empty()
                        : Optional.of("We only move a second manifest out of kubelet's folder and back");
            case Action.OnCertificates certificates -> CertificateScript.fault(certificates);
            case Action.SendSnapshot sent -> notASnapshot(sent);
            case Action.RestoreData made -> notARestore(made);
            case Action.SetAside(_, var directory, var suffix) -> notAData(directory, suffix);
            case Action.PutBack(_, var directory, var suffix) -> notAData(directory, suffix);
            case Action.WriteDropIn(_, var unit, var path, _) -> notOurDropIn(unit, path);
            case Action.RemoveDropIn(_, var unit, var path) -> notOurDropIn(unit, path);
        };
    }

    private static Command command(Action.OnHost action) {
        return switch (action) {
            case Action.Fence(_, var unit) -> Command.of(Script.FENCE, unit);
            case Action.StopMember(_, var unit, _) -> Command.of(Script.FENCE, unit);
            case Action.UnmaskAndStart(_, var unit) -> Command.of(Script.START, unit, "lift");
            case Action.Starts start -> Command.of(Script.START, start.unit(), "leave");
            case Action.StartDependents(_, var units, _) ->
                Command.of(Script.START_DEPENDENTS, String.join(" ", units));
            case Action.Disable(_, var unit) -> Command.of(Script.ENABLE, unit, "disable");
            case Action.Enable(_, var unit) -> Command.of(Script.ENABLE, unit, "enable");
            case Action.CopyData(_, var directory, var suffix) -> Command.of(Script.COPY_DATA, directory, suffix);
            case Action.BackUpData(_, var directory, var suffix) ->
                Command.of(Script.BACK_UP_DATA, directory, suffix, "etcdctl");
            case Action.WriteSettings(_, var path, var owner, var content) ->
                Command.of(Script.WRITE_SETTINGS, path, Fingerprint.sha256(content), owner)
                        .withInput(new Command.Text(content));
            case Action.Mount(_, var directory, var byUnit) ->
                Command.of(Script.MOUNT, directory, byUnit ? "unit" : "fstab");
            case Action.ChangeOwner(_, var directory, var owner) ->
                Command.of(Script.CHANGE_OWNER, directory, owner);
            case Action.RemoveSettings(_, var path) -> Command.of(Script.REMOVE_DROP_IN, path);
            case Action.MoveManifest(_, var from, var to) -> Command.of(Script.MOVE_MANIFEST, from, to);
            case Action.SendSnapshot(_, var file, var sha256, var directory, var name) ->
                Command.of(Script.RECEIVE_SNAPSHOT, directory, name, sha256)
                        .withInput(new Command.Contents(Path.of(file)));
            case Action.OnCertificates certificates -> CertificateScript.command(certificates);
            case Action.CommitLog _ -> throw new IllegalArgumentException("its command is made from the log");
            case Action.RestoreData made -> Command.of(Script.RESTORE_DATA, words(made));
            case Action.UnmaskAndReload(_, var unit) -> Command.of(Script.RELOAD, unit, "lift");
            case Action.Reload(_, var unit) -> Command.of(Script.RELOAD, unit, "leave");
            case Action.SetAside(_, var directory, var suffix) ->
                Command.of(Script.RENAME_DATA, directory, suffix, "aside");
            case Action.PutBack(_, var directory, var suffix) ->
                Command.of(Script.RENAME_DATA, directory, suffix, "back");
            case Action.WriteDropIn(_, _, var path, var content) ->
                Command.of(Script.WRITE_DROP_IN, path, Fingerprint.sha256(content))
                        .withInput(new Command.Text(content));
            case Action.RemoveDropIn(_, _, var path) -> Command.of(Script.REMOVE_DROP_IN, path);
        };
    }

    static String[] words(Action.RestoreData made) {
        return new String[] {
            made.dataDirectory(),
            made.snapshotName(),
            made.program(),
            made.owner(),
            made.memberName(),
            made.initialCluster(),
            made.token(),
            made.peerUrl().toString(),
            Long.toString(made.bump()),
            WalHead.metadata(RestoredIds.of(made).orElseThrow()),
        };
    }

    private CallOutcome outcome(Action.OnHost action, SshConnection link, Answer.Exited exited) {
        // The login shell may have printed something before us.
        var begun = exited.out().indexOf(BEGUN);
        if (begun < 0) {
            return new CallOutcome.Refused(action.host() + ": sudo without a password does not work for " + link.user()
                    + redaction.quoteInParens(exited.err()) + "; nothing was changed. Allow it in /etc/sudoers.d.");
        }
        var rest = exited.out().substring(begun + BEGUN.length()).lines().toList();
        return switch (exited.status()) {
            case 0 -> done(action, rest);
            case HALF_DONE ->
                new CallOutcome.Unknown(
                        action.host() + ": the command only partly succeeded" + redaction.quoteInParens(exited.err()));
            case Command.TIMED_OUT, Command.KILLED ->
                new CallOutcome.Unknown(action.host() + ": the command timed out");
            case NOTHING_CHANGED ->
                new CallOutcome.Refused(action.host() + " refused: " + exited.describeFailure(redaction) + ".");
            // A signal on the host, for example at shutdown, can end a script at any point.
            default ->
                new CallOutcome.Unknown(action.host() + ": the command ended with status " + exited.status()
                        + ", so I cannot tell whether it changed anything"
                        + redaction.quoteInParens(exited.err()));
        };
    }

    private CallOutcome done(Action.OnHost action, List<String> lines) {
        return switch (action) {
            case Action.UnmaskAndReload(_, var unit) -> reloaded(action, unit, lines);
            case Action.Reload(_, var unit) -> reloaded(action, unit, lines);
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
                    Action.OnCertificates _,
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

    private CallOutcome reloaded(Action.OnHost action, String unit, List<String> lines) {
        var complaints =
                redaction.redactLines(Complaints.about(unit, lines).stream()).toList();
        return complaints.isEmpty()
                ? new CallOutcome.Done(List.of("systemd reloaded and has no complaints about " + unit))
                : new CallOutcome.Refused(
                        action.host() + ": systemd reloaded and complains: " + String.join("; ", complaints) + ".");
    }

    private static Optional<String> notAUnit(String unit) {
        return ScriptArguments.isUnit(unit)
                ? Optional.empty()
                : Optional.of("The name of the unit has characters that I do not allow");
    }

    private static Optional<String> notAData(String directory, String suffix) {
        return ScriptArguments.isPath(directory) && directory.indexOf('/', 1) > 0 && ScriptArguments.isSuffix(suffix)
                ? Optional.empty()
                : Optional.of("The data directory or the suffix has characters that I do not allow");
    }

    private static Optional<String> notOurSettings(String path, String owner) {
        return ScriptArguments.isOurSettings(path) && ScriptArguments.isUser(owner)
                ? Optional.empty()
                : Optional.of("We only write and remove /run/quorate-settings/zz-quorate-* for a plain user");
    }

    private static Optional<String> notASnapshot(Action.SendSnapshot sent) {
        if (!ScriptArguments.isSnapshotName(sent.name()) || !ScriptArguments.isSha256(sent.sha256())) {
            return Optional.of("The snapshot has a name or a checksum that we may not use");
        }
        return Files.isRegularFile(Path.of(sent.fileName()))
                ? notAData(sent.dataDirectory(), sent.name())
                : Optional.of("The snapshot " + sent.fileName() + " is not there any more");
    }

    /// etcd's names, lists and tokens contain no blank and nothing that starts an option.
    private static Optional<String> notARestore(Action.RestoreData made) {
        var fits = ScriptArguments.isUser(made.owner())
                && ScriptArguments.isEtcdTool(made.program())
                && ScriptArguments.isPlain(made.memberName())
                && ScriptArguments.isPlain(made.initialCluster())
                && ScriptArguments.isPlain(made.token())
                && (made.fromAside().isPresent() || ScriptArguments.isSnapshotName(made.snapshotName()))
                && made.bump() >= 0
                && RestoredIds.of(made).isPresent();
        return fits
                ? notAData(made.dataDirectory(), made.fromAside().orElse(made.snapshotName()))
                : Optional.of("The restore has a name, a list or a token that we may not use");
    }

    private static Optional<String> notOurDropIn(String unit, String path) {
        return ScriptArguments.isUnit(unit) && ScriptArguments.isOurDropIn(path, unit)
                ? Optional.empty()
                : Optional.of("We only write and remove /run/systemd/system/UNIT.d/zz-quorate-*.conf");
    }
}
