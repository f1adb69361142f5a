package dev.quorate.core.command;

import dev.quorate.core.plan.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A command of the grammar, for chats that offer forms: its name, its fields, and the sentence built from them. Only
/// that sentence is parsed, so a form means the same as the typed command.
public final class Offer {
    private static final Field CLUSTER = Field.of("cluster", Phrase.Kind.CLUSTER, false);
    private static final Field REASON = Field.of("reason", Phrase.Kind.REASON, false);

    private final Command command;

    Offer(Command command) {
        this.command = command;
    }

    /// Returns the command's leading words: `replace member`.
    public String head() {
        return command.head();
    }

    /// Returns the command as help prints it: `replace member X`.
    public String usage() {
        return command.phrase().usage();
    }

    /// Returns its heading in the help.
    public String kind() {
        return command.kind();
    }

    public String summary() {
        return command.summary();
    }

    /// Whether it asks for a plan.
    public boolean asks() {
        return command.meaning() instanceof Command.Asks;
    }

    /// Returns the fields in the order of the sentence, required ones first.
    public List<Field> fields() {
        return Stream.concat(parts().flatMap(part -> field(part).stream()), clauses().stream())
                .toList();
    }

    /// Builds the command text from a form.
    ///
    /// - `filled`: values by field name; a blank one counts as omitted
    public String sentence(Map<String, String> filled) {
        var words = new ArrayList<String>();
        parts().forEach(part -> words.add(said(part, filled)));
        if (clauses().contains(CLUSTER)) {
            words.add(clause("on", CLUSTER, filled));
        }
        if (clauses().contains(REASON)) {
            words.add(clause("because", REASON, filled));
        }
        return String.join(" ", words.stream().filter(word -> !word.isEmpty()).toList());
    }

    private Stream<Phrase.Part> parts() {
        return command.phrase().parts().stream();
    }

    private static Optional<Field> field(Phrase.Part part) {
        return switch (part) {
            case Phrase.Word _ -> Optional.empty();
            case Phrase.Slot(_, var kind, var optional) ->
                Optional.of(Field.of(kind.name().toLowerCase(Locale.ROOT), kind, !optional));
            case Phrase.Clause(var word, var slot) -> Optional.of(Field.of(word, slot.kind(), false));
        };
    }

    private static String said(Phrase.Part part, Map<String, String> filled) {
        return switch (part) {
            case Phrase.Word(var text) -> text;
            case Phrase.Slot _ -> value(field(part).orElseThrow(), filled);
            case Phrase.Clause(var word, _) -> clause(word, field(part).orElseThrow(), filled);
        };
    }

    private static String clause(String word, Field field, Map<String, String> filled) {
        var value = value(field, filled);
        return value.isEmpty() ? "" : word + " " + value;
    }

    private static String value(Field field, Map<String, String> filled) {
        return field.typed(filled.getOrDefault(field.name(), ""));
    }

    /// Returns the trailing clauses that the command accepts.
    private List<Field> clauses() {
        return switch (command.meaning()) {
            case Command.Asks _, Command.Approves _, Command.Quiets _, Command.Acks _ -> List.of(CLUSTER, REASON);
            case Command.Orders _, Command.Inquires _ -> List.of(CLUSTER);
            case Command.Questions(var kind) -> isAboutClusters(kind) ? List.of(CLUSTER) : List.of();
            case Command.Denies _, Command.Withdraws _, Command.Rechecks _, Command.Previews _ -> List.of();
        };
    }

    private static boolean isAboutClusters(ParsedCommand.Kind kind) {
        return switch (kind) {
            case STATUS, BRIEF, HISTORY, UPGRADE -> true;
            case HELP, APPROVERS, WHOAMI, CLUSTERS, PAGE -> false;
        };
    }
}
