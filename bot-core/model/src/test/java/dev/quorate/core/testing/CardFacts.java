package dev.quorate.core.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What a card must keep in every state. That is all but the state in its title, its status line, its rows about the
/// present, the labels of its other rows, and the marks on its steps.
final class CardFacts {
    private static final Pattern FOOTER = Pattern.compile("(?m)^Plan \\p{XDigit}{8}, made at ");
    private static final Pattern TITLE_STATE = Pattern.compile("^(Running|Undoing|Stopping|Stopped|Paused|Needs a"
            + " person|Done|Aborted|Failed|Denied|Withdrawn|Expired|Void)[^:]*: ");
    private static final Pattern PRESENT_ROW = Pattern.compile("(Now|At the end|Latest|Choose|Next): .*");
    private static final Pattern LABEL = Pattern.compile("^\\p{Lu}[\\p{L} ]{1,15}: ");
    private static final Pattern PHASE = Pattern.compile("(.+?): (\\d+(?:-\\d+)? \\p{Lu}.*)");
    private static final Pattern STEPS = Pattern.compile("(\\d+)(?:-(\\d+))? (.+?)(?: on (\\S+(?:(?:,| and) \\S+)*))?");
    private static final String STATUS = "(\\d+(-\\d+)? )?"
            + "(done|now|next|needs a person|failed|being undone|undone, unless skipped|not finished|not run)";
    private static final Pattern MARK = Pattern.compile("✅ | ✅| \\(" + STATUS + "(; " + STATUS + ")*\\)");

    private CardFacts() {}

    static boolean isCard(String text) {
        return FOOTER.matcher(text).find();
    }

    /// The status line follows the title.
    static List<String> list(List<String> lines) {
        var facts = new ArrayList<String>();
        facts.add(TITLE_STATE.matcher(lines.getFirst()).replaceFirst(""));
        lines.stream()
                .skip(2)
                .filter(line -> !PRESENT_ROW.matcher(line).matches())
                .flatMap(CardFacts::listFactsOfRow)
                .forEach(facts::add);
        return facts;
    }

    private static Stream<String> listFactsOfRow(String row) {
        var phase = PHASE.matcher(MARK.matcher(row).replaceAll(""));
        return phase.matches()
                ? Stream.of(phase.group(2).split(" · ", -1)).flatMap(steps -> listSteps(phase.group(1), steps))
                : Stream.of(LABEL.matcher(row).replaceFirst(""));
    }

    /// Steps that share an entry get one each when their marks differ, so each step and each host is a fact.
    private static Stream<String> listSteps(String phase, String entry) {
        var steps = STEPS.matcher(entry);
        if (!steps.matches()) {
            return Stream.of(entry);
        }
        var last = Objects.requireNonNullElse(steps.group(2), steps.group(1));
        var action = steps.group(3);
        var hosts = Stream.ofNullable(steps.group(4)).flatMap(all -> Stream.of(all.split(", | and ", -1)));
        return Stream.concat(
                IntStream.rangeClosed(Integer.parseInt(steps.group(1)), Integer.parseInt(last))
                        .mapToObj(number -> phase + ": " + number + " " + action),
                hosts.map(host -> phase + ": " + action + " on " + host));
    }
}
