package dev.quorate.deploy.cli;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.command.Suggestion;
import dev.quorate.core.run.Checkpoint;
import dev.quorate.core.upgrade.Release;
import dev.quorate.deploy.cli.Call.RecordExport;
import dev.quorate.deploy.record.RunList;
import dev.quorate.deploy.setup.Hints;
import dev.quorate.deploy.setup.Setup;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.runbooks.provision.HostForm;
import dev.quorate.runbooks.provision.NewHost;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/// Parses the command line into a Call.
final class Arguments {
    private static final int LONGEST_TIMEOUT_SECONDS = 7 * 24 * 3600;

    private static final Path UPGRADE = Path.of("upgrade");

    private Arguments() {}

    static Call parse(String... arguments) {
        var program = new CommandLine(Usage.all())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(Path.class, Arguments::expanded);
        if (arguments.length == 0) {
            return new Call.Misuse(Usage.WELCOME);
        }
        try {
            return call(program, program.parseArgs(arguments));
        } catch (ParameterException e) {
            return misuse(e.getCommandLine(), complaint(e));
        }
    }

    /// A shell leaves the `~` of `--config=~/x` alone. As a name it would make a folder that nobody dares to remove.
    private static Path expanded(String path) {
        return Path.of(path.startsWith("~/") ? System.getProperty("user.home") + path.substring(1) : path);
    }

    private static Call call(CommandLine program, ParseResult parsed) {
        var last = parsed;
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        var command = last.commandSpec().commandLine();
        if (!last.unmatched().isEmpty()) {
            return misuse(command, stray(command, last.unmatched()));
        }
        if (parsed.isVersionHelpRequested()) {
            return new Call.Version();
        }
        if (last.isUsageHelpRequested()) {
            return help(command);
        }
        return switch (command.getCommandSpec().qualifiedName(" ")) {
            case "quorate serve" -> new Call.Serve(config(last));
            case "quorate rehearse" -> rehearse(last);
            case "quorate check" -> check(last);
            case "quorate render" -> render(last);
            case "quorate chat" -> chat(last);
            case "quorate record list" -> list(last);
            case "quorate health" ->
                new Call.Health(
                        path(last, "--config"),
                        word(last),
                        hints(last, Optional.empty()),
                        last.hasMatchedOption("--watch"),
                        json(last));
            case "quorate init" ->
                new Call.Init(
                        path(last, "--config"),
                        hints(last, word(last)),
                        new Setup.Choices(
                                text(last, "--name"),
                                text(last, "--people"),
                                text(last, "--ssh-user"),
                                text(last, "--trust"),
                                last.hasMatchedOption("--no-ssh")));
            case "quorate completion" ->
                word(last)
                        .flatMap(Manuals::completion)
                        .<Call>map(Call.Help::new)
                        .orElseGet(() -> misuse(command, "SHELL is bash, zsh or fish"));
            case "quorate manual" -> new Call.Help(Manuals.page());
            case "quorate record show" ->
                new Call.RecordShow(config(last), last.matchedPositionalValue(0, ""), json(last));
            case "quorate record export" -> export(last);
            case "quorate record verify" -> verify(last);
            case "quorate version" -> new Call.Version();
            case "quorate help" -> explained(program, last.matchedPositionalValue(0, List.of()));
            default -> misuse(command, "a command is missing");
        };
    }

    private static Hints hints(ParseResult parsed, Optional<String> endpoint) {
        return new Hints(
                endpoint.or(() -> text(parsed, "--endpoints")),
                path(parsed, "--inventory"),
                path(parsed, "--certs"),
                path(parsed, "--cacert"),
                path(parsed, "--cert"),
                path(parsed, "--key"),
                text(parsed, "--user"),
                path(parsed, "--password-file"));
    }

    private static Call list(ParseResult parsed) {
        int limit = parsed.matchedOptionValue("--limit", Integer.MAX_VALUE);
        try {
            var filter = new RunList.Filter(
                    text(parsed, "--since").map(Arguments::since).orElse(Instant.EPOCH),
                    text(parsed, "--cluster"),
                    limit);
            return limit < 1
                    ? misuse(line(parsed), "--limit takes 1 or more")
                    : new Call.RecordList(config(parsed), json(parsed), filter);
        } catch (DateTimeParseException _) {
            return misuse(line(parsed), "--since takes 30m, 12h, 7d, 2026-12-01 or 2026-12-01T03:00:00Z");
        }
    }

