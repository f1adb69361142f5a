package dev.quorate.deploy.cli;

import dev.quorate.core.port.Clock;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.ConfigurationFinder;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// All commands of `quorate`, in the order of its help.
public final class CommandList {
    static final String WELCOME = """
        quorate: Name a command. Quorate repairs etcd from a chat, after a second person has approved.
          quorate rehearse   watch a repair on a simulated cluster
          quorate init       write the configuration for your own cluster
          quorate health     see which members are up
        All commands: quorate help\
        """;

    private static final Usage USAGE = Usage.group(
            "quorate",
            "Repairs etcd from a chat, after a second person has approved.",
            RehearseCommand.USAGE,
            InitCommand.USAGE,
            HealthCommand.USAGE,
            DiagnoseCommand.USAGE,
            ServeCommand.USAGE,
            ReloadCommand.USAGE,
            ChatCommand.USAGE,
            CheckCommand.USAGE,
            RenderCommand.USAGE,
            Usage.group(
                    "record",
                    "Reads, backs up, restores and signs the audit record.",
                    RecordListCommand.USAGE,
                    RecordShowCommand.USAGE,
                    RecordExportCommand.USAGE,
                    RecordVerifyCommand.USAGE,
                    RecordBackupCommand.USAGE,
                    RecordRestoreCommand.USAGE,
                    RecordSignCommand.USAGE),
            VersionCommand.USAGE,
            CompletionCommand.USAGE,
            ManualCommand.USAGE,
            HelpCommand.USAGE);

    private static final String EXIT_CODES = """
        Exit codes:
          0  done, or healthy
          1  refused, denied, failed or unhealthy
          2  wrong usage or configuration
          3  timed out while waiting
          4  a run has stopped and needs a person\
        """;

    private CommandList() {}

    /// Returns the command that a command line names.
    public static Command parse(Clock clock, CommandOutput commandOutput, String... words) {
        var given = parseArguments(commandOutput, words);
        if (given.asksVersion()) {
            return new VersionCommand(commandOutput);
        }
        return given.helpTopic()
                .<Command>map(topic -> new HelpCommand(topic, commandOutput))
                .orElseGet(() -> {
                    // Before any thread starts: SLF4J prints a warning if one logs while another sets up the log.
                    LoggerFactory.getILoggerFactory();
                    return given.usage().factory().of(given, clock, commandOutput);
                });
    }

    static Arguments parseArguments(CommandOutput commandOutput, String... words) {
        var finder = new ConfigurationFinder(
                Usage.DEFAULT_CONFIG,
                Usage.LOCAL_CONFIG,
                file -> commandOutput.note(
                        "using " + TextEscaper.escapeLine(file.toAbsolutePath().toString())));
        return Arguments.parse(newParser(), finder, words);
    }

    static CommandLine newParser() {
        var spec = USAGE.toSpec()
                .addOption(OptionSpec.builder("-V", "--version")
                        .versionHelp(true)
                        .description("Print the version.")
                        .build());
        var help = spec.usageMessage();
        help.footer(Stream.concat(Stream.of(help.footer()), EXIT_CODES.lines()).toArray(String[]::new));
        return new CommandLine(spec)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(Path.class, Arguments::parsePath);
    }

    /// Every command, each before its subcommands.
    public static Stream<CommandSpec> allCommands() {
        return withSubcommands(newParser());
    }

    private static Stream<CommandSpec> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command.getCommandSpec()),
                command.getSubcommands().values().stream().flatMap(CommandList::withSubcommands));
    }
}
