package dev.quorate.deploy.cli.io;

import dev.quorate.core.settings.ShellWords;
import dev.quorate.deploy.setup.SetupWizard;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// What a command accepts, and its help. The parser, the man page and the shell completions are all made from it,
/// with picocli's builders, so no reflection is needed.
///
/// - `description`: its first line also stands in the list of commands
/// - `examples`: without the leading `quorate`
public record Usage(
        String name,
        String description,
        Command.Factory factory,
        List<Option<?>> options,
        List<Operand> operands,
        List<String> examples,
        List<Usage> subcommands) {
    /// Where a package installs the configuration.
    public static final Path DEFAULT_CONFIG = Path.of("/etc/quorate/quorate.yaml");

    /// Where `init` writes the configuration for a user other than root.
    public static final Path LOCAL_CONFIG = Path.of("quorate.yaml");

    private static final int WIDTH = 110;
    private static final int MAX_EXAMPLES = 6;

    public Usage {
        options = List.copyOf(options);
        operands = List.copyOf(operands);
        examples = List.copyOf(examples);
        subcommands = List.copyOf(subcommands);
    }

    public static Usage of(String name, String description, Command.Factory factory) {
        return new Usage(name, description, factory, List.of(), List.of(), List.of(), List.of());
    }

    /// For a command that needs no clock.
    public static Usage of(String name, String description, BiFunction<Arguments, CommandOutput, Command> factory) {
        return of(name, description, (given, _, output) -> factory.apply(given, output));
    }

    /// A command that only holds others, as `record` does. It shows the first example of each.
    public static Usage group(String name, String description, Usage... subcommands) {
        var names = Stream.of(subcommands).map(Usage::name).toList();
        var examples = Stream.of(subcommands)
                .flatMap(usage -> usage.examples.stream().limit(1))
                .limit(MAX_EXAMPLES)
                .toList();
        Command.Factory incomplete = (given, _, _) -> {
            throw given.usageError("Name a command: " + String.join(", ", names) + ".");
        };
        return new Usage(name, description, incomplete, List.of(), List.of(), examples, List.of(subcommands));
    }

    public Usage withOptions(Option<?>... more) {
        return withOptions(List.of(more));
    }

    public Usage withOptions(List<Option<?>> more) {
        var all = Stream.concat(options.stream(), more.stream()).toList();
        return new Usage(name, description, factory, all, operands, examples, subcommands);
    }

    public Usage withOperands(Operand... words) {
        return new Usage(name, description, factory, options, List.of(words), examples, subcommands);
    }

    public Usage withExamples(String... lines) {
        return new Usage(name, description, factory, options, operands, List.of(lines), subcommands);
    }

    /// Each call makes a new one, because picocli keeps the parsed values in it.
    public CommandSpec toSpec() {
        var spec = CommandSpec.wrapWithoutInspection(this).name(name);
        spec.usageMessage()
                .width(WIDTH)
                .description(description.lines().toArray(String[]::new))
                .footer(Stream.concat(Stream.of("Examples:"), examples.stream().map("  quorate "::concat))
                        .toArray(String[]::new));
        spec.addOption(OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Print this help.")
                .build());
        options.forEach(option -> spec.addOption(option.toSpec()));
        for (var index = 0; index < operands.size(); index++) {
            spec.addPositional(operands.get(index).toSpec(index));
        }
        subcommands.forEach(usage -> spec.addSubcommand(usage.name, usage.toSpec()));
        return spec;
    }

    /// What somebody types to run this command on the same configuration, as the same user.
    public static String commandLineFor(String command, Path config) {
        return (System.getenv("SUDO_USER") != null && SetupWizard.isRoot() ? "sudo " : "") + "quorate " + command
                + (config.equals(DEFAULT_CONFIG) ? "" : " --config " + quotePath(config));
    }

    /// Returns the path as one word for a shell.
    public static String quotePath(Path path) {
        return ShellWords.quote(path.toString());
    }
}