    private static Instant since(String text) {
        return text.matches("(?i)\\d{1,5}[mhd]")
                ? new SystemClock().now().minus(Duration.parse((text.matches("(?i).*d") ? "P" : "PT") + text))
                : Instant.parse(text.contains(":") ? text : text + "T00:00:00Z");
    }

    private static Optional<Path> path(ParseResult parsed, String option) {
        return Optional.ofNullable(parsed.<@Nullable Path>matchedOptionValue(option, null));
    }

    private static Optional<String> word(ParseResult parsed) {
        return Optional.of(parsed.matchedPositionalValue(0, "")).filter(word -> !word.isEmpty());
    }

    private static String stray(CommandLine command, List<String> words) {
        var known = Stream.concat(
                        command.getSubcommands().keySet().stream(),
                        command.getCommandSpec().options().stream().map(OptionSpec::longestName))
                .toList();
        return Suggestion.among(words.getFirst(), known)
                .filter(meant -> !meant.equals(words.getFirst()))
                .map(meant -> words.getFirst() + " is not known, did you mean `" + meant + "`")
                .orElse(String.join(" ", words) + " does not belong here");
    }

    private static Call export(ParseResult parsed) {
        var word = text(parsed, "--format").orElse("md");
        return Arrays.stream(RecordExport.Format.values())
                .filter(format -> format.name().equals(word.toUpperCase(Locale.ROOT)))
                .<Call>map(format -> new RecordExport(config(parsed), parsed.matchedPositionalValue(0, ""), format))
                .findFirst()
                .orElseGet(() -> misuse(line(parsed), "--format takes md, html or json"));
    }

    private static Call verify(ParseResult parsed) {
        var kept = text(parsed, "--checkpoint");
        var witness = kept.flatMap(Checkpoint::of);
        return kept.isPresent() && witness.isEmpty()
                ? misuse(
                        line(parsed),
                        "--checkpoint takes a position and one or two hashes of 16 to 64 hex digits, with colons"
                                + " between them, as posted")
                : new Call.RecordVerify(
                        config(parsed), Optional.ofNullable(parsed.<Path>matchedPositionalValue(0, null)), witness);
    }

    private static Call rehearse(ParseResult parsed) {
        try {
            return text(parsed, "--socket")
                    .<Call>map(socket -> new Call.Rehearse(Path.of(socket)))
                    .orElseGet(Call.Tour::new);
        } catch (InvalidPathException e) {
            return misuse(line(parsed), "--socket is not a path");
        }
    }

    /// Checking files needs no configuration. Without files, the configuration defaults to the package's path.
    private static Call check(ParseResult parsed) {
        if (parsed.hasMatchedOption("--syntax")) {
            return new Call.CheckSyntax(config(parsed));
        }
        var files = parsed.<List<Path>>matchedPositionalValue(0, List.of());
        if (!files.isEmpty() && files.getFirst().equals(UPGRADE)) {
            return checkUpgrade(
                    parsed, files.stream().skip(1).map(Path::toString).toList());
        }
        var config = files.isEmpty() || parsed.hasMatchedOption("--config")
                ? Optional.of(config(parsed))
                : Optional.<Path>empty();
        return new Call.Check(config, files, json(parsed));
    }

    private static Call checkUpgrade(ParseResult parsed, List<String> words) {
        var to = words.stream().findFirst().flatMap(Release::of);
        return to.isEmpty() || words.size() > 2
                ? misuse(
                        line(parsed),
                        "check upgrade takes a version, as in 3.6, and at most one cluster; a file of that name is"
                                + " ./upgrade")
                : new Call.CheckUpgrade(
                        config(parsed), to.get(), words.stream().skip(1).findFirst(), json(parsed));
    }

