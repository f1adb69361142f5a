package dev.quorate.host;

import dev.quorate.core.plan.Probe;
import dev.quorate.core.redaction.Redactor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs the preflight checks of a plan on one host, in one run of try.sh. `walDirectory` is empty if the log is in
/// the data directory.
record HostTrial(Redactor redaction, String walDirectory) {
    private static final Pattern LINE = Pattern.compile("(\\d{1,4}) (\\d{1,3}) (.*)");
    private static final int WORDS = 4;

    /// Statuses of try.sh.
    private static final int NOT_MET = 3;

    private static final int RESET = 6;

    Map<Probe, Probe.Result> run(List<Probe> probes, SshConnection link, Deadline deadline) {
        var results = new HashMap<Probe, Probe.Result>();
        probes.forEach(probe -> results.put(probe, new Probe.Result.Untried("its name is not one that I may use")));
        var sent = probes.stream().filter(probe -> words(probe).isPresent()).toList();
        var words = sent.stream()
                .flatMap(probe -> Stream.concat(words(probe).orElseThrow().stream(), Stream.generate(() -> ""))
                        .limit(WORDS))
                .toArray(String[]::new);
        var answer = link.run(Command.of(Script.TRY, words).withLogIn(walDirectory), deadline);
        var silence = new Probe.Result.Unreached(silence(answer, link.user()));
        sent.forEach(probe -> results.put(probe, silence));
        if (answer instanceof Answer.Exited exited) {
            results.putAll(read(exited.out(), sent));
        }
        // A shell cannot read etcd's log.
        results.replaceAll((probe, result) ->
                probe instanceof Probe.WithoutV2(_, var directory) && result instanceof Probe.Result.Met
                        ? new Logs(redaction, link, directory, walDirectory, deadline).withoutV2()
                        : result);
        return results;
    }

    /// Returns why a probe has no line in the answer.
    private String silence(Answer answer, String user) {
        return switch (answer) {
            case Answer.NotSent(_, var why, _) -> why;
            case Answer.Lost(_, var why) -> why;
            case Answer.Exited exited
            when exited.out().contains("begun\n") -> "a command did not end in time, as on a disk that hangs";
            case Answer.Exited exited ->
                "sudo without a password does not work for " + user + redaction.quoteInParens(exited.err());
        };
    }

    /// The login shell may have printed something before the script began.
    private Map<Probe, Probe.Result> read(String out, List<Probe> sent) {
        var results = new HashMap<Probe, Probe.Result>();
        out.lines()
                .dropWhile(line -> !line.endsWith("begun"))
                .map(LINE::matcher)
                .forEach(line -> {
                    var number = line.matches() ? Integer.parseInt(line.group(1)) : 0;
                    if (number >= 1 && number <= sent.size()) {
                        results.put(sent.get(number - 1), result(Integer.parseInt(line.group(2)), line.group(3)));
                    }
                });
        return results;
    }

    private Probe.Result result(int status, String said) {
        return switch (status) {
            case 0 -> new Probe.Result.Met();
            case NOT_MET -> new Probe.Result.Unmet(redaction.quoteStderr(said));
            case RESET -> new Probe.Result.Reset();
            default -> new Probe.Result.Untried(said.isBlank() ? "exit status " + status : redaction.quoteStderr(said));
        };
    }

    /// Returns the arguments for try.sh, or empty if one of them is not safe to pass.
    private static Optional<List<String>> words(Probe probe) {
        return switch (probe) {
            case Probe.Reload _ -> provided(true, "reload");
            case Probe.Directory(_, var path) -> provided(ScriptArguments.isPath(path), "directory", path);
            case Probe.RootsDirectory(_, var path) -> provided(ScriptArguments.isPath(path), "roots", path);
            case Probe.MovableData(_, var path) -> provided(ScriptArguments.isPath(path), "movable", path);
            case Probe.UnusedData(_, var path) -> provided(ScriptArguments.isPath(path), "unused", path);
            case Probe.WritableData(_, var path) -> provided(ScriptArguments.isPath(path), "writable", path);
            case Probe.Space(_, var path, var bytes) ->
                provided(ScriptArguments.isPath(path), "space", path, Long.toString(bytes));
            case Probe.User(_, var name) -> provided(ScriptArguments.isUser(name), "user", name);
            case Probe.Program(_, var unit, var path) ->
                provided(ScriptArguments.isUnit(unit) && ScriptArguments.isPath(path), "program", unit, path);
            case Probe.Certificate(_, var unit, var path, var user) ->
                provided(
                        ScriptArguments.isUnit(unit) && ScriptArguments.isPath(path) && ScriptArguments.isUser(user),
                        "readable",
                        unit,
                        path,
                        user);
            case Probe.RestoreTool(_, var path, var program, var owner) ->
                provided(
                        ScriptArguments.isPath(path)
                                && ScriptArguments.isEtcdTool(program)
                                && ScriptArguments.isUser(owner),
                        "restore_tool",
                        path,
                        program,
                        owner);
            case Probe.KeyPair(_, var certificate, var key) ->
                provided(
                        ScriptArguments.isPath(certificate) && (key.isEmpty() || ScriptArguments.isPath(key)),
                        "pair",
                        certificate,
                        key);
            case Probe.SettingsFiles(_, var unit) -> provided(ScriptArguments.isUnit(unit), "settings", unit);
            case Probe.Image(_, var engine, var image) ->
                provided(ScriptArguments.isImage(engine, image), "image", engine, image);
            case Probe.Kubelet(_, var unit) -> provided(ScriptArguments.isUnit(unit), "kubelet", unit);
            case Probe.WithoutV2(_, var path) -> provided(ScriptArguments.isPath(path), "without_v2", path);
            case Probe.Flags(_, var program, var words, var variables) ->
                provided(
                        ScriptArguments.isEtcd(program)
                                && ScriptArguments.areFlags(words)
                                && ScriptArguments.areFlags(variables),
                        "flags",
                        program,
                        lines(words),
                        lines(variables));
            case Probe.BackupTool _ -> provided(true, "backup_tool");
            case Probe.Connection(_, var to) ->
                provided(true, "connection", to.host(), Integer.toString(to.port()));
            case Probe.Listener(_, var port) -> provided(true, "listener", Integer.toString(port));
        };
    }

    /// The leading `=` keeps an empty word from getting lost.
    private static String lines(List<String> words) {
        return words.stream().map(word -> "=" + word + "\n").collect(Collectors.joining());
    }

    private static Optional<List<String>> provided(boolean safe, String... words) {
        return safe ? Optional.of(List.of(words)) : Optional.empty();
    }
}
