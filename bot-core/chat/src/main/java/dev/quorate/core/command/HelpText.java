package dev.quorate.core.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The answers to `help all` and `help COMMAND`.
record HelpText(List<CommandDefinition> commands) {
    static final String ALL = "all";

    /// `asked` is in lower case.
    String on(String asked) {
        if (asked.equals(ALL)) {
            return listBySubject();
        }
        var isWhole =
                commands.stream().anyMatch(command -> command.leadingWords().equals(asked));
        var shown = Stream.concat(
                        commands.stream()
                                .filter(command -> isWhole
                                        ? command.leadingWords().equals(asked)
                                        : command.leadingWords().startsWith(asked)),
                        BuiltInCommands.VARIANTS.stream()
                                .filter(variant -> variant.verb().equals(asked)))
                .toList();
        if (shown.isEmpty()) {
            return "There is no command `" + asked + "`. "
                    + TypoMatcher.findCommand(List.of(asked.split(" ", -1)), commands)
                            .map(Grammar::didYouMean)
                            .orElse(Grammar.HELP_HINT);
        }
        var width = shown.stream()
                .mapToInt(command -> command.phrase().usage().length())
                .max()
                .orElseThrow();
        return addLegend(shown.stream().map(command -> toLine(command, width)).toList(), shown);
    }

    /// The list must fit one message of Discord, so its summaries are not lined up, and three or more
    /// optional parts are left to the help for their command.
    private String listBySubject() {
        var bySubject = commands.stream().collect(Collectors.groupingBy(CommandDefinition::helpHeading));
        var lines = new ArrayList<String>();
        for (var subject : CommandExamples.listSubjects()) {
            var own = bySubject.get(subject);
            if (own != null) {
                lines.add(subject + ":");
                own.forEach(command -> lines.add(toShortUsage(command) + "  " + command.summary()));
                lines.add("");
            }
        }
        return addLegend(lines, commands);
    }

    private static String toShortUsage(CommandDefinition command) {
        return command.phrase().usage().replaceFirst("(?: \\[[^\\]]+]){3,}$", " ...");
    }

    private static String toLine(CommandDefinition command, int width) {
        return String.format(
                Locale.ROOT, "%-" + width + "s  %s", command.phrase().usage(), command.summary());
    }

    private static String addLegend(List<String> list, List<CommandDefinition> shown) {
        var lines = new ArrayList<>(list);
        if (shown.stream().anyMatch(command -> command.phrase().usage().matches(".*\\bX\\b.*"))) {
            lines.add("X is a member's address, host name, name or hex id.");
        }
        if (shown.stream().anyMatch(CommandDefinition::isPlan)) {
            lines.add("Add `on CLUSTER` to choose a cluster, and `because REASON` to say why.");
        }
        return String.join("\n", lines);
    }
}