    private static Call render(ParseResult parsed) {
        var name = parsed.matchedPositionalValue(1, "");
        var address = parsed.matchedPositionalValue(2, "");
        if (!NewHost.isName(name)) {
            return misuse(line(parsed), "NAME takes letters, digits and ._:- only, and no - in front");
        }
        return NewHost.isAddress(address)
                ? new Call.Render(
                        config(parsed),
                        parsed.matchedPositionalValue(0, ""),
                        new NewHost(name, new Address(address)),
                        json(parsed),
                        Optional.ofNullable(parsed.<@Nullable HostForm>matchedOptionValue("--form", null)))
                : misuse(line(parsed), "ADDRESS takes the IP address or DNS name of one host, without a port");
    }

    private static Call chat(ParseResult parsed) {
        var socket = text(parsed, "--socket");
        if (socket.isPresent() && parsed.hasMatchedOption("--config")) {
            return misuse(line(parsed), "--config and --socket both name a socket, write one of them");
        }
        var command = text(parsed, "--command");
        if (command.isEmpty()
                && (json(parsed) || parsed.hasMatchedOption("--no-wait") || parsed.hasMatchedOption("--timeout"))) {
            return misuse(line(parsed), "--json, --no-wait and --timeout go with -c COMMAND");
        }
        @Nullable Integer seconds = parsed.matchedOptionValue("--timeout", null);
        if (seconds != null && (seconds < 1 || seconds > LONGEST_TIMEOUT_SECONDS)) {
            return misuse(line(parsed), "--timeout takes 1 to " + LONGEST_TIMEOUT_SECONDS + " seconds");
        }
        try {
            return new Call.Chat(
                    config(parsed),
                    socket.map(Path::of),
                    text(parsed, "--room"),
                    text(parsed, "--as"),
                    command,
                    json(parsed),
                    parsed.matchedOptionValue("--no-wait", false),
                    Optional.ofNullable(seconds).map(Duration::ofSeconds));
        } catch (InvalidPathException e) {
            return misuse(line(parsed), "--socket is not a path");
        }
    }

    private static Call explained(CommandLine program, List<String> words) {
        var command = program;
        for (var word : words) {
            var next = command.getSubcommands().get(word);
            if (next == null) {
                return misuse(command, stray(command, List.of(word)));
            }
            command = next;
        }
        return help(command);
    }

    private static Call help(CommandLine command) {
        return new Call.Help(command.getUsageMessage(Ansi.OFF));
    }

    private static Path config(ParseResult parsed) {
        return parsed.matchedOptionValue("--config", Usage.CONFIG);
    }

    private static boolean json(ParseResult parsed) {
        return parsed.matchedOptionValue("--json", false);
    }

    private static Optional<String> text(ParseResult parsed, String option) {
        return Optional.ofNullable(parsed.<@Nullable String>matchedOptionValue(option, null));
    }

    private static CommandLine line(ParseResult parsed) {
        return parsed.commandSpec().commandLine();
    }

    private static Call misuse(CommandLine command, String what) {
        var words = command.getCommandSpec().qualifiedName(" ").replaceFirst("^quorate ?", "");
        return new Call.Misuse(
                "quorate: " + what + "; `quorate help" + (words.isEmpty() ? "" : " " + words) + "` shows what fits");
    }

    /// Chooses the message by the kind of mistake, never by picocli's text.
    private static String complaint(ParameterException mistake) {
        return switch (mistake) {
            case UnmatchedArgumentException unmatched -> stray(mistake.getCommandLine(), unmatched.getUnmatched());
            case MissingParameterException missing ->
                missing.getMissing().stream().map(Arguments::name).collect(Collectors.joining(", "))
                        + " is missing or has no value";
            case OverwrittenOptionException twice -> name(twice.getOverwritten()) + " is given twice";
            default -> about(mistake.getArgSpec());
        };
    }

    private static String about(@Nullable ArgSpec argument) {
        return argument == null ? "the arguments do not fit" : name(argument) + " has a value that does not fit";
    }

    private static String name(ArgSpec argument) {
        return argument.isOption() ? ((OptionSpec) argument).longestName() : argument.paramLabel();
    }
}
