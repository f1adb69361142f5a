package dev.quorate.core.notice;

import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import java.util.List;
import java.util.stream.Stream;

/// What people ask after an incident, answered from the audit record alone. Each item is one or more whole sentences,
/// and is not escaped yet. Only `leftToDo` can be empty.
///
/// - `state`: whether it is over, and how long it lasted
public record Recap(
        String state,
        List<String> causes,
        List<String> impact,
        List<String> repairs,
        List<String> data,
        List<String> leftToDo) {

    private static final int MAX_ITEMS_IN_LINE = 4;

    public Recap {
        causes = List.copyOf(causes);
        impact = List.copyOf(impact);
        repairs = List.copyOf(repairs);
        data = List.copyOf(data);
        leftToDo = List.copyOf(leftToDo);
    }

    /// The lines of a recap in a chat, in their order.
    public enum Part {
        STATE,
        CAUSE,
        IMPACT,
        REPAIR,
        DATA,
        LEFT_TO_DO
    }

    List<String> toLines() {
        return Stream.of(Part.values()).map(this::toLine).toList();
    }

    public String toLine(Part part) {
        return TextEscaper.escapeLine(
                switch (part) {
                    case STATE -> state;
                    case CAUSE -> "Cause: " + inOneLine(causes);
                    case IMPACT -> "Impact: " + inOneLine(impact);
                    case REPAIR -> "Repair: " + inOneLine(repairs);
                    case DATA -> "Data: " + inOneLine(data);
                    case LEFT_TO_DO ->
                        "Left to do: " + (leftToDo.isEmpty() ? "nothing that I know of." : inOneLine(leftToDo));
                });
    }

    private static String inOneLine(List<String> items) {
        var more = items.size() - MAX_ITEMS_IN_LINE;
        return more <= 0
                ? String.join(" ", items)
                : String.join(" ", items.subList(0, MAX_ITEMS_IN_LINE)) + " The post-mortem has "
                        + Amounts.count(more, "more item") + ".";
    }
}
