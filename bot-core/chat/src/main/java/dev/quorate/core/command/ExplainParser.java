package dev.quorate.core.command;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.RefusalCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads what follows `explain`: a plan's id, a [Topic] and `step N`. Each is optional, and their order is free.

final class ExplainParser {
    private static final Pattern PLAN_ID = Pattern.compile("[0-9a-f]{" + Digest.SHORTEST + ",64}");
    private static final Pattern STEP_NUMBER = Pattern.compile("(?:step)?(\\d{1,3})");
    private static final Set<String> FILLERS = Set.of("step", "plan", "the", "of", "in");

    private ExplainParser() {}

    static ParsedCommand parse(CommandWords rest) {
        var plans = new ArrayList<String>();
        var steps = new ArrayList<Integer>();
        var others = new ArrayList<String>();
        var words = rest.words().stream().map(word -> word.toLowerCase(Locale.ROOT));
        words.filter(word -> !FILLERS.contains(word)).forEach(word -> {
            var step = STEP_NUMBER.matcher(word);
            if (step.matches()) {
                steps.add(Integer.valueOf(step.group(1)));
            } else {
                (PLAN_ID.matcher(word).matches() ? plans : others).add(word);
            }
        });
        var topic = Topic.find(String.join(" ", others));
        if (topic.isEmpty() || plans.size() > 1 || steps.size() > 1) {
            return ParsedCommand.NotUnderstood.of(
                    RefusalCode.NOT_UNDERSTOOD,
                    "I do not understand the words after `explain`.",
                    "Say `explain` for the open plan, or `explain step 3` for one of its steps.",
                    List.of());
        }
        return new ParsedCommand.Inquiry(
                topic.get(),
                rest.cluster().map(ClusterName::new),
                List.of(),
                plans.stream().findFirst(),
                steps,
                Optional.empty(),
                ParsedCommand.Guess.NONE);
    }
}
