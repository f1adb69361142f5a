package dev.quorate.deploy.cli.io;

import dev.quorate.core.command.TypoMatcher;
import dev.quorate.deploy.config.ConfigurationFinder;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/// A parsed command line: the command that it names, and that command's options and operands.
public final class Arguments {
    private final ParseResult parsed;
    private final boolean asksVersion;
    private final ConfigurationFinder finder;

    /// Is kept, so that the choice is announced once.
    private @Nullable Path configFile;

    private Arguments(ParseResult whole, ConfigurationFinder finder) {
        this.finder = finder;
        var last = whole;
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        parsed = last;
        asksVersion = whole.isVersionHelpRequested();
        // With --help, picocli does not report unknown words.
        if (!last.unmatched().isEmpty()) {
            throw unknownWordError(
                    last.commandSpec().commandLine(), last.unmatched().getFirst());
        }
    }

    public static Arguments parse(CommandLine parser, ConfigurationFinder finder, String... words) {
        try {
            return new Arguments(parser.parseArgs(words), finder);
        } catch (ParameterException e) {
            throw toUsageError(e);
        }
    }

    public boolean asksVersion() {
        return asksVersion;
    }

    /// Returns the command whose help was asked for, if any.
    public Optional<CommandLine> helpTopic() {
        return Optional.of(parsed.commandSpec().commandLine()).filter(_ -> parsed.isUsageHelpRequested());
    }

    public Usage usage() {
        return (Usage) parsed.commandSpec().userObject();
    }

    public boolean has(Option<?> option) {
        return parsed.hasMatchedOption(option.longName());
    }

    /// `--json=false` is given, but not on.
    public boolean isOn(Option<Boolean> flag) {
        return get(flag).orElse(false);
    }

    public <T> Optional<T> get(Option<T> option) {
        return Optional.ofNullable(parsed.<@Nullable Object>matchedOptionValue(option.longName(), null))
                .map(option.type()::cast);
    }

    /// Returns the file that is named, or else the one that is found.
    public Path configFile() {
        if (configFile == null) {
            configFile = get(Option.CONFIG).or(finder::findLocal).orElse(finder.system());
        }
        return configFile;
    }

    public ConfigurationFinder configFinder() {
        return finder;
    }

    public boolean wantsJson() {
        return isOn(Option.JSON);
    }

    public List<String> operandValues(Operand operand) {
        return parsed.commandSpec().positionalParameters().stream()
                .filter(spec -> spec.paramLabel().equals(operand.label()))
                .flatMap(spec -> spec.stringValues().stream())
                .toList();
    }

    public Optional<String> get(Operand operand) {
        return operandValues(operand).stream().findFirst();
    }

    /// For a required operand.
    public String requireOperand(Operand operand) {
        return operandValues(operand).getFirst();
    }

    public UsageException usageError(String what) {
        return usageError(parsed.commandSpec().commandLine(), what);
    }

    /// Expands `~/`, which a shell does not do in `--config=~/x`. Otherwise we would create a folder named `~`.
    public static Path parsePath(String typed) {
        return Path.of(typed.startsWith("~/") ? System.getProperty("user.home") + typed.substring(1) : typed);
    }

    /// An unknown option is shown without its value, which may be a password.
    public static UsageException unknownWordError(CommandLine command, String typed) {
        var isOption = typed.startsWith("-");
        var word = isOption ? typed.split("=", 2)[0] : typed;
        var known = Stream.concat(
                        command.getSubcommands().keySet().stream(),
                        command.getCommandSpec().options().stream().map(OptionSpec::longestName))
                .toList();
        var what = isOption
                ? "Unknown option"
                : command.getSubcommands().isEmpty() ? "Unexpected argument" : "Unknown command";
        var guess = TypoMatcher.findNearest(word, known)
                .filter(meant -> !meant.equals(word))
                .map(meant -> " Did you mean `" + meant + "`?");
        return usageError(command, what + " `" + word + "`." + guess.orElse(""));
    }

    private static UsageException usageError(CommandLine command, String what) {
        return new UsageException(command.getCommandSpec().qualifiedName(" "), what);
    }

    /// Chooses the message by the kind of mistake, never by picocli's text.
    private static UsageException toUsageError(ParameterException mistake) {
        var command = mistake.getCommandLine();
        return switch (mistake) {
            case UnmatchedArgumentException stray ->
                unknownWordError(command, stray.getUnmatched().getFirst());
            case MissingParameterException missing ->
                usageError(
                        command,
                        missing.getMissing().stream()
                                .map(one -> displayName(one) + (one.isOption() ? " needs a value." : " is missing."))
                                .collect(Collectors.joining(" ")));
            case OverwrittenOptionException twice ->
                usageError(command, displayName(twice.getOverwritten()) + " is given twice.");
            default -> usageError(command, describeExpected(mistake.getArgSpec()));
        };
    }

    private static String describeExpected(@Nullable ArgSpec argument) {
        if (argument == null) {
            return "The arguments are not valid.";
        }
        var type = argument.type();
        if (type.isEnum()) {
            var choices = Stream.of(type.getEnumConstants())
                    .map(choice -> choice.toString().toLowerCase(Locale.ROOT));
            return displayName(argument) + " must be one of: " + choices.collect(Collectors.joining(", ")) + ".";
        }
        return displayName(argument)
                + (type == Integer.class ? " must be a whole number." : " does not take this value.");
    }

    private static String displayName(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }
}
