package dev.quorate.host;

import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptArguments;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;
import dev.quorate.host.ssh.ScriptRunner;
import dev.quorate.host.wal.WalCache;
import dev.quorate.host.wal.WalReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs the preflight checks of a plan on one host, in one run of try.sh. `walDirectory` is empty if the log is in
/// the data directory.
record HostProbeRunner(Redactor redaction, String walDirectory) {
    private static final Pattern LINE = Pattern.compile("(\\d{1,4}) (\\d{1,3}) (.*)");
    private static final int ARGS_PER_PROBE = 4;

    /// Statuses of try.sh.
    private static final int EXIT_NOT_MET = 3;

    private static final int EXIT_RESET = 6;

    Map<Probe, Probe.Result> run(List<Probe> probes, ScriptRunner connection, Deadline deadline) {
        var results = new HashMap<Probe, Probe.Result>();
        probes.forEach(probe -> results.put(
                probe, new Probe.Result.Untried("its name contains characters that I do not allow in a command")));
        var sent =
                probes.stream().filter(probe -> toArguments(probe).isPresent()).toList();
        var words = sent.stream()
                .flatMap(probe -> Stream.concat(toArguments(probe).orElseThrow().stream(), Stream.generate(() -> ""))
                        .limit(ARGS_PER_PROBE))
                .toArray(String[]::new);
        var answer = connection.run(ScriptCommand.of(HostScript.TRY, words).withWalDirectory(walDirectory), deadline);
        var silence = new Probe.Result.Unreached(explainNoResult(answer, connection));
        sent.forEach(probe -> results.put(probe, silence));
        if (answer instanceof ScriptOutcome.Exited exited) {
            results.putAll(parseResults(exited.out(), sent));
        }
        // A shell cannot read etcd's log.
        results.replaceAll((probe, result) ->
                probe instanceof Probe.WithoutV2(_, var directory) && result instanceof Probe.Result.Met
                        ? new WalReader(redaction, connection, directory, walDirectory, deadline, new WalCache())
                                .checkNoV2Entries()
                        : result);
        return results;
    }

    /// Returns why a probe has no line in the answer.
    private String explainNoResult(ScriptOutcome answer, ScriptRunner connection) {
        return switch (answer) {
            case ScriptOutcome.NotSent(_, var why, _) -> why;
            case ScriptOutcome.Lost(_, var why) -> why;
            case ScriptOutcome.Exited exited
            when exited.out().contains("begun\n") -> "a command timed out, which can mean that a disk hangs";
            case ScriptOutcome.Exited exited -> connection.explainNoStart() + redaction.quoteInParens(exited.err());
        };
    }

    /// The login shell may have printed something before the script began.
    private Map<Probe, Probe.Result> parseResults(String out, List<Probe> sent) {
        var results = new HashMap<Probe, Probe.Result>();
        for (var text : out.lines().dropWhile(line -> !line.endsWith("begun")).toList()) {
            var line = LINE.matcher(text);
            var number = line.matches() ? Integer.parseInt(line.group(1)) : 0;
            if (number >= 1 && number <= sent.size()) {
                results.put(sent.get(number - 1), toResult(Integer.parseInt(line.group(2)), line.group(3)));
            }
        }
        return results;
    }

    private Probe.Result toResult(int status, String output) {
        return switch (status) {
            case 0 -> new Probe.Result.Met();
            case EXIT_NOT_MET -> new Probe.Result.Unmet(redaction.quoteStderr(output));
            case EXIT_RESET -> new Probe.Result.Reset();
            default ->
                new Probe.Result.Untried(output.isBlank() ? "exit status " + status : redaction.quoteStderr(output));
        };
    }

    /// Returns the arguments for try.sh, or empty if one of them is not safe to pass.
    private static Optional<List<String>> toArguments(Probe probe) {
        return switch (probe) {
            case Probe.Reload _ -> argumentsIfSafe(true, "reload");
            case Probe.Directory(_, var path) -> argumentsIfSafe(ScriptArguments.isPath(path), "directory", path);
            case Probe.RootsDirectory(_, var path) -> argumentsIfSafe(ScriptArguments.isPath(path), "roots", path);
            case Probe.MovableData(_, var path) -> argumentsIfSafe(ScriptArguments.isPath(path), "movable", path);
            case Probe.UnusedData(_, var path) -> argumentsIfSafe(ScriptArguments.isPath(path), "unused", path);
            case Probe.WritableData(_, var path) -> argumentsIfSafe(ScriptArguments.isPath(path), "writable", path);
            case Probe.Space(_, var path, var bytes) ->
                argumentsIfSafe(ScriptArguments.isPath(path), "space", path, Long.toString(bytes));
            case Probe.User(_, var name) -> argumentsIfSafe(ScriptArguments.isUser(name), "user", name);
            case Probe.Program(_, var unit, var path) ->
                argumentsIfSafe(ScriptArguments.isUnit(unit) && ScriptArguments.isPath(path), "program", unit, path);
            case Probe.Certificate(_, var unit, var path, var user) ->
                argumentsIfSafe(
                        ScriptArguments.isUnit(unit) && ScriptArguments.isPath(path) && ScriptArguments.isUser(user),
                        "readable",
                        unit,
                        path,
                        user);
            case Probe.RestoreTool(_, var path, var program, var owner) ->
                argumentsIfSafe(
                        ScriptArguments.isPath(path)
                                && ScriptArguments.isEtcdTool(program)
                                && ScriptArguments.isUser(owner),
                        "restore_tool",
                        path,
                        program,
                        owner);
            case Probe.KeyPair(_, var certificate, var key) ->
                argumentsIfSafe(
                        ScriptArguments.isPath(certificate) && (key.isEmpty() || ScriptArguments.isPath(key)),
                        "pair",
                        certificate,
                        key);
            case Probe.SettingsFiles(_, var unit) ->
                argumentsIfSafe(ScriptArguments.isUnit(unit), "settings", unit);
            case Probe.Image(_, var engine, var image) ->
                argumentsIfSafe(ScriptArguments.isImage(engine, image), "image", engine, image);
            case Probe.Kubelet(_, var unit) -> argumentsIfSafe(ScriptArguments.isUnit(unit), "kubelet", unit);
            case Probe.WithoutV2(_, var path) -> argumentsIfSafe(ScriptArguments.isPath(path), "without_v2", path);
            case Probe.Flags(_, var program, var words, var variables) ->
                argumentsIfSafe(
                        ScriptArguments.isEtcdProgram(program)
                                && ScriptArguments.areFlags(words)
                                && ScriptArguments.areFlags(variables),
                        "flags",
                        program,
                        joinLines(words),
                        joinLines(variables));
            case Probe.PodRights _, Probe.Admission _, Probe.RetainedVolume _ -> argumentsIfSafe(false, "");
            case Probe.BackupTool _ -> argumentsIfSafe(true, "backup_tool");
            case Probe.Connection(_, var to) ->
                argumentsIfSafe(true, "connection", to.host(), Integer.toString(to.port()));
            case Probe.Listener(_, var port) -> argumentsIfSafe(true, "listener", Integer.toString(port));
        };
    }

    /// The leading `=` keeps an empty word from getting lost.
    private static String joinLines(List<String> words) {
        return words.stream().map(word -> "=" + word + "\n").collect(Collectors.joining());
    }

    private static Optional<List<String>> argumentsIfSafe(boolean safe, String... words) {
        return safe ? Optional.of(List.of(words)) : Optional.empty();
    }
}
