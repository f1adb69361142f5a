package dev.quorate.core.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The syntax of a command: fixed lowercase words and slots. The grammar, help, completion and suggestions all use it,
/// so that they cannot disagree.
public record Phrase(List<Part> parts) {
    public Phrase {
        parts = List.copyOf(parts);
    }

    public sealed interface Part {}

    public record Word(String text) implements Part {}

    /// A place for a value; `name` is what help prints, in capitals.
    public record Slot(String name, Kind kind, boolean optional) implements Part {}

    /// An optional ending, such as `lost Y,Z`.
    public record Clause(String word, Slot slot) implements Part {}

    /// The type of a slot's value. MEMBER: an address, host name, member name or hex id; MEMBERS: several of these,
    /// separated by commas. NAME and SNAPSHOT are plain words. PERIOD is a span of time in the past.
    public enum Kind {
        MEMBER,
        MEMBERS,
        NAME,
        SNAPSHOT,
        ADDRESS,
        CLUSTER,
        PLAN,
        RUN,
        COMMAND,
        REASON,
        VERSION,
        TIME,
        STEP,
        PERIOD,
        /// The word of a `KeyPattern`.
        KEYS,
        /// The value of one of etcd's settings.
        VALUE
    }

    /// Reads `replace member X:MEMBER`; a `?` after the kind makes the slot optional, and `[lost
    /// Y,Z:MEMBERS]` at the end is a clause.
    public static Phrase of(String text) {
        var pieces = text.split(" \\[", -1);
        var parts = new ArrayList<>(
                Arrays.stream(pieces[0].split(" ", -1)).map(Phrase::parsePart).toList());
        for (var piece : List.of(pieces).subList(1, pieces.length)) {
            var clause = piece.substring(0, piece.length() - 1).split(" ", 2);
            parts.add(new Clause(clause[0], (Slot) parsePart(clause[1])));
        }
        return new Phrase(parts);
    }

    private static Part parsePart(String text) {
        var colon = text.indexOf(':');
        if (colon < 0) {
            return new Word(text);
        }
        var optional = text.endsWith("?");
        var kind = text.substring(colon + 1, text.length() - (optional ? 1 : 0));
        return new Slot(text.substring(0, colon), Kind.valueOf(kind), optional);
    }

    /// As help prints it: `replace member X`.
    public String usage() {
        return parts.stream().map(Phrase::formatUsage).collect(Collectors.joining(" "));
    }

    private static String formatUsage(Part part) {
        return switch (part) {
            case Word(var text) -> text;
            case Slot(var name, _, var optional) -> optional ? "[" + name + "]" : name;
            case Clause(var word, var slot) -> "[" + word + " " + slot.name() + "]";
        };
    }

    /// The words before the first slot: `replace member`.
    public String head() {
        return parts.stream()
                .takeWhile(Word.class::isInstance)
                .map(Phrase::formatUsage)
                .collect(Collectors.joining(" "));
    }

    String fillSlots(Map<String, Ask.Argument> slots) {
        return parts.stream()
                .map(part -> fillSlots(part, slots))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(" "));
    }

    private static String fillSlots(Part part, Map<String, Ask.Argument> slots) {
        return switch (part) {
            case Word(var text) -> text;
            case Slot(var name, _, _) ->
                slots.containsKey(name) ? Ask.word(slots.get(name)) : formatUsage(part);
            case Clause(var word, var slot) ->
                slots.containsKey(slot.name()) ? word + " " + Ask.word(slots.get(slot.name())) : "";
        };
    }
}
