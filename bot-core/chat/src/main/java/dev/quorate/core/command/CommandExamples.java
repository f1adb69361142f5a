package dev.quorate.core.command;

import dev.quorate.core.file.ResourceText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The subject of a command, and how people ask for it, from `examples.txt`.
record CommandExamples(String subject, List<String> phrases) {
    private static final CommandExamples NONE = new CommandExamples("Other", List.of());
    private static final Map<String, CommandExamples> BY_COMMAND = parse(readResource("examples.txt"));

    /// A command that the file lacks is still found by its name and its summary.
    static CommandExamples of(CommandDefinition command) {
        return BY_COMMAND.getOrDefault(command.leadingWords(), NONE);
    }

    static List<String> listSubjects() {
        return Stream.concat(BY_COMMAND.values().stream(), Stream.of(NONE))
                .map(CommandExamples::subject)
                .distinct()
                .toList();
    }

    static String readResource(String name) {
        return ResourceText.read(CommandExamples.class, name);
    }

    private static Map<String, CommandExamples> parse(String text) {
        var all = new LinkedHashMap<String, CommandExamples>();
        var subject = NONE.subject();
        for (var line : text.lines().toList()) {
            if (line.startsWith("[")) {
                subject = line.substring(1, line.length() - 1);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                var parts = line.split(": ", 2);
                var phrases = new ArrayList<>(all.getOrDefault(parts[0], NONE).phrases());
                phrases.addAll(List.of(parts[1].split(", ", -1)));
                all.put(parts[0], new CommandExamples(subject, List.copyOf(phrases)));
            }
        }
        return Collections.unmodifiableMap(all);
    }
}
