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
public record CommandForm(CommandDefinition command) {
    private static final FormField CLUSTER_FIELD = FormField.of("cluster", Phrase.Kind.CLUSTER, false);
    private static final FormField REASON_FIELD = FormField.of("reason", Phrase.Kind.REASON, false);

    /// Returns the command's leading words: `replace member`.
    public String leadingWords() {
        return command.leadingWords();
    }

    public String summary() {
        return command.summary();
    }

    /// Whether it asks for a plan.
    public boolean requestsPlan() {
        return command.isPlan();
    }

    /// Returns the fields in the order of the sentence, required ones first.
    public List<FormField> fields() {
        return Stream.concat(parts().flatMap(part -> toField(part).stream()), trailingFields().stream())
                .toList();
    }

    /// Builds the command text from a form.
    ///
    /// - `filled`: values by field name; a blank one counts as omitted
    public String toCommandText(Map<String, String> filled) {
        var words = new ArrayList<String>();
        parts().forEach(part -> words.add(formatPart(part, filled)));
        if (trailingFields().contains(CLUSTER_FIELD)) {
            words.add(formatClause("on", CLUSTER_FIELD, filled));
        }
        if (trailingFields().contains(REASON_FIELD)) {
            words.add(formatClause("because", REASON_FIELD, filled));
        }
        return String.join(" ", words.stream().filter(word -> !word.isEmpty()).toList());
    }

    private Stream<Phrase.Part> parts() {
        return command.phrase().parts().stream();
    }

    private static Optional<FormField> toField(Phrase.Part part) {
        return switch (part) {
            case Phrase.Word _ -> Optional.empty();
            case Phrase.Slot(_, var kind, var optional) ->
                Optional.of(FormField.of(kind.name().toLowerCase(Locale.ROOT), kind, !optional));
            case Phrase.Clause(var word, var slot) -> Optional.of(FormField.of(word, slot.kind(), false));
        };
    }

    private static String formatPart(Phrase.Part part, Map<String, String> filled) {
        return switch (part) {
            case Phrase.Word(var text) -> text;
            case Phrase.Slot _ -> formatValue(toField(part).orElseThrow(), filled);
            case Phrase.Clause(var word, _) ->
                formatClause(word, toField(part).orElseThrow(), filled);
        };
    }

    private static String formatClause(String word, FormField field, Map<String, String> filled) {
        var value = formatValue(field, filled);
        return value.isEmpty() ? "" : word + " " + value;
    }

    private static String formatValue(FormField field, Map<String, String> filled) {
        return field.toCommandText(filled.getOrDefault(field.name(), ""));
    }

    /// Returns the trailing clauses that the command accepts.
    private List<FormField> trailingFields() {
        return switch (command.meaning()) {
            case CommandDefinition.PlanRequest _,
                    CommandDefinition.Approve _,
                    CommandDefinition.Quiet _,
                    CommandDefinition.Ack _ -> List.of(CLUSTER_FIELD, REASON_FIELD);
            case CommandDefinition.RunControl _, CommandDefinition.ClusterQuestion _, CommandDefinition.Explain _ ->
                List.of(CLUSTER_FIELD);
            case CommandDefinition.BotQuestion(var kind) -> isAboutClusters(kind) ? List.of(CLUSTER_FIELD) : List.of();
            case CommandDefinition.Deny _,
                    CommandDefinition.Withdraw _,
                    CommandDefinition.Recheck _,
                    CommandDefinition.Preview _ -> List.of();
        };
    }

    private static boolean isAboutClusters(ParsedCommand.QuestionKind kind) {
        return switch (kind) {
            case STATUS, BRIEF, HISTORY, POSTMORTEM, UPGRADE -> true;
            case HELP, APPROVERS, WHOAMI, CLUSTERS, PAGE -> false;
        };
    }
}
