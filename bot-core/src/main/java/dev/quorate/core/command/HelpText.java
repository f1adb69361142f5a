package dev.quorate.core.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Commands as lines of help, under a heading for each kind.
final class HelpText {
    static final List<String> SECTIONS = List.of(
            CommandDefinition.QUESTIONS_HEADING, CommandDefinition.PLANS_HEADING, CommandDefinition.DECISIONS_HEADING);

    /// The whole list must fit one message of Discord, so the longer commands push their summaries aside.
    private static final int MAX_COLUMN_WIDTH = 12;

    private HelpText() {}

    static String of(List<CommandDefinition> shown, boolean withHeadings) {
        var width = shown.stream()
                .mapToInt(command -> command.phrase().usage().length())
                .max()
                .orElse(1);
        var layout = "%-" + (withHeadings ? Math.min(width, MAX_COLUMN_WIDTH) : width) + "s  %s";
        var lines = new ArrayList<String>();
        for (var kind : SECTIONS) {
            if (withHeadings) {
                lines.add(kind + ":");
            }
            shown.stream()
                    .filter(command -> command.helpHeading().equals(kind))
                    .map(command ->
                            String.format(Locale.ROOT, layout, command.phrase().usage(), command.summary()))
                    .forEach(lines::add);
        }
        if (shown.stream().anyMatch(CommandDefinition::namesMember)) {
            lines.add("X is an IP address, a host name, a member's name or its hex id.");
        }
        if (shown.stream().anyMatch(command -> command.meaning() instanceof CommandDefinition.PlanRequest)) {
            lines.add("Add `on CLUSTER` if the room has several clusters. Add `because REASON` to tell the approvers"
                    + " why.");
        }
        return String.join("\n", lines);
    }
}
