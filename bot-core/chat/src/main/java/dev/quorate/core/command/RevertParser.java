package dev.quorate.core.command;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.plan.Ask;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads what follows the key of `revert keys`: one or two moments, and the clauses that narrow or widen the request.
final class RevertParser {

    private static final Pattern INCLUDING =
            Pattern.compile("(?i) (?:including changed(?: keys)?|(?:--)?force)(?!\\S)");
    private static final Pattern PLAN = Pattern.compile("(?i)(?:from|of) (?:plan|run)[ _-](\\p{XDigit}{4,64})");

    private static final List<Pattern> MOMENTS = Stream.of(
                    "(?:from|since|between) (?<from>\\S+)(?: (?:to|until|and) (?<to>\\S+))?",
                    "(?:back )?to (?<from>\\S+)(?: from (?<to>\\S+))?")
            .map(regex -> Pattern.compile(regex, Pattern.CASE_INSENSITIVE))
            .toList();

    private RevertParser() {}

    /// Returns the slots besides the key. Empty unless all words have a meaning.
    static Optional<Map<String, Ask.Argument>> readSlots(List<String> words) {
        var slots = new HashMap<String, Ask.Argument>();
        var including = INCLUDING.matcher(MomentWords.join(String.join(" ", words)));
        if (including.find()) {
            slots.put("changed", new Ask.ForName("changed"));
        }

        var parts = including.replaceAll("").split("(?i) only ", 2);
        if (parts.length == 2) {
            var kinds = ChangeKind.parse(parts[1]);
            if (kinds.isEmpty()) {
                return Optional.empty();
            }
            slots.put("KIND", new Ask.ForName(ChangeKind.toWord(kinds.get())));
        }

        var moments = readMoments(parts[0].replaceFirst("(?i) (?:to|until|and) now$", ""));
        if (moments.isEmpty() || !moments.stream().allMatch(RevertParser::isSource)) {
            return Optional.empty();
        }
        slots.put("WHEN", new Ask.ForName(moments.getFirst()));
        if (moments.size() == 2) {
            slots.put("END", new Ask.ForName(moments.getLast()));
        }
        return Optional.of(slots);
    }

    private static List<String> readMoments(String text) {
        var plan = PLAN.matcher(text);
        if (plan.matches()) {
            return List.of(RevertRequest.PLAN_WORD + plan.group(1).toLowerCase(Locale.ROOT));
        }
        return MOMENTS.stream()
                .map(pattern -> pattern.matcher(text))
                .filter(Matcher::matches)
                .findFirst()
                .map(found -> found.group("to") == null
                        ? List.of(found.group("from"))
                        : MomentWords.completeEachOther(found.group("from"), found.group("to")))
                .orElse(List.of());
    }

    private static boolean isSource(String word) {
        return MomentWords.isMoment(word) || (Address.isValid(word) && !MomentWords.isUnreadableTime(List.of(word)));
    }
}
